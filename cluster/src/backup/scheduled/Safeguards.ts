/** Finds mistakes around backups that would otherwise show only at a restore. */
import { backups } from "@rookery/config/BackupSettings"
import { similarKey } from "@rookery/config/JsonFile"
import type { Configuration } from "@rookery/config/Load"
import * as Contents from "@rookery/store/backup/Contents"
import * as Copy from "@rookery/store/backup/Copy"
import * as ScheduledBackups from "@rookery/store/backup/ScheduledBackups"
import { Effect } from "effect"
import { existsSync } from "node:fs"
import { readFile, realpath } from "node:fs/promises"
import { AdminError } from "../../admin/AdminError.ts"
import type { Checked } from "../Restore.ts"
import * as Preview from "../restore/Preview.ts"
import * as ServerText from "../restore/ServerText.ts"
import * as Source from "../Source.ts"
import type { Destination } from "./Destination.ts"
import * as Due from "./Due.ts"
import * as Names from "./Names.ts"

const setting = backups.backupPublicKeys.name

const storedNames = Effect.map(ScheduledBackups.own, (own) => own.flatMap(({ isStored, name }) => isStored ? name : []))

/** Fails if a backup would be unencrypted because BACKUP_PUBLIC_KEY is misspelled. */
export const requireNoMisspelledKey = ({ backupPublicKeys }: Configuration): Effect.Effect<void, AdminError> => {
  const misspelled = Object.keys(process.env).find((name) => name !== setting && similarKey(name, [setting]))
  return backupPublicKeys.length > 0 || misspelled === undefined
    ? Effect.void
    : new AdminError({ message: `${misspelled} is no setting; did you mean ${setting}?` })
}

/** Fails if the next backup would be unencrypted by mistake: BACKUP_PUBLIC_KEY is misspelled, or was removed. */
export const requireIntendedKey = Effect.fnUntraced(function*(configuration: Configuration) {
  if (configuration.backupPublicKeys.length > 0) return
  yield* requireNoMisspelledKey(configuration)
  const [newest] = (yield* storedNames).flatMap((name) => Names.parse(name) ?? []).sort((a, b) => b.number - a.number)
  if (newest === undefined || !Names.isEncrypted(newest)) return
  return yield* new AdminError({
    message: `the last backup is encrypted, and ${setting} is not set: set it, or run ` +
      `"rookery backups now --unencrypted" once to go on without`
  })
})

/** BACKUP_TO of a copy may be the original's, where a restore could take the copy's backup for the newest. */
export const requireNoCopy = Effect.flatMap(Copy.isCopy, (isCopy) =>
  !isCopy ? Effect.void : new AdminError({
    message: 'this server is a copy of another, and makes no nightly backups. Use "rookery backup FILE"'
  }))

/** Whether all earlier backups have vanished from the destination, as when the disk is not mounted. */
export const areEarlierGone = Effect.fnUntraced(function*(destination: Destination, configuration: Configuration) {
  if ((yield* ScheduledBackups.last)?.setup !== Due.setupOf(destination, configuration)) return false
  const stored = new Set(yield* storedNames)
  return stored.size > 0 && !(yield* destination.list).some(({ name }) => stored.has(name))
})

const hasAccounts = Effect.map(Contents.summary, (summary) => summary !== undefined && summary.accounts > 0)

/** Keeps a cron job from overwriting the last real backup with an empty backup, after the database was lost. */
export const requireNoRealBackupAt = Effect.fnUntraced(function*(file: string) {
  if (!existsSync(file) || (yield* hasAccounts)) return
  if (yield* Effect.promise(() => Source.isEncryptedFile(file).catch(() => false))) {
    return yield* new AdminError({
      message: `${file} is an encrypted backup, and ${yield* ServerText.location} has no accounts: ` +
        "restore that file, or choose another name"
    })
  }
  // A file that is no readable backup may be overwritten.
  if (!(yield* Effect.match(Preview.of(file), { onSuccess: (one) => one.hasAccounts, onFailure: () => false }))) return
  return yield* new AdminError({
    message: `${file} is the backup of a server with accounts, and ${yield* ServerText.location} has none: ` +
      "restore that file, or choose another name"
  })
})

/** Refuses to replace a server that has accounts with an empty backup, when `restore` has chosen the backup. */
export const requireNoEmptyReplacement = Effect.fnUntraced(function*(checked: Checked) {
  if (checked.hasAccounts !== false || !(yield* hasAccounts)) return
  return yield* new AdminError({
    message: `${checked.path} is the backup of an empty server, and ${yield* ServerText.describe}. ` +
      "Name the file that you mean"
  })
})

/** Whether the folder is under a mount of systemd's `PrivateTmp`, such as /tmp and /var/tmp. */
export const isPrivateTmp = (mountInfo: string, folder: string): boolean =>
  mountInfo.split("\n").map((line) => line.split(" "))
    .map(([, , , root = "", at]) => ({ root, at: at?.replaceAll(String.raw`\040`, " ") ?? "" }))
    .filter(({ at }) => at !== "" && `${folder}/`.startsWith(`${at}/`))
    .sort((one, other) => one.at.length - other.at.length).at(-1)?.root.includes("/systemd-private-") === true

/** Fails if the destination is emptied whenever the service stops. */
export const requirePersistent = Effect.fnUntraced(function*({ address }: Destination) {
  if (!existsSync("/proc/self/mountinfo")) return
  const folder = existsSync(address) ? yield* Effect.promise(() => realpath(address)) : address
  if (!isPrivateTmp(yield* Effect.promise(() => readFile("/proc/self/mountinfo", "utf8")), folder)) return
  return yield* new AdminError({
    message: `systemd empties ${address} whenever the server stops: choose another BACKUP_TO, and run "rookery install"`
  })
})
