/** `rookery site …` */
import { Console, Effect } from "effect"
import { Command, Flag } from "effect/cli"
import { resolve } from "node:path"
import { AdminError } from "../../admin/AdminError.ts"
import { withLogs } from "../../admin/AdminLayer.ts"
import * as RejoinReport from "../../admin/datacenters/RejoinReport.ts"
import { bytes, count } from "../../admin/Figures.ts"
import { pathArgument } from "../../admin/PathArgument.ts"
import { allowNoSafetyCopy } from "../../admin/SafetyCopyFlag.ts"
import * as MediaScan from "../../backup/media/MediaScan.ts"
import * as ServerText from "../../backup/restore/ServerText.ts"
import * as Find from "../../backup/scheduled/Find.ts"
import * as Manifest from "../../backup/site/Manifest.ts"
import * as NewestOfCells from "../../backup/site/NewestOfCells.ts"
import * as SiteBackup from "../../backup/site/SiteBackup.ts"
import type * as SiteRejoin from "../../backup/site/SiteRejoin.ts"
import * as SiteRestore from "../../backup/site/SiteRestore.ts"
import * as SafetyCopy from "../../upgrade/SafetyCopy.ts"
import {
  acceptChangedMedia,
  acceptLostMedia,
  exact,
  identity,
  printIfEncrypted,
  publicKeysOf,
  toggle,
  unencrypted,
  withLostMedia,
  withoutKey
} from "./Backup.ts"

const folder = pathArgument("folder", "the folder of the backup")

const printKeys = (keys: ReadonlyArray<string>) =>
  keys.length === 0 ? Effect.void : Console.log(`it needs the encryption key ${[...new Set(keys)].join(" and ")}`)

const backup = Command.make(
  "backup",
  {
    folder,
    withoutPictures: toggle("without-pictures", "only the databases, if you copy the pictures in another way"),
    acceptChangedMedia,
    unencrypted
  },
  Effect.fnUntraced(function*({ acceptChangedMedia, folder, withoutPictures, ...flags }) {
    const publicKeys = yield* publicKeysOf(flags)
    const { manifest, written } = yield* SiteBackup.backup(folder, {
      acceptChangedMedia,
      publicKeys,
      withPictures: !withoutPictures
    })
    for (const { bytes: size, cell, pictures, rows } of written) {
      yield* Console.log(`${cell.name}: ${count(rows)} rows, ${count(pictures)} files of pictures, ${bytes(size)}`)
    }
    yield* printIfEncrypted(publicKeys)
    yield* printKeys(written.flatMap(({ keys }) => keys))
    const lacking = written.find(({ missing }) => missing > 0)
    if (lacking === undefined) return yield* Console.log(`wrote and checked ${resolve(folder)}`)
    return yield* MediaScan.damageError(lacking, `the cell ${lacking.cell.name} in ${resolve(manifest)}`)
  }, withLogs)
).pipe(Command.withDescription("Write the databases and pictures of all cells into a folder, also while they run"))

const rejoinFlags = {
  without: Flag.String("without").pipe(
    Flag.atLeast(0),
    Flag.withDescription("a datacenter of another site that is lost too, and cannot be asked; may be repeated")
  ),
  acceptOldBackup: toggle("accept-old-backup", "go on although deletions older than TOMBSTONE_DAYS may be undone")
}

const printResult = Effect.fnUntraced(function*(result: SiteRejoin.Result, without: ReadonlyArray<string>) {
  if (result === undefined) return yield* Console.log("You can start Rookery now")
  for (const { name, summary } of result.cells) {
    for (const line of RejoinReport.ofChanges(summary)) yield* Console.log(`${name}: ${line}`)
  }
  for (const step of result.steps) yield* Console.log(step)
  if (result.differences.length > 0) {
    return yield* new AdminError({
      message:
        `the cells still differ: ${result.differences.join("; ")}. You can start them, and their repair goes on: ` +
        'watch "rookery datacenters status"'
    })
  }
  for (const line of RejoinReport.ofUnasked(without, "site rejoin")) yield* Console.log(line)
  yield* Console.log(`all cells agree: start them ${result.steps.length === 0 ? "now" : "after these steps"}`)
})

const restore = Command.make(
  "restore",
  {
    folder: pathArgument("folder", "the folder of the backup, or the BACKUP_TO of the cells"),
    identity,
    servers: Flag.String("server").pipe(
      Flag.atLeast(0),
      Flag.withDescription("use only the scheduled backups of the server with this id; may be repeated")
    ),
    withoutBackup: Flag.String("without-backup").pipe(
      Flag.atLeast(0),
      Flag.withDescription("a cell that has no scheduled backup, and keeps what it has; may be repeated")
    ),
    replace: toggle("replace", "replace databases that are not empty. If they have accounts, add --exact"),
    exact,
    check: toggle("check", "only check the backup; change nothing"),
    withoutKey,
    otherSite: toggle("other-site", "restore although the links of this site have other passwords than the backup's"),
    acceptLostMedia,
    allowNoSafetyCopy,
    ...rejoinFlags
  },
  Effect.fnUntraced(
    function*({ check, folder, ...options }) {
      const scheduled = Manifest.isIn(folder) ? undefined : yield* Find.newestAt(folder)
      const checked: SiteRestore.Checked = scheduled === undefined
        ? yield* SiteRestore.check(folder, options.identity)
        : yield* NewestOfCells.check(scheduled, options)
      const { createdAt, parts } = checked
      yield* Console.log(
        `${folder} is ${options.acceptLostMedia ? "usable" : "complete"}: a backup of ${createdAt} with the cells ${
          parts.map(({ cell }) => cell).join(", ")
        }, ${parts[0]!.header.hasPictures ? "with" : "without"} pictures`
      )
      for (const { cell, path } of scheduled === undefined ? [] : parts) yield* Console.log(`${cell}: ${path}`)
      yield* printKeys(parts.flatMap(({ header }) => header.keys ?? []))
      if (check) return
      const { servers, ...flags } = options
      const command = `${(yield* ServerText.command).rookery} site restore`
      const request = { command, address: folder, flags: { ...flags, server: servers } }
      yield* printResult(yield* SiteRestore.restore(checked, { ...options, request }), options.without)
    },
    withLostMedia,
    SafetyCopy.withFlag,
    withLogs
  )
).pipe(Command.withDescription("Restore all cells and bring them to one state, while they are stopped. Safe to repeat"))

const rejoin = Command.make(
  "rejoin",
  rejoinFlags,
  (options) => withLogs(Effect.flatMap(SiteRestore.rejoin(options), (result) => printResult(result, options.without)))
).pipe(Command.withDescription("Bring stopped cells to one state, after they were restored one by one"))

export const command = Command.make("site").pipe(
  Command.withDescription("Back up and restore all cells of a site together"),
  Command.withSubcommands([backup, restore, rejoin])
)
