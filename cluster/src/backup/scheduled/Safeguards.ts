/** Finds mistakes around scheduled backups that would otherwise show only at a restore. */
import { backups } from "@rookery/config/internal/BackupSettings"
import { similarKey } from "@rookery/config/internal/JsonFile"
import type { Configuration } from "@rookery/config/internal/Load"
import * as ScheduledBackups from "@rookery/store/internal/backup/ScheduledBackups"
import { Effect } from "effect"
import { AdminError } from "../../admin/AdminError.ts"
import * as Due from "./Due.ts"
import * as Names from "./Names.ts"
import type { Place } from "./Place.ts"

const storedNames = Effect.map(ScheduledBackups.own, (own) => own.flatMap(({ isStored, name }) => isStored ? name : []))

/** Fails if the next backup would be plain, although the operator seems to want it encrypted. */
export const requireIntendedKey = Effect.fnUntraced(function*({ backupPublicKeys }: Configuration) {
  if (backupPublicKeys.length > 0) return
  const { name: setting } = backups.backupPublicKeys
  const misspelled = Object.keys(process.env).find((name) => name !== setting && similarKey(name, [setting]))
  if (misspelled !== undefined) {
    return yield* new AdminError({ message: `${misspelled} is no setting; did you mean ${setting}?` })
  }
  const [newest] = (yield* storedNames).flatMap((name) => Names.parse(name) ?? []).sort((a, b) => b.number - a.number)
  if (newest === undefined || !Names.isEncrypted(newest)) return
  return yield* new AdminError({
    message: `the last backup is encrypted, and ${setting} is not set: set it, or run ` +
      `"rookery backups now --unencrypted" once to go on without`
  })
})

/** Whether all earlier backups have vanished from their place. Under a disk that is not mounted is an empty folder. */
export const areEarlierGone = Effect.fnUntraced(function*(place: Place, configuration: Configuration) {
  if ((yield* ScheduledBackups.last)?.setup !== Due.setupOf(place, configuration)) return false
  const stored = new Set(yield* storedNames)
  return stored.size > 0 && !(yield* place.list).some(({ name }) => stored.has(name))
})
