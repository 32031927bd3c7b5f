/**
 * Makes a database safe to use after it went back in time. Clients, snapshots and other datacenters still know the time
 * that was lost.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { numberOf } from "@rookery/domain/notifications/Notification"
import { Effect } from "effect"
import { SqlClient, type Statement } from "effect/sql"
import * as SplitSettings from "../cluster/SplitSettings.ts"
import * as Moments from "../db/Moments.ts"
import type { Sql } from "../db/Statement.ts"
import * as FailedPosts from "../posts/FailedPosts.ts"

/**
 * Microseconds since the start of our ids. No sequence or version rises that fast, so this is above all numbers of the
 * lost time, also after several restores. It stays below 2^53 for 285 years.
 */
const aboveAllNumbers = `(${Moments.nowMillis} - ${Snowflake.epochMillis}) * 1000`

/**
 * This row of `cluster_settings` exists from a restore until the end of `rookery datacenters rejoin`. A single
 * datacenter never has it.
 */
export const mustRejoinSetting = "mustRejoin"

/** Whether the database must fetch the lost time from other datacenters before servers may start. */
export const mustRejoin = Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.map(sql`SELECT FROM cluster_settings WHERE name = ${mustRejoinSetting}`, (rows) => rows.length > 0)
)

/** Notes which backup of a site this cell comes from. The note keeps servers off, and ends with the rejoin. */
export const noteSiteBackup = (id: string) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql`
    INSERT INTO cluster_settings (name, value) VALUES (${mustRejoinSetting}, ${id})
    ON CONFLICT (name) DO UPDATE SET value = excluded.value`)

/** Reads that note. The database may be empty. */
export const siteBackup = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  if ((yield* sql`SELECT WHERE to_regclass('cluster_settings') IS NOT NULL`).length === 0) return undefined
  const [row] = yield* sql<{ value: string }>`
    SELECT value FROM cluster_settings WHERE name = ${mustRejoinSetting} AND value <> 'true'`
  return row?.value
})

/**
 * Posts that were due in the lost time may have been published or deleted since, so their authors must decide again. That
 * includes held posts, which leave the moderators' queue.
 */
export const holdPostsDueBy = (sql: SqlClient.SqlClient, time: Statement.Fragment): Sql<void> =>
  Effect.andThen(
    sql`
      WITH released AS (
        UPDATE scheduled_posts SET review = NULL, attempt_at = scheduled_at
        WHERE review = 'pending' AND scheduled_at <= ${time} RETURNING id, account
      )
      DELETE FROM notifications n USING released r
      WHERE n.account = r.account AND n.kind = ${numberOf("review.pending")}::smallint AND n.object = -r.id`,
    FailedPosts.fail(sql, sql`scheduled_at <= ${time}`, "restored")
  )

export const holdOverduePosts = Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => holdPostsDueBy(sql, sql`clock_timestamp()`)
)

/** Run it while no server uses the database. Safe to repeat. */
export const markRestored = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  // Sequences of 32 bits stay dense. Their numbers, such as the local numbers of accounts, only reach snapshots.
  yield* sql`
    SELECT setval(quote_ident(sequencename), greatest(last_value, ${sql.literal(aboveAllNumbers)})) FROM pg_sequences
    WHERE schemaname = current_schema() AND data_type = 'bigint'::regtype`
  // Runners ignore the snapshot of a window with another follow version.
  yield* sql`UPDATE readers SET follow_version = greatest(follow_version + 1, (SELECT ${sql.literal(aboveAllNumbers)}))`
  yield* sql`
    INSERT INTO cluster_settings (name, value) SELECT ${mustRejoinSetting}, 'true' FROM gossip_datacenters WHERE NOT own ON CONFLICT DO NOTHING`
  // A hold from the time of the backup would never end. A split that is still under way holds again before it decides.
  yield* sql`DELETE FROM cluster_settings WHERE name IN (${SplitSettings.names.hold}, ${SplitSettings.names.holder})`
  yield* Moments.record(sql, "restoredAt")
  yield* Moments.record(sql, "timelinesRebuiltAt")
})
