/** `rookery bring-back FILE` */
import { load } from "@rookery/config/Load"
import * as IsoTime from "@rookery/domain/text/IsoTime"
import * as TypedDays from "@rookery/domain/text/TypedDays"
import { Effect, Option } from "effect"
import { Command, Flag } from "effect/cli"
import { AdminError } from "../../admin/AdminError.ts"
import * as AdminLayer from "../../admin/AdminLayer.ts"
import { pathArgument, pathFlag } from "../../admin/PathArgument.ts"
import * as BringBack from "../../backup/bringBack/BringBack.ts"
import type { Names } from "../../backup/bringBack/Names.ts"
import * as Restore from "../../backup/Restore.ts"
import { acceptLostMedia, findAndCheck, identity, toggle, withLostMedia } from "./Backup.ts"

const names = (name: string, description: string) =>
  Flag.String(name).pipe(Flag.withDescription(`${description}; may be repeated`), Flag.atLeast(0))

const flags = {
  file: pathArgument("file", "as for restore"),
  accounts: names("account", "the username of a deleted account"),
  groups: names("group", "the name of a deleted group"),
  postsOf: names("posts-of", "an account whose posts return, if they were deleted after --deleted-after"),
  apps: names("app", "with --deleted-after: also the posts of this app's users"),
  deletedAfter: Flag.String("deleted-after").pipe(
    Flag.optional,
    Flag.withDescription(
      "a time such as 2027-01-08T02:00Z. Alone, it takes all that the staff, a command or an app has deleted since"
    )
  ),
  yes: toggle("yes", "do not ask"),
  identity,
  acceptLostMedia,
  folder: pathFlag("in").pipe(
    Flag.optional,
    Flag.withDescription("a folder with space for a temporary copy of the backup. Default: DATA_DIR")
  )
}

const problemOf = ({ accounts, after, apps, groups, postsOf }: Names): string | undefined => {
  const isNamed = accounts.length + groups.length > 0
  if (after === undefined && postsOf.length + apps.length > 0) return "--posts-of and --app need --deleted-after TIME"
  if (after === undefined && !isNamed) return "say what to bring back: --account, --group or --deleted-after"
  return after !== undefined && isNamed && postsOf.length + apps.length === 0
    ? "--deleted-after does not limit --account or --group: run the command once for each"
    : undefined
}

const timeOf = (text: string): Effect.Effect<Date, AdminError> => {
  const millis = IsoTime.instantOrDayOf(TypedDays.toIso(text))
  return millis === undefined
    ? Effect.fail(new AdminError({ message: `--deleted-after needs a time such as 2027-01-08T02:00Z, not "${text}"` }))
    : Effect.succeed(new Date(millis))
}

export const command = Command.make(
  "bring-back",
  flags,
  Effect.fnUntraced(function*({ accounts, apps, deletedAfter, file, folder, groups, identity, postsOf, yes }) {
    const after = Option.isSome(deletedAfter) ? yield* timeOf(deletedAfter.value) : undefined
    const names = { accounts, after, apps, groups, postsOf }
    const message = problemOf(names)
    if (message !== undefined) return yield* new AdminError({ message })
    const { dataDir } = yield* load
    yield* Effect.gen(function*() {
      yield* BringBack.requireStoppedSingleServer
      const { checked } = yield* findAndCheck(file, identity)
      yield* Restore.requireKeys(checked, false)
      yield* BringBack.run(checked, { names, folder: Option.getOrElse(folder, () => dataDir), asks: !yes })
    }).pipe(AdminLayer.withMedia, AdminLayer.withDatabase)
  }, withLostMedia)
).pipe(Command.withDescription("Copy deleted accounts, groups or posts from a backup, while Rookery is stopped"))
