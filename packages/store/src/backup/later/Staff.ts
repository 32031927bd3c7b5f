/** Keeps sanctions, blocks of sign-ups and lost roles. Each step returns the number of its changes. */
import * as Roles from "@rookery/domain/accounts/Roles"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { texts } from "../../db/Statement.ts"
import * as RoleWrites from "../../moderation/sanctions/RoleWrites.ts"
import * as Copies from "./Copies.ts"
import { audit, count, forEachPage } from "./Steps.ts"

/** Triggers derive restrictions and suspensions from the rows. */
export const sanctions = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, since: Date) {
  yield* sql`DELETE FROM newer_sanctions WHERE created_at <= ${since}`
  yield* sql`DELETE FROM newer_sanctions WHERE id IN (SELECT id FROM sanctions)`
  // The person was told the first time, and a trigger would tell them again.
  yield* sql`ALTER TABLE newer_sanctions ADD was_notified boolean`
  yield* sql`UPDATE newer_sanctions SET was_notified = notify, notify = false`
  // A migration makes sanctions from the suspensions of early releases, with other ids in each database.
  const inserted = yield* Copies.insertInto(
    "sanctions",
    `account IN (SELECT id FROM accounts)
      AND NOT EXISTS (SELECT FROM sanctions s WHERE (s.account, s.kind, s.created_at) = (n.account, n.kind, n.created_at))`
  )
  yield* sql`UPDATE sanctions s SET notify = true FROM newer_sanctions n WHERE n.id = s.id AND n.was_notified`
  return inserted
})

/** Blocked networks, mail domains and addresses. */
export const signUpBlocks = Effect.gen(function*() {
  let inserted = 0
  for (const table of ["ip_blocks", "email_domain_blocks", "canonical_email_blocks"] as const) {
    inserted += yield* Copies.insertInto(table, "true")
  }
  return inserted
})

interface RoleChange {
  readonly account: AccountId
  readonly role: Roles.Role
}

/** If none of the backup's owners is still one, their successors keep the role, so that the server has an owner. */
export const serverRoles = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  const setRoles = (changes: ReadonlyArray<RoleChange>) =>
    Effect.forEach(changes, ({ account, role }) => RoleWrites.setRole(sql, account, role, audit), { discard: true })
  const successors = sql`
    SELECT account, role FROM newer_account_roles
    WHERE role = 'owner' AND account IN (SELECT id FROM accounts WHERE NOT remote)
      AND EXISTS (SELECT FROM account_roles WHERE role = 'owner')
      AND NOT EXISTS (SELECT FROM account_roles JOIN newer_account_roles USING (account, role) WHERE role = 'owner')`
  yield* forEachPage(sql, successors, setRoles)
  const lowered = sql`
    SELECT account, coalesce(n.role, 'none') AS role FROM account_roles r LEFT JOIN newer_account_roles n USING (account)
    WHERE account IN (SELECT id FROM newer_accounts)
      AND array_position(${texts(Roles.all)}, coalesce(n.role, 'none')) < array_position(${texts(Roles.all)}, r.role)`
  return yield* forEachPage(sql, lowered, setRoles)
})

/** The same for groups. Without the successor, a trigger would make the oldest member the owner. */
export const groupRoles = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  const isInBoth = sql.literal("r.group_id IN (SELECT id FROM newer_accounts)")
  // A later stand-in counts with their own role. The owner's sanction, which is applied afterwards, appoints one again.
  const isLaterStandIn = sql.literal(`n.former_role IS NOT NULL AND NOT EXISTS (
    SELECT FROM group_roles r WHERE (r.group_id, r.account) = (n.group_id, n.account) AND r.former_role IS NOT NULL)`)
  yield* sql`DELETE FROM newer_group_roles n WHERE ${isLaterStandIn} AND former_role = 'member'`
  yield* sql`UPDATE newer_group_roles n SET role = former_role, former_role = NULL WHERE ${isLaterStandIn}`
  yield* sql`
    INSERT INTO group_roles (group_id, account, role)
    SELECT group_id, account, role FROM newer_group_roles r
    WHERE role = 'owner' AND former_role IS NULL AND ${isInBoth} AND can_act_in_group(account, group_id) AND NOT EXISTS (
      SELECT FROM group_roles JOIN newer_group_roles USING (group_id, account, role)
      WHERE group_id = r.group_id AND role = 'owner')
    ON CONFLICT (group_id, account) DO UPDATE SET role = 'owner', former_role = NULL`
  const lowered = sql`
    UPDATE group_roles r SET role = n.role, former_role = NULL FROM newer_group_roles n
    WHERE (n.group_id, n.account) = (r.group_id, r.account) AND ${isInBoth} AND r.role = 'owner' AND n.role <> 'owner' RETURNING 1`
  const ended = sql`
    DELETE FROM group_roles r WHERE ${isInBoth} 
      AND (is_remote(account) OR EXISTS (SELECT FROM newer_accounts WHERE id = r.account))
      AND NOT EXISTS (SELECT FROM newer_group_roles n WHERE (n.group_id, n.account) = (r.group_id, r.account)) RETURNING 1`
  const lost = (yield* count(sql, lowered)) + (yield* count(sql, ended))
  yield* sql`
    SELECT count(keep_group_owner(account)) FROM groups g
    WHERE NOT EXISTS (SELECT FROM group_roles WHERE group_id = g.account AND role = 'owner')`
  return lost
})
