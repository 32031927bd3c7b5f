/** Restores a backup. The database changes in one transaction, so a failure or Ctrl-C changes no rows. */
import * as Load from "@rookery/config/Load"
import { reasonOf } from "@rookery/observe/ReasonOf"
import * as Copy from "@rookery/store/backup/Copy"
import { hasData, load } from "@rookery/store/backup/Load"
import * as ReplacedMedia from "@rookery/store/backup/ReplacedMedia"
import { holdOverduePosts } from "@rookery/store/backup/Restored"
import { isKnownSchema } from "@rookery/store/db/Migrate"
import { requireRights } from "@rookery/store/db/ServerChecks"
import { MediaStore } from "@rookery/store/media/MediaStore"
import * as Keyring from "@rookery/store/secrets/Keyring"
import { Cause, Clock, Effect, Predicate, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { appendFile, mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { AdminError } from "../admin/AdminError.ts"
import * as BackupOwner from "../admin/datacenters/BackupOwner.ts"
import type { OnStep } from "../admin/ProgressBar.ts"
import { awaitReturningServers, LOCK } from "../dependencies/DatabaseLock.ts"
import * as Keys from "../secrets/Keys.ts"
import * as SavedRows from "../upgrade/SavedRows.ts"
import * as BackupFile from "./BackupFile.ts"
import { FILES_AT_ONCE, type MediaEntry } from "./media/MediaEntries.ts"
import * as Preview from "./restore/Preview.ts"
import * as ServerText from "./restore/ServerText.ts"
import * as Lineage from "./scheduled/Lineage.ts"
import type { Source } from "./Source.ts"

/** A file that {@link check} has found complete. */
export interface Checked {
  readonly path: string
  /** If undefined, `path` is an unencrypted local file. */
  readonly source?: Source | undefined
  readonly header: BackupFile.Header
  /** The datacenter that made the backup. Undefined for a server without a topology. */
  readonly owner?: string | undefined
  /** How many datacenters the backup knows. */
  readonly datacenterCount?: number
  readonly hasAccounts?: boolean
}

export const requireKnownSchema = (path: string, { layout: { schema } }: BackupFile.Header) =>
  isKnownSchema(schema) ? Effect.void : Effect.fail(
    new AdminError({ message: `${path} has the schema ${schema} of a newer Rookery: restore it with that version` })
  )

/** Fails unless this version can restore the file. Needs no database. */
export const check = Effect.fnUntraced(function*(from: string | Source, onStep: OnStep) {
  const path = typeof from === "string" ? from : from.name
  const source = typeof from === "string" ? undefined : from
  let hasAccounts = false
  const entries = yield* BackupFile.read(from, (share) => onStep("check", share)).pipe(
    Stream.tap((entry) => Effect.sync(() => hasAccounts ||= Preview.isOfAccounts(entry))),
    Stream.filter((entry) => entry.kind === "header" || (entry.kind === "rows" && entry.table === BackupOwner.table)),
    Stream.runCollect
  )
  const { header } = entries.find((entry) => entry.kind === "header")!
  yield* requireKnownSchema(path, header)
  const rows = entries.filter((entry) => entry.kind === "rows")
  const owner = BackupOwner.nameIn(header.layout, rows)
  return { path, source, header, owner, datacenterCount: BackupOwner.countIn(rows), hasAccounts } satisfies Checked
})

/** Fails if the settings lack an encryption key of the backup. With `withoutKey`, returns the missing ids instead. */
export const requireKeys = Effect.fnUntraced(
  function*({ header, path }: Pick<Checked, "header" | "path">, withoutKey: boolean) {
    const keyring = Keys.keyringOf(yield* Load.load)
    const missing = Keys.missingOf(keyring, header.keys ?? [])
    if (missing.length === 0 || withoutKey) return missing
    return yield* new AdminError({
      message: `${path} needs ${Keyring.describeMissing(keyring, missing)}. If it is lost, add --without-key`
    })
  }
)

/** Runs `change` in a transaction. Fails if a server uses the database, and keeps servers from starting meanwhile. */
export const whileStopped = <A, E, R>(change: Effect.Effect<A, E, R>) =>
  Effect.flatMap(
    SqlClient.SqlClient,
    (sql) =>
      Effect.andThen(
        awaitReturningServers,
        sql.withTransaction(Effect.gen(function*() {
          const [lock] = yield* sql<{ taken: boolean }>`SELECT pg_try_advisory_xact_lock(${LOCK}) AS taken`
          if (lock?.taken !== true) {
            const location = yield* ServerText.location
            const message = `Rookery runs on this database (${location}): stop all its processes first`
            return yield* new AdminError({ message })
          }
          return yield* change
        }))
      )
  )

const inTemporaryFolder = <A>(run: () => Promise<A>): Effect.Effect<A, AdminError> =>
  Effect.tryPromise({
    try: run,
    catch: (cause) => new AdminError({ message: `${tmpdir()} cannot be written: ${reasonOf(cause)}; set TMPDIR` })
  })

/** Returns a function that appends pieces to a temporary file, and uploads the file after the last piece. */
const makeAssembler = Effect.gen(function*() {
  const media = yield* MediaStore
  let folder: string | undefined
  yield* Effect.addFinalizer(() => Effect.promise(async () => folder && await rm(folder, { recursive: true })))
  return Effect.fnUntraced(function*({ bytes, isVoid, key }: MediaEntry) {
    folder ??= yield* inTemporaryFolder(() => mkdtemp(join(tmpdir(), "rookery-restore-")))
    const path = join(folder, "clip")
    yield* inTemporaryFolder(() => appendFile(path, bytes))
    if (bytes.length > 0) return
    if (isVoid !== true) yield* media.putFile(key, path)
    yield* inTemporaryFolder(() => rm(path))
  })
})

/** Postgres says only "out of shared memory" when its table of locks is full. The migrator makes that a defect. */
const explainFullLockTable = <A, E, R>(change: Effect.Effect<A, E, R>) =>
  Effect.catchCause(change, (cause): Effect.Effect<never, AdminError | E> =>
    hintsAtLocks(Cause.squash(cause))
      ? Effect.fail(new AdminError({
        message: "Postgres has too few locks for the indexes of all months, so nothing was restored: " +
          "raise max_locks_per_transaction to twice its value, at least 256, and restart Postgres"
      }))
      : Effect.failCause(cause))

const hintsAtLocks = (error: unknown): boolean =>
  Predicate.isObject(error) &&
  (String(error["hint"]).includes("max_locks_per_transaction") || hintsAtLocks(error["cause"]))

/** A backup that is this fresh moves a server to another place, and nobody has cancelled a scheduled post meanwhile. */
const MOVE_MS = 3_600_000

interface Options {
  /** Allows a database with data. A command asks the operator for that (restore/Choice.ts). */
  readonly replace: boolean
  /** Makes the server a copy, with the media store of this name (restore/CopyMedia.ts). */
  readonly asCopyIn?: string | undefined
  readonly onStep: OnStep
}

/**
 * Replaces the database, and adds the pictures to the media store. Returns as `leftOut` the tables and columns that are
 * not Rookery's.
 */
export const restore = Effect.fnUntraced(
  function*({ header, path, source }: Checked, { asCopyIn, onStep, replace }: Options) {
    yield* requireRights
    // A database that is too damaged to say has data.
    const isReplacing = yield* Effect.orElseSucceed(
      SqlClient.SqlClient.use((sql) => sql.withTransaction(hasData)),
      () => true
    )
    if (isReplacing && !replace) {
      return yield* new AdminError({ message: `the database is not empty: ${yield* ServerText.describe}` })
    }
    const media = yield* MediaStore
    const addPiece = yield* makeAssembler
    // A key always names the same bytes. So pictures do no harm if the transaction fails later.
    const rows = BackupFile.read(source ?? path, (share) => onStep("restore", share)).pipe(
      Stream.tap((entry) => entry.kind === "piece" ? addPiece(entry) : Effect.void),
      Stream.tap((entry) => entry.kind === "picture" ? media.put(entry.key, entry.bytes) : Effect.void, {
        concurrency: FILES_AT_ONCE
      }),
      Stream.filter((entry) => entry.kind === "rows")
    )
    const leftOut = yield* ReplacedMedia.expireAfter(
      Lineage.assignIdAfter(load(header.layout, rows, (share) => onStep("indexes", share))),
      SavedRows.KEPT_DAYS
    )
    if (isReplacing || (yield* Clock.currentTimeMillis) - Date.parse(header.createdAt) > MOVE_MS) {
      yield* holdOverduePosts
    }
    if (asCopyIn !== undefined) yield* Copy.mark(asCopyIn)
    return { leftOut }
  },
  Effect.scoped,
  whileStopped,
  explainFullLockTable
)
