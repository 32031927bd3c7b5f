/** The steps of log-ins in progress, in Postgres. */
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { operation } from "../db/Statement.ts"
import { type Pending, type PendingLogins, pendingMinutes } from "./LogInStore.ts"

export const make = (sql: SqlClient.SqlClient): PendingLogins => ({
  savePending: (keyHash, { account, data, holderHash, step }) =>
    operation(
      "OAuthStore.savePending",
      Effect.asVoid(sql`
        INSERT INTO pending_logins (key_hash, step, holder_hash, account, data, expires_at)
        VALUES (${keyHash}, ${step}, ${holderHash}, ${account}::bigint, ${JSON.stringify(data)},
          now() + ${pendingMinutes}::int * interval '1 minute')
        ON CONFLICT (key_hash) DO UPDATE SET data = excluded.data, expires_at = excluded.expires_at`)
    ),
  pending: (keyHash) =>
    operation(
      "OAuthStore.pending",
      Effect.map(
        sql<Omit<Pending, "data"> & { data: string }>`
          SELECT step, holder_hash AS "holderHash", account, data FROM pending_logins
          WHERE key_hash = ${keyHash} AND expires_at > now()`,
        ([row]) => row && { ...row, data: JSON.parse(row.data) as Pending["data"] }
      )
    ),
  endPending: (keyHash) =>
    operation(
      "OAuthStore.endPending",
      Effect.map(sql`DELETE FROM pending_logins WHERE key_hash = ${keyHash} RETURNING 1`, (rows) => rows.length > 0)
    )
})

/** Deletes at most `rows` expired ones. Returns how many. */
export const sweepPending = (sql: SqlClient.SqlClient, rows: number): Effect.Effect<number, SqlError.SqlError> =>
  Effect.map(
    sql`
      DELETE FROM pending_logins WHERE key_hash = ANY(ARRAY(
        SELECT key_hash FROM pending_logins WHERE expires_at < now() LIMIT ${rows} FOR UPDATE SKIP LOCKED
      )) RETURNING 1`,
    (deleted) => deleted.length
  )
