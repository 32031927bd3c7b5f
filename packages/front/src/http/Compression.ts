/**
 * Compresses answers for browsers. API answers are not compressed, since that would cost more CPU than the rest of the
 * request.
 */
import { Effect } from "effect"
import { promisify } from "node:util"
import { constants, gzip } from "node:zlib"
import type { Answer } from "./Answer.ts"
import type { Request } from "./Route.ts"

const compress = promisify(gzip)

/** Smaller answers fit into one packet anyway. */
const bytesMin = 1_400

const vary = ["vary", "Accept-Encoding"]

export const acceptsGzip = ({ headers }: Pick<Request, "headers">): boolean =>
  /\bgzip\b/.test(headers["accept-encoding"] ?? "")

/** Compresses the body with gzip if the client accepts it. It uses another thread. */
export const gzipped = (request: Pick<Request, "headers">, answer: Answer): Effect.Effect<Answer> => {
  const headers = [...(answer.headers ?? []), ...vary]
  if (!acceptsGzip(request) || answer.body.length < bytesMin) return Effect.succeed({ ...answer, headers })
  return Effect.map(Effect.promise(() => compress(answer.body, { level: constants.Z_BEST_SPEED })), (body) => ({
    ...answer,
    body,
    headers: [...headers, "content-encoding", "gzip"]
  }))
}
