/**
 * Deletes the pool files that no backup refers to. Pruning reads the indexes at the destination instead of the
 * database, and so also respects the backups of a clone of this server.
 */
import * as MediaRecords from "@rookery/store/backup/MediaRecords"
import * as ScheduledBackups from "@rookery/store/backup/ScheduledBackups"
import { Clock, Effect, Stream } from "effect"
import { AdminError } from "../../admin/AdminError.ts"
import { FILES_AT_ONCE } from "../media/MediaEntries.ts"
import type { Destination } from "../scheduled/Destination.ts"
import * as Names from "../scheduled/Names.ts"
import * as PoolIndex from "./PoolIndex.ts"
import * as PoolNames from "./PoolNames.ts"

/**
 * A clone may write indexes under this server's id. Such an index without a backup file counts as a running backup for
 * this long, and then as abandoned.
 */
const RUNNING_MILLIS_MAX = 7 * 86_400_000
/** Deletions between two checks whether another server has begun a backup. */
const BATCH_FILES = 200

const indexFingerprint = (files: ReadonlyArray<Names.File>, server: string): string =>
  PoolIndex.backupsIn(files).filter((one) => one.server === server).map(({ name, size }) => `${name} ${size}`).sort()
    .join()

/** Deletes the files that are not in `referenced`. Stops and returns false if the server's indexes change meanwhile. */
const deleteUnreferenced = (
  destination: Destination,
  pool: string,
  referenced: ReadonlySet<string>,
  isUnchanged: Effect.Effect<boolean, AdminError>
) =>
  destination.listBelow(pool).pipe(
    Stream.filter((file) => {
      const name = PoolNames.nameIn(pool, file.name)
      return name !== undefined && !referenced.has(name)
    }),
    Stream.grouped(BATCH_FILES),
    Stream.mapEffect(Effect.fnUntraced(function*(batch) {
      if (!(yield* isUnchanged)) return false
      yield* Effect.forEach(batch, ({ name }) => destination.remove(name), {
        concurrency: FILES_AT_ONCE,
        discard: true
      })
      return true
    })),
    Stream.takeUntil((wasDeleted) => !wasDeleted),
    Stream.runFold(() => true, (_, wasDeleted) => wasDeleted)
  )

const pruneServer = Effect.fnUntraced(function*(
  destination: Destination,
  server: string,
  own: ReadonlySet<string>,
  spared: ReadonlyArray<string>
) {
  const files = yield* destination.list
  const now = yield* Clock.currentTimeMillis
  const present = new Set(files.map(({ name }) => name))
  const referenced = new Set(spared)
  const pools = new Set<string>()
  const prunedBackups: Array<string> = []
  for (const { name } of PoolIndex.backupsIn(files).filter((one) => one.server === server)) {
    const mayBeRunning = !own.has(name) && now - Names.timeOf(name) < RUNNING_MILLIS_MAX
    const isKept = present.has(name) || mayBeRunning
    const { isComplete, pool } = yield* PoolIndex.read(destination, name, isKept ? referenced : undefined)
    if (isKept && !isComplete) {
      if (!present.has(name)) return []
      return yield* new AdminError({
        message: `${destination.address}/${
          Names.indexFileOf(name)
        } is damaged, so no media are pruned while that backup is there`
      })
    }
    if (own.has(name) && pool !== undefined) pools.add(pool)
    if (own.has(name) && !isKept) prunedBackups.push(name)
  }
  const isUnchanged = Effect.map(
    destination.list,
    (later) => indexFingerprint(later, server) === indexFingerprint(files, server)
  )
  for (const pool of pools) {
    if (!(yield* deleteUnreferenced(destination, pool, referenced, isUnchanged))) return []
    yield* destination.abortBelow(pool)
  }
  return prunedBackups
})

/**
 * Prunes the pools of the backups in `own`, except for the files in `spared`. Returns the deleted and failed backups whose
 * pools are now pruned.
 */
const prune = Effect.fnUntraced(
  function*(destination: Destination, own: ReadonlySet<string>, spared: ReadonlyArray<string>) {
    const indexed = PoolIndex.backupsIn(yield* destination.list).filter(({ name }) => own.has(name))
    const servers = new Set(indexed.map(({ server }) => server))
    return (yield* Effect.forEach(servers, (server) => pruneServer(destination, server, own, spared))).flat()
  }
)

/** A backup's index is removed last: after a crash, the index says which pool is still to be pruned. */
export const afterSuccess = Effect.fnUntraced(function*(destination: Destination, own: ReadonlySet<string>) {
  for (const name of yield* prune(destination, own, [])) {
    yield* destination.remove(Names.indexFileOf(name))
    yield* ScheduledBackups.forget(name)
  }
})

/** Deletes what unfinished backups have added, except for the recorded copies, which the next backup reuses. */
export const afterInterruption = Effect.fnUntraced(function*(destination: Destination, own: ReadonlySet<string>) {
  const copies = yield* MediaRecords.copies
  yield* prune(destination, own, copies.map(({ name }) => name))
})

/**
 * Deletes all that this and earlier unfinished backups have added, since the database may be on the same disk. Other
 * recorded copies stay, in case a stored backup has lost its index.
 */
export const afterLackOfSpace = Effect.fnUntraced(
  function*(destination: Destination, own: ReadonlySet<string>, failed: Names.Name) {
    const copies = yield* MediaRecords.copies
    const unstored = new Set((yield* ScheduledBackups.own).filter(({ isStored }) => !isStored).map(({ name }) => name))
    const attempts = [failed, ...PoolIndex.backupsIn(yield* destination.list).filter(({ name }) => unstored.has(name))]
    const spared = copies.filter(({ key, name }) => attempts.every((one) => name !== PoolNames.nameOf(key, one)))
    const prunedBackups = yield* prune(destination, own, spared.map(({ name }) => name))
    for (const name of prunedBackups.filter((one) => unstored.has(one))) {
      yield* destination.remove(Names.indexFileOf(name))
    }
  }
)
