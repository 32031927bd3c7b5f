/** How much space uploads take, by `media.bytes`. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import type { Sql } from "../db/Statement.ts"
import { states } from "./MediaRows.ts"

export interface Usage {
  readonly databaseBytes: number
  readonly mediaBytes: number
  /** Uploads whose size is not known yet. */
  readonly unmeasured: number
  /** The largest first. */
  readonly accounts: ReadonlyArray<
    { readonly id: string; readonly username: string; readonly bytes: number; readonly uploads: number }
  >
}

/** It reads the whole table. */
export const usage = (sql: SqlClient.SqlClient, accountsMax: number): Sql<Usage> =>
  Effect.map(
    sql<Usage>`
      WITH used AS (
        SELECT account, coalesce(sum(bytes), 0) AS bytes, count(*) AS uploads, count(*) - count(bytes) AS unmeasured
        FROM media WHERE state <> ${states.expired} GROUP BY account
      ), largest AS (
        SELECT a.id::text, a.username, bytes, uploads FROM used JOIN accounts a ON a.id = account
        WHERE a.username <> '' ORDER BY bytes DESC, a.id LIMIT ${accountsMax}
      )
      SELECT pg_database_size(current_database())::float8 AS "databaseBytes",
        coalesce(sum(bytes), 0)::float8 AS "mediaBytes", coalesce(sum(unmeasured), 0)::int AS unmeasured,
        (SELECT coalesce(jsonb_agg(largest ORDER BY bytes DESC), '[]') FROM largest) AS accounts
      FROM used`,
    ([row]) => row!
  )

/**
 * Whether the account may store more. It locks the account until the transaction ends, so that uploads at the same time
 * see each other. Attachments of deleted posts stay for a day, and can be posted again. They leave the quota at once,
 * but with them an account may have only twice as much.
 */
export const fitsQuota = (
  sql: SqlClient.SqlClient,
  account: AccountId,
  bytes: number,
  quotaBytes: number
): Sql<boolean> =>
  Effect.andThen(
    sql`SELECT FROM accounts WHERE id = ${account} FOR NO KEY UPDATE`,
    Effect.map(
      sql<{ readonly used: number; readonly stored: number }>`
        SELECT coalesce(sum(bytes) FILTER (WHERE state <> ${states.detached}), 0)::float8 AS used,
          coalesce(sum(bytes), 0)::float8 AS stored
        FROM media WHERE account = ${account} AND state <> ${states.expired}`,
      ([row]) => row!.used + bytes <= quotaBytes && row!.stored + bytes <= 2 * quotaBytes
    )
  )
