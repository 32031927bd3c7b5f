/** How long the page waits between requests. Two windows at full speed would use up the rate limit of their login. */

export const millisMin = 2_000
const millisMax = 30_000
/** Of the limit. It is left for the rest of the web app. */
const spareShare = 1 / 3

/** Spreads the requests that are left until the limit starts anew. `at` is the server's time of the response. */
export const millisAfter = (headers: Headers, at: string): number => {
  const reset = headers.get("x-ratelimit-reset")
  if (reset === null) return millisMin
  const left = Number(headers.get("x-ratelimit-remaining")) - spareShare * Number(headers.get("x-ratelimit-limit"))
  return left < 1 ? millisMax : Math.min(millisMax, Math.max(millisMin, (Date.parse(reset) - Date.parse(at)) / left))
}
