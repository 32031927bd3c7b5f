/** The steps of log-ins in progress, in Postgres. */
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { operations, type Sql } from "../db/Statement.ts"
import * as Secrets from "../secrets/Secrets.ts"
import { type Pending, pendingMinutes } from "./LogInTypes.ts"

export const make = (sql: SqlClient.SqlClient) => operations("OAuthStore", {
  /** Replaces what has the same key. */
  savePending: (keyHash: string, { account, data, holderHash, step }: Pending) =>
    Effect.flatMap(Secrets.seal(sql, Secrets.columns.pendingLogIn, JSON.stringify(data)), (sealed) => Effect.asVoid(sql`
      INSERT INTO pending_logins (key_hash, step, holder_hash, account, data, expires_at)
      VALUES (${keyHash}, ${step}, ${holderHash}, ${account}::bigint, ${sealed},
        now() + ${pendingMinutes}::int * interval '1 minute')
      ON CONFLICT (key_hash) DO UPDATE SET data = excluded.data, expires_at = excluded.expires_at`)),
  /** Undefined after `pendingMinutes`, a new password, or the end of the account's log-ins. */
  pending: (keyHash: string): Sql<Pending | undefined> =>
    Effect.flatMap(
      sql<Omit<Pending, "data"> & { data: string }>`
        SELECT step, holder_hash AS "holderHash", account, data FROM pending_logins
        WHERE key_hash = ${keyHash} AND expires_at > now()`,
      ([row]) =>
        row === undefined ? Effect.undefined : Effect.map(
          Secrets.open(sql, Secrets.columns.pendingLogIn, row.data),
          (json) => ({ ...row, data: JSON.parse(json) as Pending["data"] })
        )
    ),
  /** Returns true for only one of several callers. */
  endPending: (keyHash: string) =>
    Effect.map(sql`DELETE FROM pending_logins WHERE key_hash = ${keyHash} RETURNING 1`, (rows) => rows.length > 0)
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
