/** `rookery erasure …` */
import { Console, Effect } from "effect"
import { Argument, Command } from "effect/cli"
import { SqlClient } from "effect/sql"
import { AdminError } from "../../admin/AdminError.ts"
import * as AdminLayer from "../../admin/AdminLayer.ts"
import * as AppIds from "../../admin/AppIds.ts"
import * as ErasureReport from "../../admin/datacenters/ErasureReport.ts"
import { idOf } from "../../admin/Moderation.ts"

/** The name, or an app's id, is all that an operator may still know of a deleted account. */
const resolve = Effect.fnUntraced(function*(text: string) {
  if (AppIds.isReference(text)) return yield* AppIds.accountOrPostOf(text)
  if (!text.startsWith("@")) return yield* idOf(text)
  const [sql, key] = [yield* SqlClient.SqlClient, text.slice(1).toLowerCase()]
  const [found] = yield* sql<{ id: bigint }>`
    SELECT account AS id FROM retired_usernames WHERE key = ${key} UNION ALL SELECT id FROM accounts WHERE username_key = ${key}`
  return found?.id ?? (yield* new AdminError({ message: `no account of this datacenter had the name ${text}` }))
})

const check = Command.make("check", {
  id: Argument.String("id").pipe(
    Argument.withDescription("the id of a post, an account or a group, @name, or an app's ext:USER or ext:USER:POST")
  )
}, ({ id }) =>
  Effect.gen(function*() {
    const findings = yield* ErasureReport.find(yield* resolve(id))
    yield* Console.log(ErasureReport.textOf(findings))
    const problem = ErasureReport.problemOf(findings)
    if (problem !== undefined) return yield* new AdminError({ message: problem })
    yield* Console.log("no content is left; backups may still have it")
  }).pipe(AdminLayer.withMedia, AdminLayer.withDatabase)).pipe(
    Command.withDescription(
      "Ask every datacenter what it still has of a deleted post or account; fails if content is left"
    )
  )

export const command = Command.make("erasure").pipe(
  Command.withDescription("Check that deleted content is gone"),
  Command.withSubcommands([check])
)
