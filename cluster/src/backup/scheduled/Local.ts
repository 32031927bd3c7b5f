/**
 * Local backups: without BACKUP_TO, the embedded database is backed up into the data folder. A server that has made
 * them goes on after it has moved to another Postgres.
 */
import type { Configuration } from "@rookery/config/Load"
import { existsSync } from "node:fs"
import { resolve } from "node:path"
import * as Derive from "../../programs/Derive.ts"

export const folderIn = (dataDir: string): string => resolve(dataDir, "nightly-backups")

export const isOn = (configuration: Configuration): boolean => {
  const { backupTo, backupWarnDays, backupLocal = backupWarnDays !== 0 } = configuration
  return backupLocal && backupTo === undefined &&
    (Derive.disks(configuration).databaseFolder !== undefined || existsSync(folderIn(configuration.dataDir)))
}

/** Where the nightly backups go. Undefined if the server makes none. */
export const addressOf = (configuration: Configuration): string | undefined =>
  isOn(configuration) ? folderIn(configuration.dataDir) : configuration.backupTo
