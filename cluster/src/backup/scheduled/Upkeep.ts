/** What the server does about its stored backups between two nights. */
import type { Configuration } from "@rookery/config/Load"
import * as BackupServer from "@rookery/store/backup/BackupServer"
import * as LastBackup from "@rookery/store/backup/LastBackup"
import * as ScheduledBackups from "@rookery/store/backup/ScheduledBackups"
import * as DeletionPause from "@rookery/store/clock/DeletionPause"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { existsSync, statSync } from "node:fs"
import * as PoolIndex from "../pool/PoolIndex.ts"
import * as PoolPruning from "../pool/PoolPruning.ts"
import type { Destination } from "./Destination.ts"
import * as Destinations from "./Destinations.ts"
import * as Due from "./Due.ts"
import * as FolderDestination from "./FolderDestination.ts"
import * as Local from "./Local.ts"
import * as Names from "./Names.ts"

/** How long a local backup stays if no newer one will replace it (docs/community/deletion.md). */
const LEFT_OVER_MILLIS = 7 * Due.DAY_MS

/** If the file of the last complete backup is gone, the overview gets the newest backup that is still there. */
export const forgetVanished = Effect.fnUntraced(function*(destination: Destination, configuration: Configuration) {
  // After a change of BACKUP_TO, the last backup is at the earlier destination.
  if ((yield* ScheduledBackups.last)?.setup !== Due.setupOf(destination, configuration)) return
  const noted = yield* LastBackup.name
  const own = new Set((yield* ScheduledBackups.own).map(({ name }) => name))
  const present = Names.backupsIn(yield* destination.list)
  const newest = present.find(({ name, state }) => own.has(name) && state === "complete")
  const left = newest && { name: newest.name, at: Names.timeOf(newest.name) }
  if (Local.isOn(configuration)) yield* LastBackup.noteLocal(left?.at)
  else if (noted !== undefined && !present.some(({ name }) => name === noted)) yield* LastBackup.replace(noted, left)
})

/** Whether BACKUP_TO is the folder of the local backups, perhaps through a symbolic link or a second mount. */
const isBackupTo = (folder: string, { backupTo }: Configuration): boolean => {
  if (backupTo === undefined || !existsSync(backupTo)) return false
  const [one, other] = [statSync(folder, { bigint: true }), statSync(backupTo, { bigint: true })]
  return one.dev === other.dev && one.ino === other.ino
}

/** True once the local backups are turned off, or the first backup is stored in another BACKUP_TO. */
const isLocalFolderUnused = Effect.fnUntraced(function*(configuration: Configuration) {
  if (Local.addressOf(configuration) === undefined) return true
  const destination = yield* Destinations.ofSettings(configuration)
  return !Local.isOn(configuration) &&
    (yield* ScheduledBackups.last)?.setup === Due.setupOf(destination, configuration)
})

/**
 * Deletes this server's local backups that no later night would delete: all of them once the folder is unused, and those
 * that are newer than a backup that was restored. The backups of a lost database stay, since their server is unknown.
 */
export const expireLocal = Effect.fnUntraced(function*(configuration: Configuration, now: number) {
  const folder = Local.folderIn(configuration.dataDir)
  if (!existsSync(folder) || isBackupTo(folder, configuration)) return
  if (!(yield* DeletionPause.allows(yield* SqlClient.SqlClient, LEFT_OVER_MILLIS))) return
  const destination = FolderDestination.make(folder)
  const own = new Set((yield* ScheduledBackups.own).map(({ name }) => name))
  const servers = new Set([...own].map((name) => Names.parse(name)?.server))
  const [isUnused, restoredAt] = [yield* isLocalFolderUnused(configuration), yield* BackupServer.restoredAt]
  const isExpired = ({ name, server }: Names.Name): boolean =>
    Math.max(Names.timeOf(name), restoredAt) < now - LEFT_OVER_MILLIS &&
    (own.has(name) ? isUnused : servers.has(server) && Names.timeOf(name) < restoredAt)
  const files = yield* destination.list
  const expired = new Set(
    [...Names.backupsIn(files), ...PoolIndex.backupsIn(files)].filter(isExpired).map(({ name }) => name)
  )
  if (expired.size === 0) return
  yield* Effect.forEach([...expired].flatMap(Names.filesOf), destination.remove, { discard: true })
  yield* PoolPruning.afterSuccess(destination, expired)
  if (isUnused) yield* LastBackup.noteLocal(undefined)
})
