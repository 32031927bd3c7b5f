/**
 * Lets a CDN or caching proxy store public responses to requests without a token. No cache may store the response to a
 * signed-in client.
 */
import { createHash } from "node:crypto"
import type { FrontLimits } from "../Settings.ts"
import type { Answer } from "./Answer.ts"
import type { Request } from "./Route.ts"

/** The range to which `edgeCacheSeconds` is clamped. */
const secondsMin = 60
const secondsMax = 180

const tagOf = (body: Answer["body"]): string => `"${createHash("sha1").update(body).digest("base64url")}"`

/** Whether `If-None-Match` has the ETag, by weak comparison. */
export const has = (request: Request, tag: string): boolean => {
  const known = request.headers["if-none-match"]
  return known !== undefined &&
    known.split(",").some((one) => one.trim() === "*" || one.trim().replace(/^W\//, "") === tag)
}

export const cacheable = <A extends Answer>(
  request: Request,
  limits: Pick<FrontLimits, "edgeCacheSeconds" | "edgeCacheStaleSeconds">,
  answer: A
): Answer<A["body"] | ""> => {
  const vary = ["vary", "Authorization"]
  if (request.identity !== undefined || answer.status !== 200) {
    return { ...answer, headers: [...(answer.headers ?? []), ...vary] }
  }
  const tag = tagOf(answer.body)
  const seconds = Math.min(secondsMax, Math.max(secondsMin, limits.edgeCacheSeconds))
  return {
    ...answer,
    ...(has(request, tag) ? { status: 304, body: "" } : {}),
    cache: `public, max-age=${seconds}, stale-while-revalidate=${limits.edgeCacheStaleSeconds}`,
    headers: [...(answer.headers ?? []), "etag", tag, ...vary]
  }
}
