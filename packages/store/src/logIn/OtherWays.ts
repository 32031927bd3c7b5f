/** Ends the ways in that a new password does not close: identities at a provider, and passkeys. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { int8s } from "../db/Statement.ts"
import * as AccessMails from "./AccessMails.ts"

/**
 * Removes these methods. A link in a mail must not remove the need for a second factor. So passkeys that are the last
 * ones only lose their handle, and then work only after the password. Run it in a transaction that has locked the account.
 */
export const end = (
  sql: SqlClient.SqlClient,
  account: AccountId,
  ids: ReadonlyArray<bigint>
): Effect.Effect<void, SqlError.SqlError> =>
  Effect.gen(function*() {
    const chosen = sql`account = ${account} AND id = ANY(${int8s(ids)})`
    const identities = yield* sql`DELETE FROM login_methods WHERE ${chosen} AND kind = 'sso' RETURNING 1`
    if (identities.length > 0) yield* AccessMails.queue(sql, account, "sso-removed")
    const removed = yield* sql`
      DELETE FROM login_methods WHERE ${chosen} AND kind = 'passkey' AND EXISTS (
        SELECT FROM login_methods other WHERE other.account = ${account}
          AND (other.kind = 'totp' OR (other.kind = 'passkey' AND other.id <> ALL(${int8s(ids)})))
      ) RETURNING 1`
    if (removed.length > 0) yield* AccessMails.queue(sql, account, "passkey-removed")
    const limited = yield* sql`
      UPDATE login_methods SET handle = NULL WHERE ${chosen} AND kind = 'passkey' AND handle IS NOT NULL RETURNING 1`
    if (limited.length > 0) yield* AccessMails.queue(sql, account, "passkey-limited")
  })
