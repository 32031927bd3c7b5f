/**
 * Before a restore replaces a database, reports what will be lost, and saves the rows so that the operator can undo.
 */
import { load } from "@rookery/config/Load"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { reasonOf } from "@rookery/observe/ReasonOf"
import * as Contents from "@rookery/store/backup/Contents"
import * as OwnDeletions from "@rookery/store/backup/OwnDeletions"
import { Clock, Console, Effect } from "effect"
import { SqlError } from "effect/sql"
import { rm } from "node:fs/promises"
import { bytes, counted, duration } from "../../admin/Figures.ts"
import { quote } from "../../programs/CommandLine.ts"
import * as RowsFile from "../../upgrade/RowsFile.ts"
import * as SafetyCopy from "../../upgrade/SafetyCopy.ts"
import * as SavedRows from "../../upgrade/SavedRows.ts"
import * as Restore from "../Restore.ts"
import * as ServerText from "./ServerText.ts"

/** Turns a failure into a warning: a restore must also work with a damaged database. */
const orWarn = <B>(what: string, otherwise: B) => <A, E, R>(effect: Effect.Effect<A, E, R>) =>
  Effect.catch(effect, (error) => Effect.as(Console.warn(`warning: ${what} (${reasonOf(error)})`), otherwise))

/** Prints what will be lost. Returns false for an empty database. */
const announce = Effect.fnUntraced(function*({ header }: Restore.Checked) {
  const summary = yield* Contents.summary
  const backupAt = Date.parse(header.createdAt)
  if (summary?.newestAt === undefined) return false
  const { accounts, posts } = yield* Contents.madeSince(backupAt)
  const loss = summary.newestAt <= backupAt
    ? "It has no newer account or post than the backup"
    : `That is ${duration(summary.newestAt - backupAt)} after the backup: ${counted(posts, "post")} and ${
      counted(accounts, "account")
    } are lost`
  yield* Console.log(`replacing the database: ${yield* ServerText.describe}. ${loss}`)
  return true
}, orWarn("the database that is replaced cannot be read", true))

const saveRows = Effect.gen(function*() {
  const configuration = yield* load
  const { condition, rookery } = yield* ServerText.command
  const file = SavedRows.fileBeforeRestore(configuration, yield* Clock.currentTimeMillis)
  const size = yield* RowsFile.write(file)
  yield* Console.log(
    `its rows (${bytes(size)}) are kept for ${SavedRows.KEPT_DAYS} days. To undo this restore${condition}:\n` +
      `  ${rookery} restore --replace ${quote(file)} --exact`
  )
  return file
}).pipe(
  Effect.catch((error) =>
    Effect.flatMap(load, (configuration) => Effect.as(SafetyCopy.onFailure("restore", error, configuration), undefined))
  )
)

export interface Saved {
  /** The saved rows. Undefined if the operator allows a restore without them. */
  readonly file: string | undefined
  /** The accounts that members had deleted themselves. */
  readonly ownDeletions: ReadonlyArray<AccountId>
}

/** Returns undefined for an empty database. */
export const save = Effect.fnUntraced(function*(checked: Restore.Checked) {
  // Fails if a server is running, before anything is printed or saved.
  yield* Restore.whileStopped(Effect.void)
  if (!(yield* announce(checked))) return undefined
  const ownDeletions = yield* orWarn("the accounts that members have deleted cannot be read", [])(OwnDeletions.read)
  const saved: Saved = { file: yield* saveRows, ownDeletions }
  return saved
})

/** Call it after the restore. */
export const printOwnDeletions = Effect.fnUntraced(function*(saved: Saved | undefined) {
  const usernames = yield* OwnDeletions.presentOf(saved?.ownDeletions ?? [])
  if (usernames.length === 0) return
  const { condition, rookery } = yield* ServerText.command
  yield* Console.log([
    `the restore has brought back accounts that their owners had deleted. To delete them again${condition}:`,
    ...usernames.map((username) => `  ${rookery} accounts delete ${quote(username)} --by-owner`)
  ].join("\n"))
})

/** Runs `restore`, which replaces the database. `file` is from {@link save}. */
export const withUndoFile = <A, E, R>(
  file: string | undefined,
  restore: Effect.Effect<A, E, R>
): Effect.Effect<A, E, R> =>
  // After an error of the database, such as a lost connection, the commit may have happened all the same.
  Effect.tapError(
    restore,
    (error) =>
      file === undefined || SqlError.isSqlError(error) ? Effect.void : Effect.andThen(
        Effect.promise(() => rm(file, { force: true })),
        Console.log("the database is unchanged, so that file was deleted")
      )
  )
