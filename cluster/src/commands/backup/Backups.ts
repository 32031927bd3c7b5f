/** `rookery backups …` */
import { load, loadOne } from "@rookery/config/Load"
import * as ScheduledBackups from "@rookery/store/backup/ScheduledBackups"
import { requireSchema } from "@rookery/store/db/Migrate"
import { Console, Effect } from "effect"
import { Command } from "effect/cli"
import { resolve } from "node:path"
import { AdminError } from "../../admin/AdminError.ts"
import * as AdminLayer from "../../admin/AdminLayer.ts"
import { bytes, count } from "../../admin/Figures.ts"
import { pathArgument } from "../../admin/PathArgument.ts"
import { type OnStep, withSteps } from "../../admin/ProgressBar.ts"
import { withReplicas } from "../../admin/ReadReplicas.ts"
import * as Age from "../../backup/Age.ts"
import * as BackupProblem from "../../backup/scheduled/BackupProblem.ts"
import * as Destinations from "../../backup/scheduled/Destinations.ts"
import * as Due from "../../backup/scheduled/Due.ts"
import * as Find from "../../backup/scheduled/Find.ts"
import * as Lineage from "../../backup/scheduled/Lineage.ts"
import * as Names from "../../backup/scheduled/Names.ts"
import * as Run from "../../backup/scheduled/Run.ts"
import * as Safeguards from "../../backup/scheduled/Safeguards.ts"
import { acceptChangedMedia, toggle } from "./Backup.ts"
import * as Rehearse from "./Rehearse.ts"

const now = Command.make(
  "now",
  {
    ifDue: toggle("if-due", "only if the schedule asks for one"),
    unencrypted: toggle("unencrypted", "go on without BACKUP_PUBLIC_KEY, although the last backup is encrypted"),
    acceptChangedMedia
  },
  Effect.fnUntraced(function*({ acceptChangedMedia, ifDue, unencrypted }) {
    const configuration = yield* load
    const destination = yield* Destinations.ofSettings(configuration)
    const written = yield* Effect.gen(function*() {
      yield* requireSchema
      yield* Safeguards.requireNoCopy
      yield* ScheduledBackups.takeLock
      if (ifDue && !(yield* Due.isDueOrMissing(destination, configuration))) return undefined
      yield* Safeguards.requirePersistent(destination)
      if (!unencrypted) yield* Safeguards.requireIntendedKey(configuration)
      const areEarlierGone = yield* Safeguards.areEarlierGone(destination, configuration)
      const isExtra = !ifDue || (yield* Due.isExtra(configuration))
      const run = (onStep: OnStep) => Run.run(destination, configuration, { acceptChangedMedia, isExtra, onStep })
      // The server logs this output, where progress bars would bury an error.
      const stored = yield* ifDue ? run(() => {}) : withSteps(run)
      const problem = BackupProblem.of(stored, destination, areEarlierGone)
      // Storing has cleared the last failure, and tonight's backup may no longer be due.
      if (problem !== undefined) yield* ScheduledBackups.noteFailure(problem.message)
      return { ...stored, problem }
    }).pipe(Effect.scoped, withReplicas, AdminLayer.withMedia, AdminLayer.withAnySchema({ mustExist: true }))
    if (written === undefined) return yield* Console.log("no backup is due")
    const { address, hasMedia, problem, pictures, pool, rows, size } = written
    yield* Console.log(
      `wrote and checked ${address}: ${count(rows)} rows, ${count(pictures)} files of pictures, ${bytes(size)}`
    )
    if (!hasMedia) yield* Console.log("it has no media, since they cannot be linked. Set BACKUP_TO to include them")
    if (pool !== undefined) {
      yield* Console.log(
        `its media are in the pool: ${count(pool.added)} files added, ${count(pool.verified)} verified`
      )
    }
    if (problem !== undefined) return yield* problem
  })
).pipe(Command.withDescription("Make a backup as the server does at night, after one that is running"))

const list = Command.make(
  "list",
  {},
  Effect.fnUntraced(function*() {
    const destination = yield* Destinations.ofSettings(yield* load)
    const files = yield* destination.list
    const backups = Names.backupsIn(files)
    if (backups.length === 0) return yield* Console.log(`${destination.address} has no backups`)
    for (const [server, all] of Map.groupBy(backups, (one) => one.server)) {
      yield* Console.log(
        `${Find.serverText(server, Lineage.originsIn(files))}, newest first:\n${Find.describe(destination, all)}`
      )
    }
  })
).pipe(Command.withDescription("Show the nightly backups. Needs no database"))

const newKey = Command.make(
  "new-key",
  {
    file: pathArgument("file", "a new file for the private key"),
    another: toggle("another", "make a key although BACKUP_PUBLIC_KEY is set")
  },
  Effect.fnUntraced(function*({ another, file }) {
    if (!another && (yield* loadOne("backupPublicKeys")).length > 0) {
      return yield* new AdminError({
        message: "BACKUP_PUBLIC_KEY is already set, and a new key opens none of the backups so far. To make one all " +
          "the same, add --another, and keep the earlier private key too"
      })
    }
    yield* Console.log(`BACKUP_PUBLIC_KEY=${yield* Age.writeNewKey(file)}`)
    yield* Console.warn(
      `Give the server that setting. Keep ${resolve(file)} elsewhere, in two places, and then delete it here: ` +
        "nobody can open the backups without it."
    )
  })
).pipe(Command.withDescription("Make a pair of keys for encrypted backups, and print the public one"))

export const command = Command.make("backups").pipe(
  Command.withDescription("Make, list, try and encrypt the backups that the server stores every night"),
  Command.withSubcommands([now, list, Rehearse.command, newKey])
)
