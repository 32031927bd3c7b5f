/** Reads the header `Retry-After` of a response. */
import type { IncomingHttpHeaders } from "node:http"

/** Returns the seconds that the other side asks us to wait, or 0. `now` is in milliseconds since 1970. */
export const secondsOf = (now: number, { "retry-after": retryAfter = "" }: IncomingHttpHeaders): number =>
  (/^[0-9]{1,9}$/.test(retryAfter) ? Number(retryAfter) : Math.ceil((Date.parse(retryAfter) - now) / 1_000)) || 0
