/** Notes that a backup was written, for the owner's checklist and the check of backups. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Moments from "../db/Moments.ts"
import { isOpen } from "../health/ProblemStore.ts"

/** Does nothing with an earlier schema, as in a backup before an upgrade. */
export const note = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  if ((yield* sql`SELECT 1 WHERE to_regclass('last_backup') IS NOT NULL`).length === 0) return
  yield* sql`INSERT INTO last_backup (written_at) VALUES (now()) ON CONFLICT (single) DO UPDATE SET written_at = now()`
})

/** Times are milliseconds since 1970, by the clock of the database. */
interface Status {
  readonly now: number
  /** When the database was created or restored. */
  readonly usedSince: number
  readonly writtenAt: number | null
  /** Why the last scheduled backup failed. It is forgotten two days after the attempts have ended. */
  readonly failure: string | null
}

export const status = Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.map(
    sql<Status>`
      SELECT ${sql.literal(Moments.nowMillis)}::float8 AS now,
        greatest(
          (SELECT extract(epoch FROM min(created_at)) * 1000 FROM rookery_migrations),
          ${sql.literal(Moments.millisOf("restoredAt"))}
        )::float8 AS "usedSince",
        (SELECT extract(epoch FROM written_at) * 1000 FROM last_backup)::float8 AS "writtenAt",
        (SELECT failure FROM backup_schedule WHERE abs(extract(epoch FROM now() - failed_at)) < 2 * 86400) AS failure`,
    ([row]) => row!
  ))

export const checkName = "backup"

/** SQL: there is a backup, and the check has found nothing wrong since it was written. */
export const isGood = `EXISTS (SELECT FROM last_backup WHERE NOT EXISTS (
  SELECT FROM problems WHERE check_name = '${checkName}' AND ${isOpen} AND written_at NOT BETWEEN seen_at AND now()))`
