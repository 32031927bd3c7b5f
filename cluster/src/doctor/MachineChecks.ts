/** Checks that the ids of this database belong to its datacenter. */
import type { Configuration } from "@rookery/config/Load"
import * as Datacenters from "@rookery/datacenters/Datacenters"
import * as MachineNumbers from "@rookery/datacenters/postgres/MachineNumbers"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { failure, ok, skipped } from "./Check.ts"

const describe = ({ accounts, first, last, newest, posts }: MachineNumbers.Strays) => {
  const former = { first, last, until: new Date(Snowflake.millisOf(newest)).toISOString() }
  return failure(
    `${accounts} accounts and ${posts} posts of this database have machine numbers that it gave away, so they get 404`,
    `give this datacenter "formerMachines": ${JSON.stringify(former)} in the topology of all, and restart them`
  )
}

export const check = Effect.fnUntraced(function*({ datacenter, datacenters, links }: Configuration) {
  const sql = yield* SqlClient.SqlClient
  const [isMigrated] = yield* sql`SELECT WHERE to_regclass('former_machines') IS NOT NULL`
  if (isMigrated === undefined) return skipped("the database is not migrated yet")
  const problem = links && (yield* MachineNumbers.problemOf(Datacenters.make(datacenters, datacenter)))
  if (problem !== undefined) {
    const colon = problem.indexOf(": ")
    return failure(problem.slice(0, colon), problem.slice(colon + 2))
  }
  const strays = yield* MachineNumbers.strays
  return strays === undefined ? ok("all ids of this database belong to it") : describe(strays)
})
