/** Moves an account to another datacenter. */
import { PgClient } from "@effect/sql-pg"
import { load } from "@rookery/config/Load"
import * as Moves from "@rookery/datacenters/moves/Moves"
import type { MoveContext } from "@rookery/datacenters/moves/Step"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { Console, Effect } from "effect"
import { usernameProblem } from "../Accounts.ts"
import { AdminError } from "../AdminError.ts"
import * as AdminInvalidations from "../AdminInvalidations.ts"
import * as Database from "../Database.ts"
import * as OtherDatacenters from "./OtherDatacenters.ts"

/** Returns the line that tells the operator the result. */
export const moveAccount = Effect.fnUntraced(
  function*(name: string, datacenter: string, chosenName: string | undefined) {
    const linked = yield* OtherDatacenters.requireLinks
    const to = yield* OtherDatacenters.numberOf(linked, datacenter)
    const username = name.replace(/^@/, "")
    const formerName = chosenName ?? `${username}_${linked.links.own.replaceAll("-", "_")}`
    const problem = usernameProblem(formerName)
    if (problem !== undefined) {
      return yield* new AdminError({ message: `${problem}. Choose a name for the former account with --former-name` })
    }

    const sql = yield* PgClient.PgClient
    const natsUrl = yield* Database.findNats(yield* load)
    const context: MoveContext = {
      ...linked,
      sql,
      shardOf: (yield* ShardDirectory.make).shardOf,
      announce: (message) =>
        Effect.provideService(AdminInvalidations.announce(message, natsUrl), PgClient.PgClient, sql)
    }
    const former = yield* Effect.mapError(
      Moves.run(context, { username, to, formerName, report: Console.log }),
      OtherDatacenters.explainFailure
    )
    return former === undefined
      ? `${username} belongs to ${datacenter} already`
      : `${username} has moved to ${datacenter}. Earlier posts stay with ${former}, which has the same password`
  },
  Effect.scoped
)
