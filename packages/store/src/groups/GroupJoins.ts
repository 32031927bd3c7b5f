/**
 * The queue of new members who will join the groups of their invitation. A row is written together with its account. A
 * part of `GroupStore`.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import * as Claims from "../db/Claims.ts"
import { hasRow } from "../db/Lookups.ts"

export interface GroupJoin {
  readonly account: AccountId
  /** Those of the invitation's groups to which it still admits. */
  readonly groups: ReadonlyArray<AccountId>
}

/**
 * The condition that the invitation `i` admits people to a group: the group is neither suspended nor deleted, and the
 * maker still moderates it or is of the staff. An ended join link also keeps out the accounts that are still pending.
 */
export const admitsTo = (group: string): string => `(NOT (i.revoked AND i.group_id IS NOT NULL)
  AND NOT ${hasRow("accounts", `id = ${group} AND (disabled_at IS NOT NULL OR gone)`)}
  AND (EXISTS (SELECT FROM account_roles WHERE account = i.account)
    OR EXISTS (SELECT FROM group_roles WHERE group_id = ${group} AND account = i.account)))`

const groups = `ARRAY(
  SELECT g.group_id FROM invitation_groups g JOIN invitations i ON i.id = g.invitation
  WHERE g.invitation = q.invitation AND ${admitsTo("g.group_id")})`

export const make = (sql: SqlClient.SqlClient) => ({
  /** Rows of pending accounts wait. */
  claimJoins: (limit: number, millis: number) =>
    Claims.claim<GroupJoin>(sql, {
      table: "group_joins",
      key: "account",
      due: "due_at",
      where: sql`EXISTS (SELECT FROM accounts a WHERE a.id = q.account AND a.disabled_at IS NULL)`,
      limit,
      millis,
      returning: `account, ${groups} AS groups`
    }),
  finishJoin: (account: AccountId) => Effect.asVoid(sql`DELETE FROM group_joins WHERE account = ${account}`)
})
