/** `rookery backup FILE`, `rookery restore FILE`, `rookery recovered` */
import { load } from "@rookery/config/Load"
import * as Paths from "@rookery/config/Paths"
import * as Copy from "@rookery/store/backup/Copy"
import { markRestored, mustRejoin } from "@rookery/store/backup/Restored"
import { checkShardCount } from "@rookery/store/db/Migrate"
import { Console, Effect, Option } from "effect"
import { Command, Flag } from "effect/cli"
import { resolve } from "node:path"
import { AdminError } from "../../admin/AdminError.ts"
import * as adminLayer from "../../admin/AdminLayer.ts"
import { findMedia } from "../../admin/Database.ts"
import * as BackupOwner from "../../admin/datacenters/BackupOwner.ts"
import { bytes, count } from "../../admin/Figures.ts"
import { pathArgument } from "../../admin/PathArgument.ts"
import { withSteps } from "../../admin/ProgressBar.ts"
import { withReplicas } from "../../admin/ReadReplicas.ts"
import { allowNoSafetyCopy } from "../../admin/SafetyCopyFlag.ts"
import * as Backup from "../../backup/Backup.ts"
import * as BackupFile from "../../backup/BackupFile.ts"
import * as MediaScan from "../../backup/media/MediaScan.ts"
import * as PooledFiles from "../../backup/pool/PooledFiles.ts"
import * as Restore from "../../backup/Restore.ts"
import * as Choice from "../../backup/restore/Choice.ts"
import * as CopyMedia from "../../backup/restore/CopyMedia.ts"
import * as Replaced from "../../backup/restore/Replaced.ts"
import * as ServerText from "../../backup/restore/ServerText.ts"
import * as Find from "../../backup/scheduled/Find.ts"
import * as Safeguards from "../../backup/scheduled/Safeguards.ts"
import * as Manifest from "../../backup/site/Manifest.ts"
import * as SiteFiles from "../../backup/site/SiteFiles.ts"
import * as Keys from "../../secrets/Keys.ts"
import * as SafetyCopy from "../../upgrade/SafetyCopy.ts"

const file = pathArgument("file", "the file of the backup")

export const toggle = (name: string, description: string) =>
  Flag.Boolean(name).pipe(Flag.withDefault(false), Flag.withDescription(description))

export const identity = Flag.String("identity").pipe(
  Flag.withDescription("a file with the private key of an encrypted backup"),
  Flag.map(Paths.expand),
  Flag.optional,
  Flag.map(Option.getOrUndefined)
)

export const acceptLostMedia = toggle("accept-lost-media", "leave out files that are missing or damaged in the pool")

/** Applies `--accept-lost-media` to a command. */
export const withLostMedia = <A, E, R>(command: Effect.Effect<A, E, R>, flags: { readonly acceptLostMedia: boolean }) =>
  Effect.provideService(command, PooledFiles.AcceptsLost, flags.acceptLostMedia)

const needs = (keys: ReadonlyArray<string>): string => `it needs the encryption key ${keys.join(" and ")}`

const printWithNextStep = (result: string, hasKeys = true) =>
  Effect.flatMap(mustRejoin, (must) => {
    if (must) return Console.log(`${result}. Run "rookery datacenters rejoin" now`)
    return Console.log(hasKeys ? `${result}. You can start Rookery now` : result)
  })

export const acceptChangedMedia = toggle(
  "accept-changed-media",
  "back up the new content of media files that were changed on purpose"
)

export const unencrypted = toggle("unencrypted", "write plain text, although BACKUP_PUBLIC_KEY is set")

/** The keys for which a backup by hand is encrypted. */
export const publicKeysOf = Effect.fnUntraced(function*(flags: { readonly unencrypted: boolean }) {
  if (flags.unencrypted) return []
  return (yield* Effect.tap(load, Safeguards.requireNoMisspelledKey)).backupPublicKeys
})

