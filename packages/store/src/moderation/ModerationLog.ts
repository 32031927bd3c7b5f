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

/** Ten seconds, as a difference of two results of `global_id()`. An entry is written right beside its action. */
const idsApartMax = 10_000 * 2 ** 22

/**
 * A subquery for a column of the entry `l` that was logged in the transaction which made `id`, a `global_id()`. It takes
 * the entry that meets the condition and is nearest to that id. Null while the entry has not arrived from its datacenter.
 */
export const loggedWith = (id: string, column: string, condition: string): string => `(
  SELECT ${column} FROM moderation_log l
  WHERE l.id BETWEEN ${id} - ${idsApartMax} AND ${id} + ${idsApartMax} AND ${condition} ORDER BY abs(l.id - ${id}) LIMIT 1)`
