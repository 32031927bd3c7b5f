/** What the server remembers between two steps of a log-in, or of adding a way to log in. A part of `OAuthStore`. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { operation } from "../db/Statement.ts"
import type { StoreError } from "../StoreError.ts"

export interface Pending {
  /** What may happen next (front/features/logIn/Steps.ts). */
  readonly step: string
  /** SHA-256 of the browser's secret or of the token. Nobody else may take the step. */
  readonly holderHash: string
  readonly account: AccountId | null
  readonly data: Readonly<Record<string, string>>
}

export const pendingMinutes = 10

export interface PendingLogins {
  /** Replaces what has the same key. */
  readonly savePending: (keyHash: string, pending: Pending) => Effect.Effect<void, StoreError>
  /** Undefined after `pendingMinutes`, a new password, or the end of the account's log-ins. */
  readonly pending: (keyHash: string) => Effect.Effect<Pending | undefined, StoreError>
  /** Returns true for only one of several callers. */
  readonly endPending: (keyHash: string) => Effect.Effect<boolean, StoreError>
}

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
