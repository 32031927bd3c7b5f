/** Makes one scheduled backup, and then deletes those that it replaces. */
import type { Configuration } from "@rookery/config/internal/Load"
import * as dump from "@rookery/store/internal/backup/Dump"
import * as LastBackup from "@rookery/store/internal/backup/LastBackup"
import * as MediaRecords from "@rookery/store/internal/backup/MediaRecords"
import * as ScheduledBackups from "@rookery/store/internal/backup/ScheduledBackups"
import { Clock, Effect, identity, Stream } from "effect"
import { AdminError } from "../../admin/AdminError.ts"
import type { OnStep } from "../../admin/ProgressBar.ts"
import * as Age from "../Age.ts"
import * as Backup from "../Backup.ts"
import * as BackupFile from "../BackupFile.ts"
import * as Pool from "../pool/Pool.ts"
import * as PoolPruning from "../pool/PoolPruning.ts"
import * as Cells from "../site/Cells.ts"
import * as Due from "./Due.ts"
import * as Lineage from "./Lineage.ts"
import * as Names from "./Names.ts"
import type { Place } from "./Place.ts"
import * as Retention from "./Retention.ts"
import * as Verified from "./Verified.ts"

/** A stopping server must not wait long. The next backup removes what is left. */
const CLEAN_UP_LIMIT = "5 seconds"

/** The hash goes first, so that it never vouches for a file that is gone. */
const remove = (place: Place, name: string) =>
  Effect.forEach([Names.hashFileOf(name, "complete"), Names.hashFileOf(name, "incomplete"), name], place.remove)

const abort = (place: Place, name: string) =>
  Effect.forEach(
    [name, Names.hashFileOf(name, "complete"), Names.hashFileOf(name, "incomplete"), Names.indexFileOf(name)],
    place.abort
  )

interface Options {
  readonly acceptChangedMedia: boolean
  readonly onStep: OnStep
}

/** `previous` is the newest stored backup of this server, or of the server that it was restored from. */
const store = Effect.fnUntraced(
  function*(place: Place, name: string, previous: string | undefined, configuration: Configuration, options: Options) {
    const { onStep } = options
    const accepted = options.acceptChangedMedia ? "reported" : "none"
    const { backupMediaPool, backupPublicKeys } = configuration
    const encrypt: Age.Encrypt = backupPublicKeys.length === 0 ? identity : yield* Age.encrypterOf(backupPublicKeys)
    const cell = yield* Cells.describeOwn(configuration)
    const written = yield* dump.read(Effect.fnUntraced(function*(source) {
      const counts = Backup.noCounts()
      const pool = backupMediaPool ? yield* Pool.open(place, Names.parse(name)!, backupPublicKeys, encrypt) : undefined
      const entries = Backup.entriesOf(source, true, counts, onStep, cell, { accepted, pool })
      const plain = BackupFile.checking(BackupFile.encode(entries))
      // After a failure of a replica, this runs again.
      const checksum = yield* Effect.tapErrorTag(
        Verified.write(place, name, encrypt(plain)),
        "SqlError",
        () => place.abort(name)
      )
      return { ...counts, ...checksum, pool: pool?.counts }
    }))
    yield* Verified.check(place, name, written.sha256, (share) => onStep("check", share))
    yield* MediaRecords.noteDamaged(written.damaged, previous)
    // In the form that `sha256sum --check` reads.
    const line = Buffer.from(`${written.sha256}  ${name}\n`)
    yield* place.write(Names.hashFileOf(name, written.missing === 0 ? "complete" : "incomplete"), Stream.succeed(line))
    return { ...written, address: place.source({ name }).name }
  }
)

/**
 * Needs the lock of `ScheduledBackups`. A failure leaves all earlier backups as they are. `problems` are those of
 * removing files, which do the new backup no harm.
 */
export const run = Effect.fnUntraced(function*(place: Place, configuration: Configuration, options: Options) {
  const problems: Array<string> = []
  const noting = <E, R>(removal: Effect.Effect<unknown, E | AdminError, R>) =>
    Effect.catchIf(
      removal,
      (error): error is AdminError => error instanceof AdminError,
      ({ message }) => Effect.sync(() => problems.push(message))
    )
  const files = yield* place.list
  const { next, own } = yield* Lineage.prepare(place, files, configuration.datacenter)
  const names = new Set(own.map((one) => one.name))
  const before = Names.backupsIn(files)
  const ownBefore = before.filter((one) => names.has(one.name))
  // A backup with an index is forgotten only when its pool is pruned.
  const forget = (name: string) =>
    files.some((file) => file.name === Names.indexFileOf(name)) ? Effect.void : ScheduledBackups.forget(name)
  const beganAt = yield* Clock.currentTimeMillis
  const { backupPublicKeys, datacenter: cell } = configuration
  const name = Names.format({ cell, ...next }, beganAt, backupPublicKeys.length > 0)
  yield* ScheduledBackups.begin(name)
  names.add(name)

  // What a crash has left goes first: the new backup may need the space.
  for (const abandoned of own.filter(({ isStored }) => !isStored)) {
    const isWhole = before.some((one) => one.name === abandoned.name)
    yield* noting(
      Effect.andThen(abort(place, abandoned.name), isWhole ? Effect.void : forget(abandoned.name))
    )
  }
  if (own.some(({ isStored }) => !isStored)) yield* noting(PoolPruning.afterInterruption(place, names))
  const cleanUp = Effect.all([abort(place, name), remove(place, name)]).pipe(
    Effect.interruptible,
    Effect.timeout(CLEAN_UP_LIMIT),
    Effect.ignore
  )
  const freePool = Effect.catch(
    PoolPruning.afterFailure(place, names, { name, cell, ...next }),
    (error) => Effect.logWarning("the media files of the failed backup could not be removed", error)
  )
  const known = new Set((yield* ScheduledBackups.own).map((one) => one.name))
  const previous = before.find((one) => known.has(one.name) && one.state !== "unchecked")?.name
  const written = yield* store(place, name, previous, configuration, options).pipe(
    Effect.onError(() => cleanUp),
    Effect.tapError(() => configuration.backupMediaPool ? freePool : Effect.void)
  )
  yield* ScheduledBackups.noteStored(name, { beganAt, setup: Due.setupOf(place, configuration) })
  if (written.missing === 0) yield* LastBackup.note

  const state = written.missing === 0 ? "complete" : "incomplete"
  const all = [{ ...Names.parse(name)!, size: written.size, state } as const, ...ownBefore]
  for (const old of Retention.surplus(all, yield* MediaRecords.heldBackups(Retention.HOLD_DAYS), configuration)) {
    yield* noting(Effect.andThen(remove(place, old.name), forget(old.name)))
  }
  yield* noting(PoolPruning.afterSuccess(place, names))
  return { ...written, problems }
})
