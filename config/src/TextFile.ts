/** Reads the small text files of operators, such as settings and keys. */
import { Effect } from "effect"
import { createReadStream } from "node:fs"
import { buffer } from "node:stream/consumers"
import * as Paths from "./Paths.ts"

/** Reads UTF-8, or UTF-16 with a byte order mark. `path` may be a pipe. Fails with the reason. */
export const read = (path: string, megabytesMax: number = 1): Effect.Effect<string, string> =>
  Effect.gen(function*() {
    const bytesMax = megabytesMax * 2 ** 20
    const bytes = yield* Effect.tryPromise({
      try: () => buffer(createReadStream(path, { end: bytesMax })),
      catch: (cause) => Paths.failureOf(path, cause)
    })
    if (bytes.length > bytesMax) return yield* Effect.fail(`it is larger than ${megabytesMax} MB`)
    // Most servers read no such file, and need not keep the decoders in memory.
    const { decode } = yield* Effect.promise(() => import("@rookery/domain/text/Encoding"))
    return yield* Effect.try({
      try: () => decode(bytes),
      catch: (cause) => `${(cause as Error).message}; save it as UTF-8`
    })
  })
