/** Makes one scheduled backup, and then deletes those that it replaces. */
import type { Configuration } from "@rookery/config/internal/Load"
import { reasonOf } from "@rookery/observe/internal/ReasonOf"
import * as dump from "@rookery/store/internal/backup/Dump"
import * as LastBackup from "@rookery/store/internal/backup/LastBackup"
import * as ScheduledBackups from "@rookery/store/internal/backup/ScheduledBackups"
import { Clock, Effect, identity, Stream } from "effect"
import { createHash, randomBytes } from "node:crypto"
import { AdminError } from "../../admin/AdminError.ts"
import type { OnStep } from "../../admin/ProgressBar.ts"
import * as Age from "../Age.ts"
import * as Backup from "../Backup.ts"
import * as BackupFile from "../BackupFile.ts"
import * as Cells from "../site/Cells.ts"
import type { Source } from "../Source.ts"
import * as Due from "./Due.ts"
import * as Names from "./Names.ts"
import type { Place } from "./Place.ts"

/** A stopping server must not wait long. The next backup removes what is left. */
const CLEAN_UP_LIMIT = "5 seconds"

const nextOf = (own: ReadonlyArray<ScheduledBackups.Own>, stored: ReadonlyArray<Names.Stored>) => {
  const known = own.flatMap(({ name }) => Names.parse(name) ?? [])
  const server = known[0]?.server ?? randomBytes(4).toString("hex")
  const numbers = [...known, ...stored.filter((one) => one.server === server)].map(({ number }) => number)
  return { server, number: numbers.reduce((most, one) => Math.max(most, one), 0) + 1 }
}

const hashOf = ({ name, open }: Source, onStep: OnStep): Effect.Effect<string, AdminError> => {
  const hash = createHash("sha256")
  return Stream.fromAsyncIterable(
    open((share) => onStep("check", share)),
    (cause) => new AdminError({ message: `${name} cannot be read back: ${reasonOf(cause)}` })
  ).pipe(
    Stream.runForEach((bytes) => Effect.sync(() => hash.update(bytes))),
    Effect.map(() => hash.digest("hex"))
  )
}

/** The hash goes first, so that it never vouches for a file that is gone. */
const remove = (place: Place, name: string) =>
  Effect.forEach([Names.hashFileOf(name, "complete"), Names.hashFileOf(name, "incomplete"), name], place.remove)

const abort = (place: Place, name: string) =>
  Effect.forEach([name, Names.hashFileOf(name, "complete"), Names.hashFileOf(name, "incomplete")], place.abort)

const store = Effect.fnUntraced(function*(place: Place, name: string, configuration: Configuration, onStep: OnStep) {
  const { backupPublicKeys } = configuration
  const encrypt = backupPublicKeys.length === 0 ? identity : yield* Age.encrypterOf(backupPublicKeys)
  const cell = yield* Cells.describeOwn(configuration)
  const written = yield* dump.read(Effect.fnUntraced(function*(source) {
    const counts = Backup.noCounts()
    const hash = createHash("sha256")
    let size = 0
    const plain = BackupFile.checking(BackupFile.encode(Backup.entriesOf(source, true, counts, onStep, cell)))
    const bytes = Stream.tap(encrypt(plain), (chunk) =>
      Effect.sync(() => {
        hash.update(chunk)
        size += chunk.length
      }))
    // After a failure of a replica, this runs again.
    yield* Effect.tapErrorTag(place.write(name, bytes), "SqlError", () => place.abort(name))
    return { ...counts, size, sha256: hash.digest("hex") }
  }))
  const source = place.source({ name, size: written.size })
  if ((yield* hashOf(source, onStep)) !== written.sha256) {
    return yield* new AdminError({ message: `${source.name} differs from what was written: its storage is faulty` })
  }
  // In the form that `sha256sum --check` reads.
  const line = Buffer.from(`${written.sha256}  ${name}\n`)
  yield* place.write(Names.hashFileOf(name, written.missing === 0 ? "complete" : "incomplete"), Stream.succeed(line))
  return { ...written, address: source.name }
})

/**
 * Needs the lock of `ScheduledBackups`. A failure leaves all earlier backups as they are. `problems` are those of
 * removing files, which do the new backup no harm.
 */
export const run = Effect.fnUntraced(function*(place: Place, configuration: Configuration, onStep: OnStep) {
  const problems: Array<string> = []
  const noting = <E, R>(removal: Effect.Effect<unknown, E | AdminError, R>) =>
    Effect.catchIf(
      removal,
      (error): error is AdminError => error instanceof AdminError,
      ({ message }) => Effect.sync(() => problems.push(message))
    )
  const own = yield* ScheduledBackups.own
  const before = Names.backupsIn(yield* place.list)
  const beganAt = yield* Clock.currentTimeMillis
  const { backupKeep, backupPublicKeys, datacenter: cell } = configuration
  const name = Names.format({ cell, ...nextOf(own, before) }, beganAt, backupPublicKeys.length > 0)
  yield* ScheduledBackups.begin(name)

  // What a crash has left goes first: the new backup may need the space.
  for (const abandoned of own.filter(({ isStored }) => !isStored)) {
    const isWhole = before.some((one) => one.name === abandoned.name)
    yield* noting(
      Effect.andThen(abort(place, abandoned.name), isWhole ? Effect.void : ScheduledBackups.forget(abandoned.name))
    )
  }
  const cleanUp = Effect.all([abort(place, name), remove(place, name)]).pipe(
    Effect.interruptible,
    Effect.timeout(CLEAN_UP_LIMIT),
    Effect.ignore
  )
  const written = yield* Effect.onError(store(place, name, configuration, onStep), () => cleanUp)
  yield* ScheduledBackups.noteStored(name, { beganAt, setup: Due.setupOf(place, configuration) })
  if (written.missing === 0) yield* LastBackup.note

  const names = new Set(own.map((one) => one.name))
  const state = written.missing === 0 ? "complete" : "incomplete"
  const all = [
    { ...Names.parse(name)!, size: written.size, state } as const,
    ...before.filter((one) => names.has(one.name))
  ]
  for (const old of Names.surplus(all, backupKeep)) {
    yield* noting(Effect.andThen(remove(place, old.name), ScheduledBackups.forget(old.name)))
  }
  return { ...written, problems }
})
