/**
 * Keeps a reserve free on disks. Whatever can wait or be refused (uploads, imports, backups) stops there, so that the
 * database can still write. Like metrics, the state is global to the process.
 */
import { Data, Effect, Latch } from "effect"
import type { StatsFs } from "node:fs"
import { stat, statfs } from "node:fs/promises"
import { dirname, resolve } from "node:path"
import { reasonOf } from "./ReasonOf.ts"

/** A part of the configuration. */
export interface Settings {
  readonly diskReserveMegabytes?: number | undefined
}

export interface Space {
  /** The same for all folders of one file system. */
  readonly device: number
  readonly freeBytes: number
  readonly totalBytes: number
  readonly reserveBytes: number
}

export const megabyte = 1_048_576

/** The default is a fifth of the disk, up to the WAL that Postgres keeps by default. */
const reserveOf = (totalBytes: number, { diskReserveMegabytes }: Settings): number =>
  diskReserveMegabytes === undefined
    ? Math.min(1_024 * megabyte, Math.floor(totalBytes / 5))
    : diskReserveMegabytes * megabyte

/**
 * Blocks are counted in `frsize`. `bsize` is only the best size for a write, and up to 256 times larger on virtiofs and
 * FUSE. Early releases of Node 24 report only that.
 */
export const bytesOf = (
  { bavail, blocks, bsize, frsize }: Pick<StatsFs, "bavail" | "blocks" | "bsize" | "frsize">
) => ({
  totalBytes: blocks * (frsize || bsize),
  // Some network and FUSE file systems report no size at all.
  freeBytes: blocks === 0 ? Number.MAX_SAFE_INTEGER : bavail * (frsize || bsize)
})

const measure = async (folder: string, settings: Settings): Promise<Space> => {
  try {
    const [{ dev: device }, found] = await Promise.all([stat(folder), statfs(folder)])
    const { freeBytes, totalBytes } = bytesOf(found)
    return { device, freeBytes, totalBytes, reserveBytes: reserveOf(totalBytes, settings) }
  } catch (error) {
    const parent = dirname(resolve(folder))
    if ((error as NodeJS.ErrnoException).code !== "ENOENT" || parent === folder) throw error
    return measure(parent, settings)
  }
}

const attempt = <A>(run: () => Promise<A>): Effect.Effect<A, Error> =>
  Effect.tryPromise({ try: run, catch: (cause) => cause as Error })

/** A folder that does not exist yet is on the disk of its parent. */
export const spaceOf = (folder: string, settings: Settings): Effect.Effect<Space, Error> =>
  attempt(() => measure(folder, settings))

const megabytes = (bytes: number): string => `${Math.ceil(bytes / megabyte)} MB`

export class DiskFull extends Data.TaggedError("DiskFull")<Space & { readonly folder: string }> {
  override get message(): string {
    return `the disk of ${this.folder} is too full: ${megabytes(this.freeBytes)} are free, and ${
      megabytes(this.reserveBytes)
    } must stay free after this write (DISK_RESERVE_MEGABYTES)`
  }
}

/** Opens when a write was refused or has failed for lack of space, so that the checks run at once. */
export const changed: Latch.Latch = Latch.makeUnsafe()

/** Bytes that writes of this process have announced and not yet written, by device. */
const claimed = new Map<number, number>()

const claim = (device: number, bytes: number): void => void claimed.set(device, (claimed.get(device) ?? 0) + bytes)

const hasRoom = ({ device, freeBytes, reserveBytes }: Space, bytes: number): boolean =>
  freeBytes - (claimed.get(device) ?? 0) - bytes >= reserveBytes

const refusal = (folder: string, space: Space): DiskFull => {
  changed.openUnsafe()
  return new DiskFull({ ...space, folder })
}

/** Whether so many bytes fit into the folder above the reserve. It fails if the folder cannot be examined. */
export const fits = (folder: string, bytes: number, settings: Settings): Effect.Effect<boolean, Error> =>
  Effect.map(spaceOf(folder, settings), (space) => hasRoom(space, bytes))

/** Like `fits`, but fails with `DiskFull`, whose message has the numbers. */
export const requireRoom = (folder: string, bytes: number, settings: Settings): Effect.Effect<void, DiskFull | Error> =>
  Effect.flatMap(
    spaceOf(folder, settings),
    (space) => hasRoom(space, bytes) ? Effect.void : Effect.fail(refusal(folder, space))
  )

async function* inParts(pieces: Iterable<Uint8Array> | AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  for await (const piece of pieces) {
    for (let start = 0; start < piece.length; start += megabyte) yield piece.subarray(start, start + megabyte)
  }
}

/**
 * Passes on the pieces of a file that is being written into the folder, and throws `DiskFull` at the reserve. The caller
 * deletes what it has written. `expectedBytes`, which may be 0, are set aside first, so that of many files at once those
 * that fit succeed. It measures again after each megabyte, since other processes write too.
 */
export async function* metered(
  folder: string,
  expectedBytes: number,
  pieces: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
  settings: Settings
): AsyncGenerator<Uint8Array> {
  const first = await measure(folder, settings)
  if (!hasRoom(first, expectedBytes)) throw refusal(folder, first)
  let [left, unmeasured] = [expectedBytes, 0]
  claim(first.device, left)
  try {
    for await (const part of inParts(pieces)) {
      if (unmeasured >= megabyte) {
        const space = await measure(folder, settings)
        if (space.freeBytes < space.reserveBytes) throw refusal(folder, space)
        unmeasured = 0
      }
      yield part
      unmeasured += part.length
      claim(first.device, -Math.min(left, part.length))
      left = Math.max(0, left - part.length)
    }
  } finally {
    claim(first.device, -left)
  }
}

/** How the kernel, Node and Postgres say it, and `DiskFull`. */
const saysFull = /ENOSPC|EDQUOT|No space left on device|Disk quota exceeded|\(DISK_RESERVE_MEGABYTES\)/i

/** The kernel uses the same error for these. */
const otherLimits = /shared memory|semaphores|file watchers/

/** Whether an error, or its text, means that a disk is full or down to its reserve. */
export const isCauseOf = (error: unknown): boolean => {
  const reason = reasonOf(error)
  return saysFull.test(reason) && !otherLimits.test(reason)
}

export const advice = "the disk is full: free some space, or enlarge it"

/** `reserve`: uploads are refused. `exhausted`: the database cannot count on writing either. */
export type Level = "fine" | "reserve" | "exhausted"

/** Postgres needs so much for its next WAL file. */
export const exhaustedBelowBytes = 16 * megabyte

/** How long a failed write of Postgres counts, in milliseconds. Its disk may be on another machine. */
const failureMillis = 60_000

let measured: Level = "fine"
let failedAt = -Infinity

/** Only the check of the disks calls it. */
export const setLevel = (level: Level): void => {
  // That disk was the reason why Postgres failed, and it has room again.
  if (measured === "exhausted" && level !== "exhausted") failedAt = -Infinity
  measured = level
}

export const hasDatabaseFailed = (): boolean => performance.now() - failedAt < failureMillis

/** Notes that Postgres could not write for lack of space. */
export const databaseFailed = (): void => {
  if (!hasDatabaseFailed()) changed.openUnsafe()
  failedAt = performance.now()
}

export const level = (): Level => hasDatabaseFailed() ? "exhausted" : measured
