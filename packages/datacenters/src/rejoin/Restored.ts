/** The state of a database between its restore and the end of its rejoin. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { holdPostsDueBy, mustRejoin, mustRejoinSetting } from "@rookery/store/backup/Restored"
import { int2s, int8s } from "@rookery/store/db/Statement"
import { Clock, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { Refused } from "../Refused.ts"

/** Lets servers start again. */
export const unmark = Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => sql`DELETE FROM cluster_settings WHERE name = ${mustRejoinSetting}`
)

const unaskedSetting = "rejoinedWithout"

/** Numbers of the datacenters whose copies this database has not seen since its restore, since they were lost too. */
export const unasked = (sql: SqlClient.SqlClient) =>
  Effect.map(
    sql<{ value: string }>`SELECT value FROM cluster_settings WHERE name = ${unaskedSetting}`,
    ([row]): ReadonlyArray<number> => row === undefined ? [] : JSON.parse(row.value)
  )

/** The names of the `unasked` datacenters. */
export const unaskedNames = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const rows = yield* sql<{ name: string }>`
    SELECT name FROM gossip_datacenters WHERE number = ANY(${int2s(yield* unasked(sql))}) ORDER BY number`
  return rows.map(({ name }) => name)
})

/** Ends a rejoin that has left these datacenters out. */
export const finish = Effect.fnUntraced(function*(leftOut: ReadonlyArray<number>) {
  const sql = yield* SqlClient.SqlClient
  yield* sql`
    INSERT INTO cluster_settings (name, value) VALUES (${unaskedSetting}, ${JSON.stringify(leftOut)})
    ON CONFLICT (name) DO UPDATE SET value = excluded.value`
  yield* unmark
})

/**
 * Fails if the database has not rejoined. A server on it would show deleted posts, and the others would ignore its
 * changes.
 */
export const requireRejoined = Effect.gen(function*() {
  if (!(yield* mustRejoin)) return
  return yield* new Refused({
    message: "this database comes from a backup, and other datacenters may know later changes: " +
      'run "rookery datacenters rejoin" first, or "rookery site rejoin" if all cells of the site were restored'
  })
})

/** Returns the age of the backup in milliseconds, by its newest post or account. 0 if it has none. */
export const ageMillis = (sql: SqlClient.SqlClient) =>
  Effect.zipWith(
    sql<{ id: bigint | null }>`SELECT greatest((SELECT max(id) FROM posts), (SELECT max(id) FROM accounts)) AS id`,
    Clock.currentTimeMillis,
    ([row], now) => row!.id === null ? 0 : now - Snowflake.millisOf(row!.id)
  )

/** Lets each machine continue above its newest known id, also if the clock of the new database is behind. */
export const skipUsedIds = (sql: SqlClient.SqlClient, newestIds: ReadonlyArray<bigint>) => sql`
    INSERT INTO machine_leases AS l (machine, high_water)
    SELECT * FROM unnest(${int2s(newestIds.map(Snowflake.machineOf))}, ${
      int8s(newestIds.map((id) => BigInt(Snowflake.millisOf(id))))
    })
    ON CONFLICT (machine) DO UPDATE SET high_water = greatest(l.high_water, excluded.high_water)`

/** Holds back the posts that were due before the loss. */
export const holdScheduledPosts = (sql: SqlClient.SqlClient, newestIds: ReadonlyArray<bigint>) =>
  holdPostsDueBy(sql, sql`${new Date(Math.max(0, ...newestIds.map(Snowflake.millisOf)))}`)
