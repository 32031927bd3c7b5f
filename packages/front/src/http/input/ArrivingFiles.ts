/**
 * Keeps uploaded files on disk until their request is complete and there is memory for them, so that a slow client holds
 * nothing that others wait for. Each file is unlinked as soon as it is open: a crash frees its space.
 */
import * as Disk from "@rookery/observe/Disk"
import { Effect } from "effect"
import { randomUUID } from "node:crypto"
import { type FileHandle, open, rm, statfs } from "node:fs/promises"
import { join } from "node:path"
import { costOf } from "./Body.ts"

export interface Storage {
  readonly folder: string
  /** Maximum bytes on disk, for all files together. */
  readonly totalBytesMax: number
  readonly reserve?: Disk.Settings | undefined
}

export interface ArrivingFile {
  /** If it returns a promise, the next piece must wait for that. It never rejects. */
  readonly add: (piece: Buffer) => Promise<void> | undefined
  /** Waits for the last write. Returns the bytes that `load` needs besides those passed to `onKept`. */
  readonly bytesToLoad: () => Promise<number>
  /** Returns the whole file, and closes it. */
  readonly load: () => Promise<Buffer>
  /** The error of the disk, if that is why a part of the file is in memory. */
  readonly diskError: () => unknown
  /** It may be called again, and at any time. */
  readonly close: () => Promise<void>
}

/** Bytes of one write. Like a socket's buffer, they count for no limit. Smaller files never reach the disk. */
const batchBytes = 128 * 1024

/** Bytes that stay free above the reserve, so that temporary copies do not take the room for storing them. */
const marginBytes = 256 * Disk.megabyte

/** Linux's `TMPFS_MAGIC`. */
const tmpfs = 0x01021994

/** Prefers the work folder, unless it is missing or in memory, as /tmp is on Debian 13 and in many containers. */
export const chooseFolder = (workFolder: string, mediaFolder: string | undefined): Effect.Effect<string> =>
  Effect.promise(async () => {
    const isOnDisk = await statfs(workFolder).then(({ type }) => type !== tmpfs, () => false)
    return isOnDisk ? workFolder : mediaFolder ?? workFolder
  })

const readInto = async (handle: FileHandle, target: Buffer): Promise<void> => {
  for (let at = 0; at < target.length;) {
    const { bytesRead } = await handle.read(target, at, target.length - at, at)
    if (bytesRead === 0) throw new Error("the temporary file of an upload is incomplete")
    at += bytesRead
  }
}

/**
 * Once the disk takes no more of a file, the rest stays in memory, and `onKept` must count it. So pictures need no usable
 * folder, and only the media store decides whether there is room for them.
 */
export const make = (storage: Storage): (onKept: (bytes: number) => void) => ArrivingFile => {
  const { folder, reserve = {}, totalBytesMax } = storage
  const hasRoom = Disk.fits(folder, marginBytes, reserve)
  let total = 0

  return (onKept) => {
    /** What follows the `written` bytes on disk. */
    const pieces: Array<Buffer> = []
    let [written, claimed, uncounted, measureAt] = [0, 0, 0, 0]
    let handle: FileHandle | undefined
    let usesDisk = true
    let diskError: unknown
    let isClosed = false
    let writing = Promise.resolve()

    const write = async (): Promise<boolean> => {
      const bytes = pieces.reduce((sum, { length }) => sum + length, 0)
      if (total + bytes > totalBytesMax) return false
      total += bytes
      claimed += bytes
      if (written >= measureAt) {
        if (!(await Effect.runPromise(hasRoom))) return false
        measureAt = written + Disk.megabyte
      }
      if (handle === undefined) {
        const path = join(folder, `rookery-upload-${randomUUID()}`)
        handle = await open(path, "wx+", 0o600)
        await rm(path)
      }
      if ((await handle.writev(pieces, written)).bytesWritten < bytes) return false
      written += bytes
      pieces.length = 0
      return true
    }

    const flush = async (): Promise<void> => {
      usesDisk &&= await write().catch((error: unknown) => {
        diskError = error
        return false
      })
      if (!usesDisk && !isClosed) onKept(uncounted)
      uncounted = 0
    }

    const close = async (): Promise<void> => {
      if (isClosed) return
      isClosed = true
      await writing
      pieces.length = 0
      // Nobody needs the content any more.
      await handle?.close().catch(() => {})
      total -= claimed
    }

    return {
      add: (piece) => {
        pieces.push(piece)
        uncounted += costOf(piece)
        return uncounted < batchBytes ? undefined : writing = flush()
      },
      bytesToLoad: () => writing.then(() => written + uncounted),
      load: async () => {
        const whole = Buffer.allocUnsafe(pieces.reduce((sum, { length }) => sum + length, written))
        let at = written
        for (const piece of pieces) at += piece.copy(whole, at)
        if (handle !== undefined) await readInto(handle, whole.subarray(0, written))
        await close()
        return whole
      },
      diskError: () => diskError,
      close
    }
  }
}
