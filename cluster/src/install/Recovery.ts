/** `rookery install --restore`: the server gets the data of a backup before its first start. */
import { load } from "@rookery/config/Load"
import { Effect } from "effect"
import { readdir } from "node:fs/promises"
import { isAbsolute } from "node:path"
import { AdminError } from "../admin/AdminError.ts"
import * as BackupOwner from "../admin/datacenters/BackupOwner.ts"
import * as Restore from "../backup/Restore.ts"
import * as Choice from "../backup/restore/Choice.ts"
import { refusalOfCopy } from "../backup/restore/CopyMedia.ts"
import * as Preview from "../backup/restore/Preview.ts"
import * as Find from "../backup/scheduled/Find.ts"
import * as Manifest from "../backup/site/Manifest.ts"
import * as CellFolder from "../local/CellFolder.ts"
import { argumentsOf, type Flags, rookery } from "../programs/CommandLine.ts"
import { failureText } from "../programs/FailureText.ts"
import * as Keys from "../secrets/Keys.ts"
import * as Commands from "./Commands.ts"
import * as Machine from "./Machine.ts"
import { BACKUPS, PATH, type Settings, USER } from "./SettingsFile.ts"
import { UNIT } from "./SystemFiles.ts"

/** Paths are absolute. */
export interface Options {
  /** As for `rookery restore`. */
  readonly address: string
  readonly identity: string | undefined
  readonly replace: boolean
  readonly withoutKey: boolean
  readonly exact: boolean
  readonly acceptLostMedia: boolean
}

const refuse = (message: string) => new AdminError({ message })

const ofSeveral = (name: string) =>
  refuse(
    `${name} is a backup of several cells or datacenters: install without --restore, and see ` +
      "docs/operations/site-backup.md"
  )

const examine = Effect.fnUntraced(function*({ address, identity, withoutKey }: Options) {
  if (Manifest.isIn(address)) return yield* ofSeveral(address)
  const [configuration, { source }] = [yield* load, yield* Find.one(address, identity)]
  const { header } = yield* Preview.of(source)
  yield* Restore.requireKnownSchema(source.name, header)
  if (header.isCopy) return yield* refusalOfCopy(source.name)
  const missing = Keys.missingOf(Keys.keyringOf(configuration), header.keys ?? [])
  if (missing.length > 0 && !withoutKey) {
    return yield* refuse(
      `${source.name} needs the encryption key ${missing.join(" and ")}: put your copy of the server's settings at ` +
        `${PATH}. If it is lost, add --without-key: see "If the key is lost" in docs/operations/encryption.md`
    )
  }
  const { shardsPerGroup = configuration.shardsPerGroup } = header.cell ?? {}
  if (BackupOwner.isOneOfSeveral(header.cell)) return yield* ofSeveral(source.name)
  if (shardsPerGroup !== configuration.shardsPerGroup) {
    return yield* refuse(`${source.name} needs SHARDS_PER_GROUP=${shardsPerGroup} in ${PATH}`)
  }
  return { backup: { path: source.name, createdAt: header.createdAt }, lostKeys: missing }
})

/** Reads the start of the backup, so that a missing file or key is found before anything changes. */
const describe = (options: Options, settings: Settings) =>
  examine(options).pipe(
    CellFolder.withEnvironment(settings),
    Effect.catchCause((cause) => Effect.fail(refuse(`nothing was changed: ${failureText(cause)}`))),
    Effect.runPromise
  )

/** Root has copied them there, or their disk has the user ids of the lost machine. Other people's files stay theirs. */
const takeOverBackups = async (machine: Machine.Machine, folder: string): Promise<ReadonlyArray<Machine.Step>> => {
  const names = isAbsolute(folder) ? await Machine.unlessMissing(readdir(Machine.locate(machine, folder))) ?? [] : []
  const isOurs = (name: string) => name === "lost+found" || /^[\w-]{1,100}\.[0-9a-f]{8}\./.test(name)
  return names.length > 0 && (folder === BACKUPS || names.every(isOurs))
    ? [Machine.command(machine, "chown", "-RH", `${USER}:`, folder)]
    : []
}

interface Situation {
  readonly isInstalled: boolean
  /** The folder of the new package. */
  readonly release: string
  readonly settings: Settings
  /** The other flags of `rookery install`. */
  readonly installFlags: Flags
}

/**
 * `checking` comes before the first change that an installed server would notice, and `restoring` before the unit is
 * enabled: after a failure and a reboot, no empty server must start.
 */
export const plan = async (
  machine: Machine.Machine,
  options: Options,
  { installFlags, isInstalled, release, settings }: Situation
) => {
  if (!machine.isRunning) throw refuse("--restore needs a running machine, and does not work with --root")
  const { address, ...flags } = options
  const { backup, lostKeys } = await describe(options, settings)
  const requireEmpty = async () => {
    const { description, hasAccounts } = await Commands.askDatabase(machine, release)
    if (!hasAccounts) return
    throw Choice.refusal(
      { command: `${rookery} install --restore`, address: backup.path, flags: { ...installFlags, ...flags } },
      { server: description, backup, now: Date.now(), rookery: "rookery" }
    )
  }
  const restore = () =>
    machine.show(...Commands.lineOf(release, "restore", address, ...argumentsOf(flags))).catch(() => {
      throw refuse("the restore has failed, and the server is stopped. Correct what it says above, and run this again")
    })
  return {
    checking: isInstalled && !(flags.replace && flags.exact)
      ? [{ text: "check that the server is empty", apply: requireEmpty }]
      : [],
    restoring: [
      ...isInstalled ? [Machine.command(machine, "systemctl", "stop", UNIT)] : [],
      ...await takeOverBackups(machine, settings["BACKUP_TO"] || BACKUPS),
      { text: `restore ${backup.path}, a backup of ${backup.createdAt}`, apply: restore },
      ...lostKeys.map((id) => ({
        text: `give up the secrets of the key ${id}`,
        apply: () => machine.show(...Commands.lineOf(release, "secrets", "forget-key", id))
      }))
    ]
  }
}
