/** Notes that a backup was written, for the owner's checklist and the check of backups. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Moments from "../db/Moments.ts"
import { isOpen } from "../health/ProblemStore.ts"

/** For a backup by hand. Does nothing with an earlier schema, as in a backup before an upgrade. */
export const note = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const found = yield* sql`SELECT FROM pg_attribute WHERE attrelid = to_regclass('last_backup') AND attname = 'name'`
  if (found.length > 0) yield* noteStored(null)
})

/** For a backup in BACKUP_TO, where the server can look whether the file is still there. */
export const noteStored = (name: string | null) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql`
    INSERT INTO last_backup (written_at, name) VALUES (now(), ${name})
    ON CONFLICT (single) DO UPDATE SET written_at = now(), name = excluded.name`)

/** Undefined if the last backup was written by hand, to a file that its owner is meant to move. */
export const name = Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.map(sql<{ name: string | null }>`SELECT name FROM last_backup`, ([row]) => row?.name ?? undefined)
)

/** Puts an earlier backup in the place of a backup whose file is gone, unless a newer backup was noted meanwhile. */
export const replace = (gone: string, earlier: { readonly name: string; readonly at: number } | undefined) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) =>
    earlier === undefined
      ? sql`DELETE FROM last_backup WHERE name = ${gone}`
      : sql`UPDATE last_backup SET written_at = ${new Date(earlier.at)}, name = ${earlier.name} WHERE name = ${gone}`)

/** A backup in the data folder is lost with the machine, so it is noted apart, and does not tick the checklist. */
export const noteLocal = (millis: number | undefined) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => {
    const at = millis === undefined ? null : new Date(millis)
    return sql`UPDATE backup_schedule SET local_at = ${at} WHERE local_at IS DISTINCT FROM ${at}`
  })

/** Times are milliseconds since 1970, by the clock of the database. */
interface Status {
  readonly now: number
  /** When the database was created or restored. */
  readonly usedSince: number
  readonly writtenAt: number | null
  /** When the newest complete backup in the data folder began. */
  readonly localAt: number | null
  /** Why the last scheduled backup failed. It is forgotten two days after the attempts have ended. */
  readonly failure: string | null
  /** Whether the server, or the one that it was restored from, has made scheduled backups. */
  readonly wasScheduled: boolean
}

/** The doctor also reads a database that is not migrated yet, and lacks `local_at`. */
export const status = Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.map(
    sql<Status>`
      SELECT ${sql.literal(Moments.nowMillis)}::float8 AS now,
        greatest(
          (SELECT extract(epoch FROM min(created_at)) * 1000 FROM rookery_migrations),
          ${sql.literal(Moments.millisOf("restoredAt"))}
        )::float8 AS "usedSince",
        (SELECT extract(epoch FROM written_at) * 1000 FROM last_backup)::float8 AS "writtenAt",
        (SELECT extract(epoch FROM (to_jsonb(s) ->> 'local_at')::timestamptz) * 1000 FROM backup_schedule s)::float8
          AS "localAt",
        (SELECT failure FROM backup_schedule WHERE abs(extract(epoch FROM now() - failed_at)) < 2 * 86400) AS failure,
        EXISTS (SELECT FROM scheduled_backups) AS "wasScheduled"`,
    ([row]) => row!
  ))

export const checkName = "backup"

/** SQL: there is a backup, and the check has found nothing wrong since it was written. */
export const isGood = `EXISTS (SELECT FROM last_backup WHERE NOT EXISTS (
  SELECT FROM problems WHERE check_name = '${checkName}' AND ${isOpen} AND written_at NOT BETWEEN seen_at AND now()))`

/** SQL: the time of the last complete backup, wherever it is stored. */
export const newestAt = "greatest((SELECT written_at FROM last_backup), (SELECT local_at FROM backup_schedule))"
