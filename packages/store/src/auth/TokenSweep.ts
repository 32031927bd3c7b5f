/** Deletes revoked tokens that nothing reads any more. */
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { hasRow } from "../db/Lookups.ts"
import { inSlice } from "../db/Slices.ts"
import type { Sql } from "../db/Statement.ts"

/** The weekly activity counts the logins of twelve weeks by their tokens (instance/Activity.ts). */
const keptDays = 100

/** The token of an account's last use stays, since mails depend on that time (mail/MailRecipients.ts). */
const hasLaterUse = hasRow(
  "oauth_tokens",
  "account = t.account AND coalesce(used_at, created_at) > coalesce(t.used_at, t.created_at)"
)

/** Returns the number of deleted tokens. */
export const sweepRevoked = (sql: SqlClient.SqlClient): Sql<number> =>
  inSlice(sql, "oauth_tokens", (tokens) =>
    Effect.map(
      sql`
        DELETE FROM oauth_tokens WHERE ctid = ANY(ARRAY(
          SELECT t.ctid FROM ${tokens} t WHERE t.revoked_at < now() - ${keptDays}::int * interval '1 day'
            AND (t.account IS NULL OR ${sql.literal(hasLaterUse)}) LIMIT 1000
        )) RETURNING 1`,
      (rows) => rows.length
    ))
