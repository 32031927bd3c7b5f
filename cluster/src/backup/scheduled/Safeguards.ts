/** Finds mistakes around backups that would otherwise show only at a restore. */
import { backups } from "@rookery/config/internal/BackupSettings"
import { similarKey } from "@rookery/config/internal/JsonFile"
import type { Configuration } from "@rookery/config/internal/Load"
import * as Contents from "@rookery/store/internal/backup/Contents"
import * as ScheduledBackups from "@rookery/store/internal/backup/ScheduledBackups"
import { Effect } from "effect"
import { existsSync } from "node:fs"
import { readFile, realpath } from "node:fs/promises"
import { AdminError } from "../../admin/AdminError.ts"
import type { Checked } from "../Restore.ts"
import * as Preview from "../restore/Preview.ts"
import * as ServerText from "../restore/ServerText.ts"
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

const hasAccounts = Effect.map(Contents.summary, (summary) => summary !== undefined && summary.accounts > 0)

/** A timer goes on after the data is lost, and would write the empty server's backup over the last real one. */
export const requireNoRealBackupAt = Effect.fnUntraced(function*(file: string) {
  if (!existsSync(file) || (yield* hasAccounts)) return
  // Any other file is replaced as always.
  if (!(yield* Effect.match(Preview.of(file), { onSuccess: (one) => one.hasAccounts, onFailure: () => false }))) return
  return yield* new AdminError({
    message: `${file} is the backup of a server with accounts, and ${yield* ServerText.location} has none: ` +
      "restore that file, or choose another name"
  })
})

/** For a backup that was picked from a place, and not named. */
export const requireNoEmptyReplacement = Effect.fnUntraced(function*(checked: Checked) {
  if (checked.hasAccounts !== false || !(yield* hasAccounts)) return
  return yield* new AdminError({
    message: `${checked.path} is the backup of an empty server, and ${yield* ServerText.describe}. ` +
      "Name the file that you mean"
  })
})

/** Whether systemd has put a folder of its own in the place of this one, as it does for /tmp and /var/tmp. */
export const isPrivateTmp = (mountInfo: string, folder: string): boolean =>
  mountInfo.split("\n").map((line) => line.split(" "))
    .map(([, , , root = "", at]) => ({ root, at: at?.replaceAll(String.raw`\040`, " ") ?? "" }))
    .filter(({ at }) => at !== "" && `${folder}/`.startsWith(`${at}/`))
    .sort((one, other) => one.at.length - other.at.length).at(-1)?.root.includes("/systemd-private-") === true

/** Fails if the place is emptied whenever the service stops. */
export const requireLasting = Effect.fnUntraced(function*({ address }: Place) {
  if (!existsSync("/proc/self/mountinfo")) return
  const folder = existsSync(address) ? yield* Effect.promise(() => realpath(address)) : address
  if (!isPrivateTmp(yield* Effect.promise(() => readFile("/proc/self/mountinfo", "utf8")), folder)) return
  return yield* new AdminError({
    message: `systemd empties ${address} whenever the server stops: choose another BACKUP_TO, and run "rookery install"`
  })
})
