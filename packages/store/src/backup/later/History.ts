/**
 * Decides how the database that a restore replaces relates to the backup. Passwords, roles and keys have no time of
 * their last change. So they may be taken from that database only if it is newer than the backup. An old copy of the
 * server is not, nor is a database that has come from an earlier backup without its later changes.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Moments from "../../db/Moments.ts"

/** In `cluster_settings`: up to which time the last restore has kept changes, in milliseconds since 1970. */
const keptUntilSetting = "keptUntil"

export interface History {
  /** In milliseconds since 1970; 0 if the database was never restored. */
  readonly restoredAt: number
  /** Null unless `rookery restore` of 0.11 or later has made the last restore. */
  readonly keptUntil: number | null
  /** The id of the last own post before the backup's time, deleted or not; 0 without one. */
  readonly lastPost: bigint
}

/** Reads the replaced database before the restore, and the backup after it. */
export const read = Effect.fnUntraced(function*(which: "replaced" | "backup", backupAt: number) {
  const restoredAt = Moments.millisOf(which === "replaced" ? "restoredAt" : "restoredBeforeAt")
  const sql = yield* SqlClient.SqlClient
  const [history] = yield* sql<History>`
    SELECT ${sql.literal(restoredAt)}::float8 AS "restoredAt",
      (SELECT value::float8 FROM cluster_settings WHERE name = ${keptUntilSetting}) AS "keptUntil",
      coalesce((
        SELECT id FROM posts WHERE id < ${Snowflake.floorAt(backupAt)} AND NOT is_remote(id) ORDER BY id DESC LIMIT 1
      ), 0) AS "lastPost"`
  return history!
})

export const isNewer = (replaced: History, backup: History, backupAt: number): boolean => {
  const hasLastPost = replaced.lastPost >= backup.lastPost
  if (replaced.restoredAt === backup.restoredAt) return hasLastPost
  if (replaced.restoredAt < backup.restoredAt) return false
  return replaced.keptUntil === null ? hasLastPost && replaced.restoredAt > backupAt : replaced.keptUntil >= backupAt
}

/** Whether the restored database and the copies share an account. An id has a time and a machine, so it is unique. */
export const isSameServer = Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.map(
    sql`
      SELECT FROM accounts a JOIN (
        SELECT id, username_key FROM newer_accounts UNION ALL SELECT account, key FROM newer_retired_usernames
        UNION ALL SELECT account, username_key FROM newer_former_usernames
      ) n USING (id, username_key) LIMIT 1`,
    (rows) => rows.length > 0
  ))

export const recordKeptUntil = (millis: number) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql`
    INSERT INTO cluster_settings (name, value) VALUES (${keptUntilSetting}, ${String(millis)})
    ON CONFLICT (name) DO UPDATE SET value = excluded.value`)

/** For a database that other tools have taken back in time. */
export const forgetKeptUntil = Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => sql`DELETE FROM cluster_settings WHERE name = ${keptUntilSetting}`
)
