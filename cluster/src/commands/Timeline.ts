/** `rookery timeline …` */
import { load } from "@rookery/config/Load"
import { reloadAllWindows, reloadWindow } from "@rookery/store/timelines/WindowReload"
import { Console, Effect, Option } from "effect"
import { Argument, Command, Flag } from "effect/cli"
import { SqlClient } from "effect/sql"
import * as Accounts from "../admin/Accounts.ts"
import { AdminError } from "../admin/AdminError.ts"
import * as AdminLayer from "../admin/AdminLayer.ts"
import * as database from "../admin/Database.ts"
import * as ExplainTimeline from "../admin/ExplainTimeline.ts"
import { count } from "../admin/Figures.ts"
import { withSteps } from "../admin/ProgressBar.ts"

const explain = Command.make("explain", {
  reader: Argument.String("reader").pipe(
    Argument.withDescription("name of the person who reads the timeline, or ext:ID for an app's user")
  ),
  post: Argument.String("post").pipe(Argument.withDescription("id or address of the post, or ext:AUTHOR:POST"))
}, ({ post, reader }) =>
  Effect.gen(function*() {
    const { isShown, sentence } = yield* ExplainTimeline.explain(
      reader,
      post,
      yield* database.findPublicUrl(yield* load)
    )
    yield* Console.log(
      `${isShown ? "The home timeline has the post" : "The home timeline does not have the post"}: ${sentence}.`
    )
  }).pipe(Effect.scoped, AdminLayer.withStores)).pipe(
    Command.withDescription("Say why a post is in a person's home timeline, or why it is not")
  )

const rebuildOne = Effect.fnUntraced(function*(name: string) {
  const { id, remote, username } = yield* Accounts.find(name)
  if (remote) {
    return yield* new AdminError({
      message: `the account ${username} belongs to another datacenter: rebuild its timeline there`
    })
  }
  yield* reloadWindow(yield* SqlClient.SqlClient, id)
  yield* Console.log(`the home timeline of ${username} loads again from the database within some seconds`)
})

const rebuildAll = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const readers = yield* withSteps((onStep) => reloadAllWindows(sql, (share) => onStep("readers", share)))
  yield* Console.log(
    `all home timelines (${count(readers)}) load again from the database: within some seconds, or when they are read`
  )
})

const rebuild = Command.make(
  "rebuild",
  {
    reader: Argument.String("reader").pipe(
      Argument.withDescription("name of the person, without @"),
      Argument.optional
    ),
    all: Flag.Boolean("all").pipe(Flag.withDefault(false), Flag.withDescription("the timelines of everybody"))
  },
  Effect.fnUntraced(function*({ all, reader }) {
    if (all === Option.isSome(reader)) return yield* new AdminError({ message: "give either a name or --all" })
    yield* AdminLayer.withStores(Option.isSome(reader) ? rebuildOne(reader.value) : rebuildAll)
  })
).pipe(Command.withDescription("Drop home timelines from memory and from snapshots, and load them from the database"))

export const command = Command.make("timeline").pipe(
  Command.withDescription("Explain and rebuild home timelines"),
  Command.withSubcommands([explain, rebuild])
)
