/** Applies the rules of `Roles` to the rows of a query. */
import * as Roles from "@rookery/domain/accounts/Roles"
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { SqlClient, Statement } from "effect/sql"
import { texts } from "../db/Statement.ts"
import type { AuditInfo } from "./ModerationLog.ts"

export interface StaffMember {
  readonly by: AccountId
  readonly role: Roles.Role
}

export type Decider = AuditInfo & StaffMember

type Rule = (actor: Roles.Role, target: Roles.Role) => boolean

/** Condition: the column `account` names somebody else, whose role is one on which the rule lets the member act. */
export const isInReach = (
  sql: SqlClient.SqlClient,
  account: string,
  { by, role }: StaffMember,
  may: Rule
): Statement.Fragment => sql`(${sql.literal(account)} <> ${by}
    AND coalesce((SELECT role FROM account_roles WHERE account = ${sql.literal(account)}), 'none')
      = ANY(${texts(Roles.all.filter((target) => may(role, target)))}))`