export const printIfEncrypted = (publicKeys: ReadonlyArray<string>): Effect.Effect<void> =>
  publicKeys.length === 0
    ? Effect.void
    : Console.log("it is encrypted: a restore needs --identity with the private key")

export const backup = Command.make(
  "backup",
  {
    file,
    withoutPictures: toggle("without-pictures", "only the database, if you copy the pictures in another way"),
    acceptChangedMedia,
    unencrypted
  },
  Effect.fnUntraced(function*({ acceptChangedMedia, file, withoutPictures, ...flags }) {
    const publicKeys = yield* publicKeysOf(flags)
    const options = { acceptChangedMedia, publicKeys, withPictures: !withoutPictures, reserve: yield* load }
    const written = yield* Safeguards.requireNoRealBackupAt(file).pipe(
      Effect.andThen(withSteps((onStep) => Backup.backup(file, { ...options, onStep }))),
      withReplicas,
      adminLayer.withMedia,
      adminLayer.withAnySchema({ mustExist: true })
    )
    yield* Console.log(
      `wrote and checked ${resolve(written.path)}: ${count(written.rows)} rows, ${
        count(written.pictures)
      } files of pictures, ${bytes(written.bytes)}`
    )
    yield* printIfEncrypted(publicKeys)
    const others = BackupOwner.otherCells(yield* load)
    if (others.length > 0) {
      yield* Console.log(`it lacks the cells ${others.join(", ")}: "rookery site backup" takes all`)
    }
    const { current } = Keys.keyringOf(yield* load)
    if (written.keys.length > 0) yield* Console.log(needs(written.keys))
    if (current !== undefined && !written.keys.includes(current.id)) {
      yield* Console.warn(`warning: its secrets do not have the key ${current.id} yet: restart all processes with it`)
    }
    if (written.deleted > 0) {
      yield* Console.log(`it lacks ${count(written.deleted)} files of pictures that were deleted meanwhile`)
    }
    if (written.missing > 0) return yield* MediaScan.damageError(written)
  })
).pipe(Command.withDescription("Write the database and the pictures into one file, also while Rookery runs"))

interface RestoreOptions {
  readonly replace: boolean
  readonly withoutKey: boolean
  readonly exact: boolean
  readonly asCopy: boolean
  readonly identity: string | undefined
  /** Whether the command has picked the backup from a folder or a bucket. */
  readonly isChosen: boolean
}

/** Calls `onRestored` once the database has changed. */
const restoreChecked = Effect.fnUntraced(
  function*(checked: Restore.Checked, { isChosen, ...flags }: RestoreOptions, onRestored: () => void) {
    const { replace, withoutKey } = flags
    if (flags.asCopy && checked.owner !== undefined) {
      return yield* new AdminError({
        message:
          "--as-copy takes no backup of one of several datacenters or cells, since the copy would join the others"
      })
    }
    yield* BackupOwner.requireSettings(checked.owner, yield* load)
    yield* BackupOwner.requireAfterSplits(checked.datacenterCount ?? 0, yield* load)
    const missing = yield* Restore.requireKeys(checked, withoutKey)
    yield* Effect.gen(function*() {
      yield* BackupOwner.requireDatabase(checked.owner)
      if (isChosen) yield* Safeguards.requireNoEmptyReplacement(checked)
      const asCopyIn = yield* CopyMedia.claimIfCopy(checked, flags.asCopy, yield* findMedia(yield* load))
      const { header: { createdAt }, path } = checked
      const command = `${(yield* ServerText.command).rookery} restore`
      yield* Choice.requireMade({ command, address: path, flags }, { path, createdAt })
      const saved = yield* Replaced.save(checked)
      const { leftOut } = yield* Replaced.withUndoFile(
        saved?.file,
        withSteps((onStep) => Restore.restore(checked, { asCopyIn, replace, onStep }))
      )
      onRestored()
      if (leftOut.length > 0) yield* Console.log(`left out, since they are not Rookery's: ${leftOut.join(", ")}`)
      if (yield* Copy.isCopy) {
        yield* Console.log(
          "this server is a copy: it sends no mail or push, and makes no nightly backups. For a real server, restore the " +
            "original's backup into an empty database"
        )
      }
      yield* Replaced.printOwnDeletions(saved)
      yield* printWithNextStep("restored", missing.length === 0)
      for (const id of missing) yield* Console.log(`Rookery starts only with the key ${id}. ${Keys.ifLost(id)}`)
      yield* Effect.catchTag(
        checkShardCount((yield* load).shardsPerGroup),
        "ShardCountMismatch",
        ({ message }) => Console.log(message)
      )
    }).pipe(adminLayer.withMedia, adminLayer.withAnySchema({ mustExist: false }))
  }
)

