/** Makes a scheduled backup, and then deletes the oldest backups. */
import type { Configuration } from "@rookery/config/Load"
import * as Disk from "@rookery/observe/Disk"
import * as dump from "@rookery/store/backup/Dump"
import * as LastBackup from "@rookery/store/backup/LastBackup"
import * as MediaRecords from "@rookery/store/backup/MediaRecords"
import * as ScheduledBackups from "@rookery/store/backup/ScheduledBackups"
import { Clock, Effect, Stream } from "effect"
import { AdminError } from "../../admin/AdminError.ts"
import type { OnStep } from "../../admin/ProgressBar.ts"
import * as Age from "../Age.ts"
import * as Backup from "../Backup.ts"
import * as BackupFile from "../BackupFile.ts"
import * as Links from "../pool/Links.ts"
import * as Pool from "../pool/Pool.ts"
import * as PoolPruning from "../pool/PoolPruning.ts"
import * as Cells from "../site/Cells.ts"
import type { Destination } from "./Destination.ts"
import * as Due from "./Due.ts"
import * as FolderDestination from "./FolderDestination.ts"
import * as Lineage from "./Lineage.ts"
import * as Local from "./Local.ts"
import * as Names from "./Names.ts"
import { isOutOfSpace } from "./OutOfSpace.ts"
import * as Retention from "./Retention.ts"
import * as Verified from "./Verified.ts"

/** A stopping server must not wait long. The next backup removes what is left. */
const CLEAN_UP_LIMIT = "5 seconds"

const remove = (destination: Destination, name: string) => Effect.forEach(Names.filesOf(name), destination.remove)

const abort = (destination: Destination, name: string) =>
  Effect.forEach([...Names.filesOf(name), Names.indexFileOf(name)], destination.abort)

interface Options {
  readonly acceptChangedMedia: boolean
  readonly isExtra: boolean
  readonly onStep: OnStep
}

interface MediaPlan {
  readonly hasMedia: boolean
  readonly hasPool: boolean
  readonly links?: Links.Links | undefined
}

/** A local backup has the media only if it can link them: copies would take their space twice on the same disk. */
const mediaPlanOf = (destination: Destination, configuration: Configuration): Effect.Effect<MediaPlan, AdminError> =>
  Local.isOn(configuration)
    ? Effect.map(
      Links.into(destination.address, configuration),
      (links) => ({ hasMedia: links !== undefined, hasPool: links !== undefined, links })
    )
    : Effect.succeed({ hasMedia: true, hasPool: configuration.backupMediaPool })

/** `previous` is the newest stored backup of this server, or of the server that it was restored from. */
const store = Effect.fnUntraced(
  function*(
    destination: Destination,
    name: string,
    previous: string | undefined,
    configuration: Configuration,
    options: Options & MediaPlan
  ) {
    const { hasMedia, hasPool, links, onStep } = options
    const accepted = options.acceptChangedMedia ? "reported" : "none"
    const { backupPublicKeys } = configuration
    const encrypt = yield* Age.encrypterOf(backupPublicKeys)
    const cell = yield* Cells.describeOwn(configuration)
    const written = yield* dump.read(Effect.fnUntraced(function*(source) {
      const counts = Backup.noCounts()
      const pool = hasPool
        ? yield* Pool.open(destination, Names.parse(name)!, backupPublicKeys, encrypt, links)
        : undefined
      const entries = Backup.entriesOf(source, hasMedia, counts, onStep, cell, { accepted, pool })
      const plain = BackupFile.checking(BackupFile.encode(entries))
      // If a read replica fails, `dump.read` repeats this function, so remove the partial file.
      const checksum = yield* Effect.tapErrorTag(
        Verified.write(destination, name, encrypt(plain)),
        "SqlError",
        () => destination.abort(name)
      )
      return { ...counts, ...checksum, pool: pool?.counts }
    }))
    yield* Verified.check(destination.source({ name }), written.sha256, (share) => onStep("check", share))
    yield* MediaRecords.noteDamaged(written.damaged, previous)
    // In the form that `sha256sum --check` reads.
    const line = Buffer.from(`${written.sha256}  ${name}\n`)
    yield* destination.write(
      Names.hashFileOf(name, written.missing === 0 ? "complete" : "incomplete"),
      Stream.succeed(line)
    )
    return { ...written, hasMedia, address: destination.source({ name }).name }
  }
)

