/** Reads what Postgres has written and committed. It asks through another database, so its own queries do not count. */
import { Effect } from "effect"
import { query } from "./Query.ts"

/** `url` is a database with the extension `pg_walinspect`, on the server of the database `name`. */
export const of = (url: string, name: string) => ({
  logPosition: Effect.map(
    query<{ at: string }>(url, "SELECT pg_current_wal_flush_lsn()::text AS at"),
    (rows) => rows[0]!.at
  ),

  /** Bytes of WAL since a position. Leaves out images of pages, whose number depends on the time of checkpoints. */
  logBytesSince: (position: string) =>
    Effect.map(
      query<{ bytes: number }>(
        url,
        `SELECT sum(record_size)::float8 AS bytes FROM pg_get_wal_stats('${position}', pg_current_wal_flush_lsn())`
      ),
      (rows) => rows[0]!.bytes
    ),

  /** Transactions that have written since a position. */
  commitsSince: (position: string) =>
    Effect.map(
      query<{ count: number }>(
        url,
        `SELECT coalesce(sum(count), 0)::float8 AS count FROM pg_get_wal_stats('${position}', pg_current_wal_flush_lsn(), true)
          WHERE "resource_manager/record_type" = 'Transaction/COMMIT'`
      ),
      (rows) => rows[0]!.count
    ),

  /** A connection reports its transactions up to 10 s late. */
  transactions: Effect.map(
    query<{ count: number }>(
      url,
      `SELECT (xact_commit + xact_rollback)::float8 AS count FROM pg_stat_database WHERE datname = '${name}'`
    ),
    (rows) => rows[0]!.count
  )
})
