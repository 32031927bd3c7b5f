/** Decides when a scheduled backup is due. */
import type { Configuration } from "@rookery/config/Load"
import * as BackupServer from "@rookery/store/backup/BackupServer"
import * as LastBackup from "@rookery/store/backup/LastBackup"
import * as ScheduledBackups from "@rookery/store/backup/ScheduledBackups"
import { Clock, Effect } from "effect"
import { hash } from "node:crypto"
import * as KnownCells from "../site/KnownCells.ts"
import type { Destination } from "./Destination.ts"
import * as Local from "./Local.ts"
import * as Names from "./Names.ts"

export const DAY_MS = 86_400_000
/** The clocks of two runners may differ by this much. */
const SKEW_MS = 300_000

/** The latest moment up to `now` with this time of day in UTC. */
export const latestTime = (backupAt: string, now: number): number => {
  const offset = Date.parse(`1970-01-01T${backupAt}Z`)
  return Math.floor((now - offset) / DAY_MS) * DAY_MS + offset
}

/** A hash of the destination, the public keys and the cells. A change of the hash makes a new backup due. */
export const setupOf = (destination: Destination, configuration: Configuration): string =>
  hash(
    "sha256",
    JSON.stringify([destination.address, configuration.backupPublicKeys, KnownCells.namesOf(configuration)])
  )

/** A backup with a date in the future was made with a wrong clock, and counts as outdated. */
export const isOutdated = (
  last: ScheduledBackups.Last | undefined,
  { backupAt, now, setup }: { readonly backupAt: string; readonly now: number; readonly setup: string }
): boolean => last?.setup !== setup || last.beganAt < latestTime(backupAt, now) || last.beganAt > now + SKEW_MS

/** A database that is new or just restored gets its first local backup at night, so that its start stays quick and quiet. */
const awaitsFirstNight = Effect.fnUntraced(function*(configuration: Configuration) {
  if (!Local.isOn(configuration) || (yield* ScheduledBackups.last) !== undefined) return false
  const { now, usedSince } = yield* LastBackup.status
  return usedSince > latestTime(configuration.backupAt, now) && usedSince < now + SKEW_MS
})

/** Whether a backup that is due now is not that of a night, but follows a restore or a change of settings. */
export const isExtra = Effect.fnUntraced(function*({ backupAt }: Configuration) {
  const [last, now] = [yield* ScheduledBackups.last, yield* Clock.currentTimeMillis]
  if ((yield* BackupServer.restoredAt) > Math.max(last?.beganAt ?? 0, latestTime(backupAt, now))) return true
  return last !== undefined && !isOutdated(last, { backupAt, now, setup: last.setup })
})

/** Reads only the database, and sends no request to the destination. */
export const isDue = Effect.fnUntraced(function*(destination: Destination, configuration: Configuration) {
  if (yield* awaitsFirstNight(configuration)) return false
  const last = yield* ScheduledBackups.last
  const now = yield* Clock.currentTimeMillis
  return isOutdated(last, { backupAt: configuration.backupAt, now, setup: setupOf(destination, configuration) })
})

/** Like {@link isDue}, and also true if the destination has no verified backup of this server. */
export const isDueOrMissing = Effect.fnUntraced(function*(destination: Destination, configuration: Configuration) {
  if (yield* awaitsFirstNight(configuration)) return false
  if (yield* isDue(destination, configuration)) return true
  const own = new Set((yield* ScheduledBackups.own).map(({ name }) => name))
  return !Names.backupsIn(yield* destination.list).some(({ name, state }) => own.has(name) && state !== "unchecked")
})
