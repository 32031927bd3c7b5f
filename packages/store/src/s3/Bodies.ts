/** The content of an upload, with its MD5. Object Lock requires a checksum, and all stores support this one. */
import { Effect } from "effect"
import { createHash, hash } from "node:crypto"
import { createReadStream } from "node:fs"
import type { Readable } from "node:stream"
import { StoreError } from "../StoreError.ts"

export interface Body {
  readonly ContentLength: number
  readonly ContentMD5: string
  readonly Body: Uint8Array | Readable
}

export const ofBytes = (bytes: Uint8Array): Body => ({
  Body: bytes,
  ContentLength: bytes.length,
  ContentMD5: hash("md5", bytes, "base64")
})

/** Hashes a file. `open` reads the file again, piece by piece, until its signal aborts. */
export const ofFile = (
  operation: string,
  path: string
): Effect.Effect<{ readonly size: number; readonly open: (signal: AbortSignal) => Body }, StoreError> =>
  Effect.tryPromise({
    try: async (signal) => {
      const md5 = createHash("md5")
      const file = createReadStream(path, { signal })
      for await (const piece of file) md5.update(piece)
      const facts = { ContentLength: file.bytesRead, ContentMD5: md5.digest("base64") }
      // The SDK does not listen for errors of the stream. The upload then fails at its time limit.
      const open = (signal: AbortSignal) => ({
        ...facts,
        Body: createReadStream(path, { signal }).on("error", () => {})
      })
      return { size: file.bytesRead, open }
    },
    catch: (cause) => new StoreError({ operation, cause })
  })
