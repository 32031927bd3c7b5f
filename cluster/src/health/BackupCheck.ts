/** Finds that the last backup has failed, is old, or would be lost with the machine. */
import type { Configuration } from "@rookery/config/Load"
import * as Problems from "@rookery/domain/health/Problems"
import * as Copy from "@rookery/store/backup/Copy"
import * as LastBackup from "@rookery/store/backup/LastBackup"
import { Effect } from "effect"
import { DAY_MS } from "../backup/scheduled/Due.ts"
import * as Local from "../backup/scheduled/Local.ts"
import * as Derive from "../programs/Derive.ts"
import type { Check } from "./Check.ts"

/** A server that was stopped for days gets this long for the backup that it makes at its start. */
const startMillis = 1_800_000

/**
 * The owner of a new server gets some days for the first backup. With `warnsAtOnce`, as for the doctor, a server that
 * will make none outside its data folder is reported from the start.
 */
export const make = (configuration: Configuration, isServer: boolean, warnsAtOnce = false): Check => {
  const isScheduled = configuration.backupTo !== undefined
  // One night may fail, and a timer may be weekly.
  const days = configuration.backupWarnDays ?? (isScheduled ? 2 : 8)
  const isEmbedded = Derive.disks(configuration).databaseFolder !== undefined
  const find = Effect.map(
    LastBackup.status,
    ({ failure, localAt, now, usedSince, wasScheduled, writtenAt }): ReadonlyArray<Problems.Problem> => {
      if (failure !== null) return [Problems.make("backup-failed", { reason: failure })]
      if (days === 0) return []
      // Another Postgres may have tools of its own, which are not seen from here.
      const needsOne = isScheduled || isEmbedded || wasScheduled
      const isUrgent = warnsAtOnce && needsOne && !isScheduled && writtenAt === null
      // A date far in the future proves no recent backup either.
      const isRecent = (at: number) => Math.abs(now - at) <= days * DAY_MS
      if (!isUrgent && isRecent(writtenAt ?? usedSince)) return []
      if (Local.isOn(configuration) && localAt !== null && isRecent(localAt)) {
        return [Problems.make("backup-only-local", { folder: Local.folderIn(configuration.dataDir) })]
      }
      const isTentative = isServer && isScheduled && performance.now() < startMillis
      if (writtenAt !== null) return [{ ...Problems.make("backup-old", { writtenAt }), isTentative }]
      return needsOne ? [{ ...Problems.make("backup-none", {}), isTentative }] : []
    }
  )
  const run = Effect.flatMap(Copy.isCopy, (isCopy) => isCopy ? Effect.succeed([]) : find)
  return { name: LastBackup.checkName, title: "Backups", fine: "none has failed or is overdue", needs: "database", run }
}