/** `roomBytes` is given on a full disk, and is the part of the reserve that the backup may use. */
const attempt = Effect.fnUntraced(
  function*(destination: Destination, configuration: Configuration, options: Options, roomBytes?: number) {
    const problems: Array<string> = []
    const collectingProblems = <E, R>(removal: Effect.Effect<unknown, E | AdminError, R>) =>
      Effect.catchIf(
        removal,
        (error): error is AdminError => error instanceof AdminError,
        ({ message }) => Effect.sync(() => problems.push(message))
      )
    const { isExtra } = options
    const plan = yield* mediaPlanOf(destination, configuration)
    const files = yield* destination.list
    // A clone has a data folder of its own, and so shares no local backups.
    if (!Local.isOn(configuration)) yield* Lineage.changeIdIfMoved(configuration)
    const { next, own } = yield* Lineage.prepare(destination, files, configuration.datacenter)
    const deletableNames = new Set(own.map((one) => one.name))
    const existing = Names.backupsIn(files)
    const extraNames = new Set(own.filter((one) => one.isExtra).map((one) => one.name))
    const deletable = existing.filter((one) => deletableNames.has(one.name))
      .map((one) => ({ ...one, isExtra: extraNames.has(one.name) }))
    // The row of a backup with an index stays until the pool is pruned.
    const forget = (name: string) =>
      files.some((file) => file.name === Names.indexFileOf(name)) ? Effect.void : ScheduledBackups.forget(name)
    const beganAt = yield* Clock.currentTimeMillis
    const { backupPublicKeys, datacenter: cell } = configuration
    const name = Names.format({ cell, ...next }, beganAt, backupPublicKeys.length > 0)
    yield* ScheduledBackups.begin({ name, isExtra })
    deletableNames.add(name)

    // Delete the leftovers of unfinished backups first: the new backup may need the space.
    for (const abandoned of own.filter(({ isStored }) => !isStored)) {
      const hasFile = existing.some((one) => one.name === abandoned.name)
      yield* collectingProblems(
        Effect.andThen(abort(destination, abandoned.name), hasFile ? Effect.void : forget(abandoned.name))
      )
    }
    if (own.some(({ isStored }) => !isStored)) {
      yield* collectingProblems(PoolPruning.afterInterruption(destination, deletableNames))
    }
    const keepNewest = Effect.fnUntraced(function*(backups: ReadonlyArray<Retention.Own>, backupKeep: number) {
      const held = yield* MediaRecords.heldBackups(Retention.HOLD_DAYS)
      for (const old of Retention.surplus(backups, held, { backupKeep, backupMediaPool: plan.hasPool })) {
        yield* collectingProblems(Effect.andThen(remove(destination, old.name), forget(old.name)))
      }
      yield* collectingProblems(PoolPruning.afterSuccess(destination, deletableNames))
    })
    const verified = deletable.filter(({ state }) => state !== "unchecked")
    if (roomBytes !== undefined && verified.length > 0) yield* keepNewest(verified, 1)
    const cleanUp = Effect.all([abort(destination, name), remove(destination, name)]).pipe(
      Effect.interruptible,
      Effect.timeout(CLEAN_UP_LIMIT),
      Effect.ignore
    )
    const freePool = Effect.catch(
      PoolPruning.afterLackOfSpace(destination, deletableNames, { name, cell, ...next }),
      (error) => Effect.logWarning("the media files of the failed backup could not be removed", error)
    )
    const recordedNames = new Set((yield* ScheduledBackups.own).map((one) => one.name))
    const previous = existing.find((one) => recordedNames.has(one.name) && one.state !== "unchecked")?.name
    const written = yield* store(destination, name, previous, configuration, { ...options, ...plan }).pipe(
      Effect.onError(() => cleanUp),
      // After any other failure, the next backup reuses the uploads.
      Effect.tapError((error) => plan.hasPool && isOutOfSpace(error) ? freePool : Effect.void)
    )
    yield* ScheduledBackups.noteStored(name, { beganAt, setup: Due.setupOf(destination, configuration) })
    if (written.missing === 0) {
      yield* Local.isOn(configuration) ? LastBackup.noteLocal(beganAt) : LastBackup.noteStored(name)
    }

    const state = written.missing === 0 ? "complete" : "incomplete"
    // A backup that is too large for the reserve keeps its predecessor, whose space the next backup will need.
    const isEnough = roomBytes !== undefined && written.size < roomBytes / 2
    // On a full disk, an extra backup replaces the nightly one too, whose links would keep the deleted media.
    const all = [
      { ...Names.parse(name)!, size: written.size, state, isExtra: isExtra && !isEnough } as const,
      ...deletable
    ]
    yield* keepNewest(all, isEnough ? 1 : configuration.backupKeep)
    return { ...written, problems }
  }
)

/**
 * The links of old local backups keep deleted media on the disk, and only a new backup releases them. So on a full disk,
 * a local backup takes the place of all but the newest, and may use half of the reserve.
 */
const attemptOnFullDisk = Effect.fnUntraced(
  function*({ address }: Destination, configuration: Configuration, options: Options) {
    const roomBytes = (yield* Disk.spaceOf(address, configuration)).reserveBytes / 2
    const destination = FolderDestination.make(address, { diskReserveMegabytes: roomBytes / Disk.megabyte })
    return yield* attempt(destination, configuration, options, roomBytes)
  }
)

/**
 * The caller must hold the lock of `ScheduledBackups`. A failure leaves the newest backup intact, and in BACKUP_TO all
 * of them. `problems` in the result lists the errors in deleting old files, which do not affect the new backup.
 */
export const run = (destination: Destination, configuration: Configuration, options: Options) =>
  Effect.catchIf(
    attempt(destination, configuration, options),
    (error) => Local.isOn(configuration) && isOutOfSpace(error),
    () => attemptOnFullDisk(destination, configuration, options)
  )
