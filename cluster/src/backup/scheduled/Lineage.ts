/**
 * Tells a restored server from the original server, which made the backup. A restore cannot know whether the original
 * still runs. So the restored server gets a new id, and deletes no backup of the original until the original has made
 * none for a week. A file beside the backups records the origin:
 *
 *     CELL.SERVER.restored-from.SERVER.NUMBER
 *
 * A server that finds unknown backups under its own id was rolled back to a snapshot, or has a clone. The two cases look
 * the same, and both count as a restore. So does a server that finds itself on another machine or in a copied folder.
 */
import type { Configuration } from "@rookery/config/Load"
import * as BackupServer from "@rookery/store/backup/BackupServer"
import * as ScheduledBackups from "@rookery/store/backup/ScheduledBackups"
import * as DeletionPause from "@rookery/store/clock/DeletionPause"
import { Clock, Console, Effect, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { hash, randomBytes } from "node:crypto"
import type { Destination } from "./Destination.ts"
import { DAY_MS } from "./Due.ts"
import * as Machine from "./Machine.ts"
import * as Names from "./Names.ts"

/** A restored server may delete the original server's backups once the original has made no backup for this long. */
const TAKEOVER_MILLIS = 7 * DAY_MS

const twoServersAdvice =
  'Both send mail, pushes and webhooks: stop one. To try a backup, use "rookery backups rehearse"'

const newId = (): string => randomBytes(4).toString("hex")

const newestFirst = (rows: ReadonlyArray<ScheduledBackups.Own>): ReadonlyArray<Names.Name> =>
  rows.flatMap(({ name }) => Names.parse(name) ?? []).sort((one, other) => other.number - one.number)

const identify = Effect.gen(function*() {
  const lineage = yield* BackupServer.read
  const [newest] = newestFirst(yield* ScheduledBackups.own)
  return { lineage, newest, server: lineage?.server ?? newest?.server }
})

/**
 * Runs `load`, which replaces the database, and then assigns a new server id, unless the backup is of the same server.
 */
export const assignIdAfter = Effect.fnUntraced(function*<A, E, R>(load: Effect.Effect<A, E, R>) {
  const sql = yield* SqlClient.SqlClient
  // A damaged database must not prevent the restore. The restored server then gets a new id.
  const before = !(yield* BackupServer.isKnown) ? undefined : yield* Effect.catch(
    sql.withTransaction(identify),
    (error) => Effect.as(Effect.logWarning("the id of this server's backups cannot be read", error), undefined)
  )
  const result = yield* load
  const { newest, server } = yield* identify
  if (newest === undefined || server === before?.server) return result
  // A second restore from the same original server keeps the id that the first restore assigned.
  yield* BackupServer.write(
    before?.lineage?.restoredFrom.server === newest.server
      ? before.lineage
      : { server: newId(), restoredFrom: { server: newest.server, number: newest.number } }
  )
  return result
})

const originFileName = (cell: string, { restoredFrom, server }: BackupServer.BackupServer): string =>
  `${cell}.${server}.restored-from.${restoredFrom.server}.${String(restoredFrom.number).padStart(6, "0")}`

/** Parses the `restored-from` files of a destination. */
export const originsIn = (files: ReadonlyArray<Names.File>): ReadonlyArray<BackupServer.BackupServer> =>
  files.flatMap(({ name }) => {
    const found = /^[\w-]{1,100}\.([0-9a-f]{8})\.restored-from\.([0-9a-f]{8})\.([0-9]{6,9})$/.exec(name)
    return found === null ? [] : [{ server: found[1]!, restoredFrom: { server: found[2]!, number: Number(found[3]) } }]
  })

/**
 * Returns the server that was restored from `newest`, the last backup of the original server, or from a later backup.
 * `backups` has the newest backup of each server. A successor with an incomplete backup does not count, since `newest`
 * may have the only copy of the missing media.
 */
export const successorOf = (
  newest: Names.Name,
  backups: ReadonlyArray<Names.Stored>,
  origins: ReadonlyArray<BackupServer.BackupServer>
): string | undefined =>
  origins.find(({ restoredFrom, server }) =>
    restoredFrom.server === newest.server && restoredFrom.number >= newest.number &&
    backups.some((one) => one.server === server && one.state === "complete")
  )?.server

/** Writes or removes the `restored-from` file, which is needed while backups of the original server remain. */
const updateOriginFile = Effect.fnUntraced(
  function*(
    destination: Destination,
    files: ReadonlyArray<Names.File>,
    cell: string,
    lineage: BackupServer.BackupServer
  ) {
    const name = originFileName(cell, lineage)
    const { server } = lineage.restoredFrom
    const isNeeded = Names.backupsIn(files).some((one) => one.server === server)
    if (isNeeded === files.some((one) => one.name === name)) return
    if (!isNeeded) return yield* destination.remove(name)
    const text =
      `The server ${lineage.server} was restored from a backup of ${server}. "rookery restore" reads this name.\n`
    yield* Effect.andThen(destination.abort(name), destination.write(name, Stream.succeed(Buffer.from(text))))
  }
)

/** Takes a new id if unknown backups have this server's id, and are newer than the last backup and restore. */
const changeIdIfDiverged = Effect.fnUntraced(
  function*(stored: ReadonlyArray<Names.Stored>, rows: ReadonlyArray<ScheduledBackups.Own>, restoredAt: number) {
    const { newest, server } = yield* identify
    const unknown = stored.find(({ name, number, server: id }) =>
      id === server && number >= (newest?.number ?? 0) && Names.timeOf(name) > restoredAt &&
      !rows.some((row) => row.name === name)
    )
    if (unknown === undefined) return
    yield* BackupServer.write({
      // Not random: a second rollback forgets the id, and must choose the same id again.
      server: hash("sha256", unknown.name).slice(0, 8),
      restoredFrom: { server: unknown.server, number: unknown.number },
      partedAt: yield* Clock.currentTimeMillis
    })
    yield* Console.warn(
      `warning: this database does not know the backup ${unknown.name}. That is normal after a rollback to a snapshot. ` +
        `Otherwise a clone runs beside this server. ${twoServersAdvice}`
    )
  }
)

/** Takes a new id if the last backup was made on another machine or from another folder, which may still be in use. */
export const changeIdIfMoved = Effect.fnUntraced(
  function*(configuration: Configuration) {
    const { newest } = yield* identify
    const fingerprints = yield* Machine.fingerprintsOf(configuration)
    const isOtherMachine = fingerprints !== undefined && (yield* ScheduledBackups.noteMachine(fingerprints))
    if (newest === undefined || !(isOtherMachine || (yield* Machine.isCopiedFolder(configuration.dataDir)))) return
    yield* BackupServer.write({
      server: newId(),
      restoredFrom: { server: newest.server, number: newest.number },
      partedAt: yield* Clock.currentTimeMillis
    })
    yield* Console.warn(
      "warning: the last backup was made on another machine, or from another folder. That is normal after a move. " +
        `Otherwise this server is a clone. ${twoServersAdvice}`
    )
  },
  (change, { dataDir }) =>
    Effect.andThen(SqlClient.SqlClient.use((sql) => sql.withTransaction(change)), Machine.markFolder(dataDir))
)

/** Returns the server and number of the next backup, and as `own` the backups that this server may delete. */
export const prepare = Effect.fnUntraced(
  function*(destination: Destination, files: ReadonlyArray<Names.File>, cell: string) {
    const rows = yield* ScheduledBackups.own
    const stored = Names.backupsIn(files)
    const restoredAt = yield* BackupServer.restoredAt
    yield* changeIdIfDiverged(stored, rows, restoredAt)
    const { newest, lineage, server = newId() } = yield* identify
    const number = Math.max(newest?.number ?? 0, stored.find((one) => one.server === server)?.number ?? 0) + 1
    if (lineage === undefined) return { next: { server, number }, own: rows }

    yield* updateOriginFile(destination, files, cell, lineage)
    const weekAgo = (yield* Clock.currentTimeMillis) - TAKEOVER_MILLIS
    const original = lineage.restoredFrom.server
    const divergedAt = Math.max(restoredAt, lineage.partedAt ?? 0)
    if (stored.some((one) => one.server === original && Names.timeOf(one.name) > Math.max(divergedAt, weekAgo))) {
      yield* Console.warn(
        `warning: this server has the same origin as ${original}, which still makes backups here. ${twoServersAdvice}`
      )
    }
    const hasWaited = divergedAt < weekAgo && (yield* DeletionPause.allows(yield* SqlClient.SqlClient, TAKEOVER_MILLIS))
    const mayDeleteBackupsOf = (id: string | undefined) =>
      id === server || (hasWaited && !stored.some((one) => one.server === id && Names.timeOf(one.name) > weekAgo))
    return { next: { server, number }, own: rows.filter(({ name }) => mayDeleteBackupsOf(Names.parse(name)?.server)) }
  }
)
