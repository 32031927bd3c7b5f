/** Headers that tell a client how many requests it has left. */
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"

/** Cache of formatted times, by seconds since 1970. Formatting one takes longer than counting a request. */
const texts = new Map<number, string>()
const textsMax = 4_096

const textOf = (seconds: number): string => {
  const known = texts.get(seconds)
  if (known !== undefined) return known
  const text = new Date(seconds * 1_000).toISOString()
  RecentKeys.put(texts, seconds, text, textsMax)
  return text
}

/**
 * Returns names and values in turn. `resetAt` is in milliseconds since 1970; the header has it rounded up to seconds.
 */
export const rateLimitHeaders = (limit: number, remaining: number, resetAt: number): ReadonlyArray<string> => [
  "x-ratelimit-limit",
  String(limit),
  "x-ratelimit-remaining",
  String(remaining),
  "x-ratelimit-reset",
  textOf(Math.ceil(resetAt / 1_000))
]
