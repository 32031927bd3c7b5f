/** Finds the transactions and replication slots that hold back streams, vacuum or the removal of WAL. It ends none. */
import type { SqlClient } from "effect/sql"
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

/**
 * Postgres hides when the transaction of another role began. But a transaction that has written is at least as old as a
 * notification with a later transaction id.
 */
export const transactions = (
  sql: SqlClient.SqlClient,
  writerMillis: number,
  readerMillis: number
): Sql<ReadonlyArray<Transaction>> => sql<Transaction>`
  SELECT pid::text, concat_ws(', ', nullif(application_name, ''), usename, host(client_addr)) AS name,
    backend_xid IS NOT NULL AS "hasWritten", ${ageOf(sql, "began")}
  FROM pg_stat_activity, coalesce(xact_start, (
    SELECT created_at FROM (
      SELECT created_at, arrived FROM notifications WHERE created_at < ${ago(sql, writerMillis)}
      ORDER BY created_at DESC LIMIT 1
    ) n WHERE backend_xid IS NOT NULL AND age(arrived::xid) < age(backend_xid))) began
  WHERE datname = current_database() AND pid <> pg_backend_pid() AND usename IS NOT NULL AND leader_pid IS NULL
    AND began < CASE WHEN backend_xid IS NULL THEN ${ago(sql, readerMillis)} ELSE ${ago(sql, writerMillis)} END
  ORDER BY began LIMIT ${listedMax}`

export const preparedTransactions = (
  sql: SqlClient.SqlClient,
  millis: number
): Sql<ReadonlyArray<Holdback>> => sql<Holdback>`
  SELECT gid AS name, ${ageOf(sql, "prepared")} FROM pg_prepared_xacts
  WHERE database = current_database() AND prepared < ${ago(sql, millis)} ORDER BY prepared LIMIT ${listedMax}`

interface Slot extends Holdback {
  readonly walBytes: number
}

/** The unused slots of all databases, since these share the WAL. A restart of Postgres resets a slot's age. */
export const slots = (sql: SqlClient.SqlClient, millis: number, bytes: number): Sql<ReadonlyArray<Slot>> => sql<Slot>`
  SELECT slot_name::text AS name, ${ageOf(sql, "coalesce(inactive_since, now())")}, kept::float8 AS "walBytes"
  FROM pg_replication_slots, pg_wal_lsn_diff(
    CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END, restart_lsn) kept
  WHERE NOT active AND invalidation_reason IS NULL AND kept IS NOT NULL
    AND (inactive_since < ${ago(sql, millis)} OR kept > ${bytes}::float8)
  ORDER BY kept DESC LIMIT ${listedMax}`
