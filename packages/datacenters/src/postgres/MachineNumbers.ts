/** Compares a topology with the machine numbers that a database has used. */
import { textLocations } from "@rookery/store/archive/Reader"
import { inline, int2s } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { Datacenters } from "../Datacenters.ts"
import * as Switch from "../split/Switch.ts"

/** The last arguments of `gossip_enable`, and all of `topology_problem`. */
export const argumentsOf = (sql: SqlClient.SqlClient, { former = [], machineOwners, own }: Datacenters) => {
  const rows = former.map(({ datacenter, first, last, until }) => ({ datacenter, first, last, until }))
  return sql`${own}::smallint, ${int2s([...machineOwners])}, ${JSON.stringify(rows)}::text::jsonb`
}

/** Why `gossip_enable` would refuse the topology: a problem, a colon, and what to do. Undefined if it would not. */
export const problemOf = Effect.fnUntraced(function*(datacenters: Datacenters) {
  const sql = yield* SqlClient.SqlClient
  const [row] = yield* sql<{ problem: string | null }>`SELECT topology_problem(${
    argumentsOf(sql, datacenters)
  }) AS problem`
  return (yield* Switch.problemOf(sql, datacenters)) ?? row!.problem ?? undefined
})

/** Accounts and posts of this database whose ids belong to another datacenter, or to none. */
export interface Strays {
  readonly accounts: number
  readonly posts: number
  /** Their lowest and highest machine number. */
  readonly first: number
  readonly last: number
  /** The highest of their ids. */
  readonly newest: bigint
}

/** Undefined if there are none. Reads posts only if a used number was given away, and only up to its last use. */
export const strays = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const [found] = yield* sql<Strays>`
    WITH stray AS (
      SELECT id, true AS is_account FROM accounts WHERE NOT remote AND is_remote(id)
      UNION ALL
      SELECT id, false FROM posts WHERE content <> ${
        inline(textLocations.remote)
      } AND deleted_at IS NULL AND is_remote(id) AND id < (
        SELECT id_at(max(used_until) + 1, 0) FROM used_machines() WHERE is_remote(id_at(used_until, machine)))
    )
    SELECT count(*) FILTER (WHERE is_account)::int AS accounts, count(*) FILTER (WHERE NOT is_account)::int AS posts,
      min((id >> 12) & 1023)::int AS first, max((id >> 12) & 1023)::int AS last, max(id) AS newest
    FROM stray HAVING count(*) > 0`
  return found
})
