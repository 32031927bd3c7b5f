/** CORS headers. Web clients of any origin may use the API, since no browser adds the token's header by itself. */

const exposed =
  "ETag, Link, Retry-After, X-Request-Id, X-RateLimit-Limit, X-RateLimit-Remaining, X-RateLimit-Reset, X-Rookery-Degraded, X-Rookery-Error, X-Rookery-Partial"

/** Headers of every answer. */
export const headers: ReadonlyArray<string> = [
  "access-control-allow-origin",
  "*",
  "access-control-expose-headers",
  exposed
]

/** Headers of the answer to a preflight request. */
export const preflight: ReadonlyArray<string> = [
  "access-control-allow-origin",
  "*",
  "access-control-allow-methods",
  "GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS",
  "access-control-allow-headers",
  // In browsers that support it, `*` allows all other headers except `Authorization`.
  "Authorization, Content-Type, Idempotency-Key, If-None-Match, *",
  "access-control-max-age",
  "86400",
  "content-length",
  "0"
]