export const withoutKey = toggle("without-key", "restore although an encryption key of the backup is lost")

export const exact = toggle(
  "exact",
  "with --replace: go back to the backup, and undo later deletions, blocks and changes of passwords"
)

/** Finds and verifies the backup at `address`, and prints a summary. */
export const findAndCheck = Effect.fnUntraced(
  function*(address: string, identityFile: string | undefined, cell?: string) {
    if (Manifest.isIn(address)) {
      return yield* new AdminError({ message: `${address} is the backup of a site: use "rookery site restore"` })
    }
    const { isChosen, source } = yield* Find.one(address, identityFile, cell)
    const checked = yield* Effect.catch(
      withSteps((onStep) => Restore.check(source, onStep)),
      Effect.fnUntraced(function*(error) {
        const isDamaged = error instanceof BackupFile.Damaged
        const advice = isChosen && isDamaged ? yield* Find.adviceOnEarlier(address, source.name) : ""
        return yield* new AdminError({ message: error.message + advice })
      })
    )
    const { createdAt, hasPictures, keys = [], layout } = checked.header
    yield* Console.log(
      `${checked.path} is ${
        (yield* PooledFiles.AcceptsLost) ? "usable" : "complete"
      }: a backup of ${createdAt}, schema ${layout.schema}, ${hasPictures ? "with" : "without"} pictures`
    )
    if (!checked.hasAccounts) yield* Console.log("it is the backup of an empty server")
    if (keys.length > 0) yield* Console.log(needs(keys))
    if (checked.owner !== undefined) yield* Console.log(`it comes from the datacenter ${checked.owner}`)
    return { checked, isChosen }
  }
)

export const restore = Command.make(
  "restore",
  {
    file: pathArgument("file", "the file of the backup, or a folder or s3://BUCKET/PATH with scheduled backups"),
    identity,
    replace: toggle("replace", "replace a database that is not empty. If it has accounts, add --exact"),
    exact,
    asCopy: toggle("as-copy", "for a staging server: it sends no mail or push, and leaves the original alone"),
    check: toggle("check", "only check the file; change nothing"),
    withoutKey,
    acceptLostMedia,
    allowNoSafetyCopy
  },
  Effect.fnUntraced(
    function*({ check, file, ...flags }) {
      const { checked, isChosen } = yield* findAndCheck(file, flags.identity)
      if (check) return
      const options = { ...flags, isChosen }
      // These settings may lead to the database of the original.
      const files = flags.asCopy ? [] : checked.header.cell?.files ?? []
      yield* files.length === 0
        ? restoreChecked(checked, options, () => {})
        : SiteFiles.withFiles(files, (keep) => restoreChecked(checked, options, keep))
    },
    withLostMedia,
    SafetyCopy.withFlag
  )
).pipe(Command.withDescription("Restore a backup, while Rookery is stopped"))

export const recovered = Command.make(
  "recovered",
  {},
  () =>
    Restore.whileStopped(markRestored).pipe(
      Effect.andThen(printWithNextStep("ids and timelines of the lost time will not be used again")),
      adminLayer.withStores
    )
).pipe(
  Command.withDescription(
    "Prepare a database that went back in time by point-in-time recovery, before Rookery starts"
  )
)
