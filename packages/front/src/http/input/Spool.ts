/** Writes an uploaded file to disk while it arrives, for files that are too large for memory. */
import * as Disk from "@rookery/observe/Disk"
import { createWriteStream } from "node:fs"
import { dirname } from "node:path"
import { PassThrough, type Readable } from "node:stream"
import { pipeline } from "node:stream/promises"

/** Which files of a route go to disk. */
export interface Spool {
  /** The name of the field. */
  readonly name: string
  readonly bytesMax: number
  /** Maximum bytes on disk, for all requests together. */
  readonly totalBytesMax: number
  /** Without it, no reserve is kept on the disk. */
  readonly reserve?: Disk.Settings | undefined
  /** Decides by the first `headBytes` bytes of a file. */
  readonly takes: (head: Buffer) => boolean
  /**
   * Gets the first `searchBytes` bytes of each other file. Returns the position from which the spool takes the file after
   * all, without what stands before.
   */
  readonly search?: (head: Buffer) => number | undefined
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

export const searchBytes = 32 * 1024

/** Collects the first bytes of an arriving file, and asks the spool about them. */
export interface Start {
  readonly bytes: () => Buffer
  /** If the spool takes the file now, these return all that has arrived for it. Do not call them after that. */
  readonly add: (piece: Buffer) => Buffer | undefined
  readonly end: () => Buffer | undefined
}

export const startFor = (spool: Spool | undefined): Start => {
  const head = Buffer.alloc(searchBytes)
  let size = 0
  const searched = (): Buffer | undefined => {
    const position = spool?.search?.(head.subarray(0, size))
    return position === undefined || size - position < headBytes ? undefined : head.subarray(position, size)
  }
  return {
    bytes: () => head.subarray(0, size),
    add: (piece) => {
      if (size === searchBytes) return undefined
      const [before, copied] = [size, piece.copy(head, size)]
      size += copied
      const isTaken = before < headBytes && size >= headBytes && spool?.takes(head.subarray(0, headBytes)) === true
      const taken = isTaken ? head.subarray(0, size) : size === searchBytes ? searched() : undefined
      return taken && Buffer.concat([taken, piece.subarray(copied)])
    },
    end: () => size < searchBytes ? searched() : undefined
  }
}

/** Each so many bytes on disk give the request one more millisecond, so that slow connections can send large files. */
export const bytesPerMilli = 100

export interface Writing {
  readonly file: SpooledFile
  /** Resolves when the file is complete and closed, with the error if it is not. */
  readonly ended: Promise<Error | undefined>
  readonly stop: () => void
}

/** Writes `start` and then the rest of the stream, which waits for the disk. */
export const write = (path: string, start: Buffer, rest: Readable, reserve?: Disk.Settings): Writing => {
  const to = createWriteStream(path, { flags: "wx", mode: 0o600 })
  const closed = new Promise<void>((resolve) => to.once("close", resolve))
  // A failure must not destroy `rest`, whose parser would then call the request malformed.
  const from = new PassThrough()
  from.write(start)
  rest.pipe(from)
  const written = pipeline(reserve === undefined ? from : Disk.metered(dirname(path), 0, from, reserve), to)
  return {
    file: { path, head: Buffer.from(start.subarray(0, headBytes)) },
    ended: written.then(() => undefined, (error: Error) => closed.then(() => error)),
    stop: () => void from.destroy()
  }
}
