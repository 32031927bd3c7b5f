/** Finds the transactions and replication slots that hold back streams, vacuum or the removal of WAL. It ends none. */
import type { SqlClient } from "effect/sql"
import * as Partitions from "../db/Partitions.ts"
import type { Sql } from "../db/Statement.ts"

const listedMax = 5

const ago = (sql: SqlClient.SqlClient, millis: number) => sql`now() - ${millis}::float8 * interval '1 millisecond'`
const ageOf = (sql: SqlClient.SqlClient, time: string) =>
  sql.literal(`date_part('epoch', now() - ${time}) * 1000 AS "ageMillis"`)

interface Holdback {
  readonly name: string
  readonly ageMillis: number
}

interface Transaction extends Holdback {
  readonly pid: string
  readonly hasWritten: boolean
}

const sessionColumns = "pid::text, concat_ws(', ', nullif(application_name, ''), usename, host(client_addr)) AS name"
const isOtherClient =
  "datname = current_database() AND pid <> pg_backend_pid() AND usename IS NOT NULL AND leader_pid IS NULL"

/**
 * Without `pg_read_all_stats`, Postgres hides when the transaction of another role began. But a writer is at least as old
 * as a row with a later transaction id. This probes one row at the age of `millis`, and at 11 doublings of it.
 */
const beganBefore = (sql: SqlClient.SqlClient, table: "notifications" | "post_changes", millis: number) => sql`(
  SELECT min(created_at) FROM generate_series(0, 11) doublings, LATERAL (
    SELECT created_at, arrived FROM ${sql(table)}
    WHERE created_at < now() - ${millis}::float8 * 2 ^ doublings * interval '1 millisecond'
    ORDER BY created_at DESC LIMIT 1
  ) probe WHERE backend_xid IS NOT NULL AND age(arrived::xid) < age(backend_xid))`

export const transactions = (
  sql: SqlClient.SqlClient,
  writerMillis: number,
  readerMillis: number
): Sql<ReadonlyArray<Transaction>> => sql<Transaction>`
  SELECT ${sql.literal(sessionColumns)}, backend_xid IS NOT NULL AS "hasWritten", ${ageOf(sql, "began")}
  FROM pg_stat_activity, coalesce(xact_start, least(
    ${beganBefore(sql, "notifications", writerMillis)}, ${beganBefore(sql, "post_changes", writerMillis)})) began
  WHERE ${sql.literal(isOtherClient)}
    AND began < CASE WHEN backend_xid IS NULL THEN ${ago(sql, readerMillis)} ELSE ${ago(sql, writerMillis)} END
  ORDER BY began LIMIT ${listedMax}`

type Session = Pick<Transaction, "name" | "pid">

/** The sessions that block an overdue partition, and whose state and age Postgres hides from this role. */
export const hiddenPartitionBlockers = (sql: SqlClient.SqlClient): Sql<ReadonlyArray<Session>> =>
  sql.unsafe<Session>(`
    SELECT ${sessionColumns} FROM pg_stat_activity
    WHERE ${Partitions.isOverdue} AND ${isOtherClient} AND state IS NULL
      AND pid IN (SELECT pid FROM pg_locks WHERE granted AND ${Partitions.isBlockingLock})
    ORDER BY pid LIMIT ${listedMax}`)

export const preparedTransactions = (
  sql: SqlClient.SqlClient,
  millis: number
): Sql<ReadonlyArray<Holdback>> => sql<Holdback>`
  SELECT gid AS name, ${ageOf(sql, "prepared")} FROM pg_prepared_xacts
  WHERE database = current_database() AND prepared < ${ago(sql, millis)} ORDER BY prepared LIMIT ${listedMax}`

interface Slot extends Holdback {
  readonly walBytes: number
  readonly isActive: boolean
}

/** The unused or lagging slots of all databases, since these share the WAL. A restart of Postgres resets a slot's age. */
export const slots = (sql: SqlClient.SqlClient, millis: number, bytes: number): Sql<ReadonlyArray<Slot>> => sql<Slot>`
  SELECT slot_name::text AS name, ${ageOf(sql, "coalesce(inactive_since, now())")}, kept::float8 AS "walBytes",
    active AS "isActive"
  FROM pg_replication_slots, pg_wal_lsn_diff(
    CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END, restart_lsn) kept
  WHERE invalidation_reason IS NULL AND kept IS NOT NULL
    AND (NOT active AND inactive_since < ${ago(sql, millis)} OR kept > ${bytes}::float8)
  ORDER BY kept DESC LIMIT ${listedMax}`
