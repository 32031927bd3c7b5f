/** Writes an uploaded file to disk while it arrives, for files that are too large for memory. */
import { createWriteStream } from "node:fs"
import type { Readable } from "node:stream"
import { finished } from "node:stream/promises"

/** Which files of a route go to disk. */
export interface Spool {
  /** The name of the field. */
  readonly name: string
  readonly bytesMax: number
  /** Maximum bytes on disk, for all requests together. */
  readonly totalBytesMax: number
  /** Decides by the first `headBytes` bytes of a file. */
  readonly takes: (head: Buffer) => boolean
  /** Returns a path that is not in use. */
  readonly newPath: () => string
}

/** It is deleted when the route's handler ends. */
export interface SpooledFile {
  readonly path: string
  readonly head: Buffer
}

/** Shorter files stay in memory. */
export const headBytes = 64

/** Each so many bytes on disk give the request one more millisecond, so that slow connections can send large files. */
export const bytesPerMilli = 100

export interface Writing {
  readonly file: SpooledFile
  /** Resolves when the file is complete and closed, with the error if it is not. */
  readonly ended: Promise<Error | undefined>
  readonly stop: () => void
}

/** Writes `start` and then the rest of the stream, which waits for the disk. */
export const write = (path: string, start: Buffer, rest: Readable): Writing => {
  const to = createWriteStream(path, { flags: "wx", mode: 0o600 })
  to.write(start)
  rest.pipe(to)
  return {
    file: { path, head: Buffer.from(start.subarray(0, headBytes)) },
    ended: finished(to).then(() => undefined, (error: Error) => error),
    stop: () => void to.destroy()
  }
}
