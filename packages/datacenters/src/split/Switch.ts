/** What a database does when its topology has a split that it does not know yet. */
import { mustRejoinSetting } from "@rookery/store/backup/Restored"
import * as SplitSettings from "@rookery/store/cluster/SplitSettings"
import { int4s, type Sql } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import type { Datacenters, Split } from "../Datacenters.ts"
import * as Hold from "./Hold.ts"

const knownCount = (sql: SqlClient.SqlClient): Sql<number> =>
  Effect.map(sql`SELECT FROM gossip_datacenters`, (rows) => rows.length)

/** Why the database cannot take in the splits of a topology: a problem, a colon, and what to do. */
export const problemOf = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, { names, own, splits = [] }: Datacenters) {
    const known = splits.length === 0 ? 0 : yield* knownCount(sql)
    for (const { from, to } of splits.filter((split) => split.to >= known)) {
      const split = Hold.holderOf(names[from]!, names[to]!)
      // To repair, the accounts and posts that such a half lacks would look deleted.
      if (own === from || own === to) {
        return `this database is empty, or from before the split of ${split}: check DATABASE_URL, or restore a later backup`
      }
      const allowed = yield* sql`
        SELECT FROM cluster_settings
        WHERE name = ${mustRejoinSetting} OR name = ${SplitSettings.names.holder} AND value = ${split}`
      if (known > 0 && allowed.length === 0) {
        return `the topology has the split of ${split}, in which this datacenter took no part: only "rookery datacenters split" may add it`
      }
    }
    return undefined
  }
)

/** The new cell has all that the old one had sent, so this datacenter copies its cursors and backfills for it. */
const inherit = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, { from, to }: Split) {
  yield* sql`
    UPDATE gossip_datacenters b SET gets_all_counts = a.gets_all_counts FROM gossip_datacenters a
    WHERE a.number = ${from} AND b.number = ${to}`
  yield* sql`
    INSERT INTO replicated_cursors (datacenter, table_name, position, complete_to)
    SELECT ${to}::smallint, table_name, position, complete_to FROM replicated_cursors WHERE datacenter = ${from}
    ON CONFLICT DO NOTHING`
  // The posts of a hashtag or of a group may be in both halves.
  yield* sql`
    INSERT INTO backfills (datacenter, author, tag, followed_at, below, is_repeat)
    SELECT ${to}::smallint, author, tag, followed_at, below, is_repeat FROM backfills b WHERE datacenter = ${from}
      AND (author IS NULL OR home_of(author) = ${to} OR EXISTS (SELECT FROM groups WHERE account = b.author)) ORDER BY id`
  yield* sql`
    DELETE FROM backfills b WHERE datacenter = ${from} AND home_of(author) = ${to}
      AND NOT EXISTS (SELECT FROM groups WHERE account = b.author)`
  // The end of a hold does this. A database that was restored from before the split has no hold.
  if ((yield* SplitSettings.read(sql, SplitSettings.names.holder)) === undefined) yield* Hold.readdress(sql, from, to)
})

/** Wraps `enable`, which saves the topology, within its transaction. */
export const enableWithSplits = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, { splits = [] }: Datacenters, enable: Sql<unknown>) {
    const known = yield* knownCount(sql)
    yield* enable
    if (splits.length === 0) return
    for (const split of splits) if (known > 0 && split.to >= known) yield* inherit(sql, split)
    yield* sql`
      INSERT INTO cluster_settings AS s (name, value)
      VALUES (${SplitSettings.names.machines}, ${int4s([...new Set(splits.flatMap(({ machines }) => machines))])}::text)
      ON CONFLICT (name) DO UPDATE SET value = excluded.value WHERE s.value <> excluded.value`
  }
)
