/** Writes the moderation log. Call it in the transaction of the action, so that both happen or neither. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { ModerationAction } from "@rookery/domain/moderation/Moderation"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { storable } from "../db/Statement.ts"

/** Who acts, and why. `by` is null for an operator at the terminal, and for an app. */
export interface AuditInfo {
  readonly by: AccountId | null
  readonly reason: string
  readonly app?: AppAudit["app"]
}

/** An app acts by its server key. */
export interface AppAudit extends AuditInfo {
  readonly app: { readonly id: bigint; readonly name: string }
}

/** What an action concerns. `subject` is a short text for what is no account, post or report, such as a domain. */
export interface About {
  readonly account?: AccountId
  readonly post?: PostId
  readonly report?: bigint
  readonly subject?: string
}

export const record = (
  sql: SqlClient.SqlClient,
  { app, by, reason }: AuditInfo,
  action: ModerationAction,
  { account, post, report, subject = "" }: About
): Effect.Effect<void, SqlError.SqlError> =>
  Effect.asVoid(sql`
    INSERT INTO moderation_log (actor, action, account, post_id, report, subject, reason, app_name)
    VALUES (${by}::bigint, ${action}, ${account ?? null}::bigint, ${post ?? null}::bigint, ${report ?? null}::bigint,
      ${storable(subject)}, ${storable(reason)}, ${app?.name ?? null}::text)`)
