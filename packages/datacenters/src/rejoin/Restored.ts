/** The state of a database between its restore and the end of its rejoin. */
import * as Snowflake from "@rookery/domain/Snowflake"
import { int2s, int8s } from "@rookery/store/postgres/statement"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { Refused } from "../Refused.ts"

const setting = "must_rejoin"

/** Notes that no server may start on this database. Returns false, and does nothing, if it knows no other datacenter. */
export const mark = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const marked = yield* sql`
    INSERT INTO cluster_settings (name, value) SELECT ${setting}, 'true' WHERE EXISTS (SELECT FROM gossip_datacenters WHERE NOT own)
    ON CONFLICT (name) DO UPDATE SET value = excluded.value RETURNING 1`
  return marked.length > 0
})

export const unmark = Effect.flatMap(SqlClient.SqlClient, (sql) => sql`DELETE FROM cluster_settings WHERE name = ${setting}`)

/** Fails if the database is marked. A server on it would show deleted posts, and the others would ignore its changes. */
export const requireRejoined = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  if ((yield* sql`SELECT FROM cluster_settings WHERE name = ${setting}`).length === 0) return
  return yield* new Refused({ message: 'this database comes from a backup, and other datacenters may know later changes: run "rookery datacenters rejoin" first' })
})

/** Returns the age of the backup in milliseconds, by its newest post or account. 0 if it has none. */
export const ageMillis = (sql: SqlClient.SqlClient) =>
  Effect.map(
    sql<{ id: bigint | null }>`SELECT greatest((SELECT max(id) FROM posts), (SELECT max(id) FROM accounts)) AS id`,
    ([row]) => row!.id === null ? 0 : Date.now() - Snowflake.millisOf(row!.id)
  )

/**
 * Makes sure that nothing gets a number which the lost database has used. `newestIds` has the newest known id of each machine.
 * Sequences continue at the microseconds since 2025: none gives out a million numbers a second, so this works after a second loss too.
 */
export const skipUsedNumbers = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, newestIds: ReadonlyArray<bigint>) {
  const times = newestIds.map(Snowflake.millisOf)
  const next = BigInt(Math.max(Date.now(), ...times) - Snowflake.epochMillis) * 1_000n
  // NATS drops a batch with a number that it has just seen. Clients ask for notifications above the last id that they have.
  yield* sql`
    SELECT setval(s, greatest(nextval(s), ${next}))
    FROM unnest(ARRAY['gossip_versions', pg_get_serial_sequence('gossip_batches', 'id'), pg_get_serial_sequence('notifications', 'id')]) s`
  yield* sql`
    INSERT INTO machine_leases AS l (machine, high_water) SELECT * FROM unnest(${int2s(newestIds.map(Snowflake.machineOf))}, ${int8s(times.map(BigInt))})
    ON CONFLICT (machine) DO UPDATE SET high_water = greatest(l.high_water, excluded.high_water)`
})

/** Holds back scheduled posts that were due before the loss. They were published already, and may have been deleted. */
export const holdScheduledPosts = (sql: SqlClient.SqlClient, newestIds: ReadonlyArray<bigint>) =>
  sql`UPDATE scheduled_posts SET attempt_at = NULL, begun = false WHERE scheduled_at <= ${new Date(Math.max(0, ...newestIds.map(Snowflake.millisOf)))}`
