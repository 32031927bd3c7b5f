/** Accounts of all datacenters as the staff sees them, and their roles. */
import * as EmailSpellings from "@rookery/domain/accounts/EmailSpellings"
import type { Role } from "@rookery/domain/accounts/Roles"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Context, Effect } from "effect"
import { SqlClient, type Statement } from "effect/sql"
import { newestFirst, pageBy } from "../../db/Paging.ts"
import { int8s, operations, type Sql, texts } from "../../db/Statement.ts"
import { isPerson } from "../../groups/GroupSql.ts"
import type { CursorQuery } from "../../relations/FollowStore.ts"
import * as AccountSearch from "../batches/AccountSearch.ts"
import type { AuditInfo } from "../ModerationStore.ts"
import * as RoleWrites from "./RoleWrites.ts"

export { type Filter, type Standing, statuses as searchStatuses } from "../batches/AccountSearch.ts"

/** What only the staff sees of an account. */
export interface AccountDetails {
  readonly id: AccountId
  /** Null for an account of another datacenter, unless its sign-up is pending. */
  readonly email: string | null
  readonly approved: boolean
  readonly confirmed: boolean
  /** The network address, language and reason of the sign-up. */
  readonly ip: string | null
  readonly locale: string | null
  readonly reason: string | null
  readonly invitedBy: AccountId | null
}

/** `active` is neither suspended nor pending. `disabled` is frozen, and `silenced` is limited. */
export const statuses = ["active", "pending", "disabled", "silenced", "suspended", "sensitized"] as const
export type AccountStatus = (typeof statuses)[number]

/** An account must meet all given conditions. Texts match the beginning, and ignore case. */
export interface AccountFilter {
  readonly statuses: ReadonlyArray<AccountStatus>
  readonly roles?: ReadonlyArray<Role> | undefined
  readonly username?: string | undefined
  readonly displayName?: string | undefined
  /** `@example.org` matches a whole domain. */
  readonly email?: string | undefined
  /** A valid address or network. */
  readonly ip?: string | undefined
  readonly invitedBy?: AccountId | undefined
}

/** `Outdated`: the account does not have the role `from`. */
export type RoleChange = "Changed" | "Outdated" | "LastOwner"

/** An account without a row in `sign_ups` is approved and confirmed. */
const tables = "accounts a LEFT JOIN sign_ups u ON u.account = a.id"

const email = "coalesce(a.email, u.email)"

/** A pending account has `disabled_at` too. */
const isSuspended = "((a.disabled_at IS NOT NULL OR x.suspended_at IS NOT NULL) AND u.pending IS NOT TRUE)"

const hasStatus: Readonly<Record<AccountStatus, string>> = {
  active: "a.disabled_at IS NULL AND x.suspended_at IS NULL",
  pending: "NOT u.approved",
  disabled: "x.frozen",
  silenced: "x.limited",
  suspended: isSuspended,
  sensitized: "x.sensitized"
}

/** Groups have a list of their own. Here the staff finds one only by its name, its role or its sanction. */
const findsGroups = ({ displayName, roles, statuses, username }: AccountFilter): boolean =>
  username !== undefined || displayName !== undefined || statuses.some((status) => status !== "active") ||
  roles?.includes("none") === false

const conditionsOf = (sql: SqlClient.SqlClient, filter: AccountFilter): ReadonlyArray<Statement.Fragment> => {
  const given = <A>(value: A | undefined, condition: (value: A) => Statement.Fragment) =>
    value === undefined ? [] : [condition(value)]
  const beginsWith = (column: string) => (text: string) =>
    sql`starts_with(lower(${sql.literal(column)} COLLATE pg_c_utf8), lower(${text}::text COLLATE pg_c_utf8))`
  return [
    // Placeholders and remains of accounts of other datacenters.
    sql`a.username <> '' AND NOT a.gone`,
    ...findsGroups(filter) ? [] : [sql.literal(isPerson("a.id"))],
    ...filter.statuses.map((status) => sql`${sql.literal(hasStatus[status])}`),
    ...given(
      filter.roles,
      (roles) =>
        roles.includes("none")
          ? sql`coalesce(o.role, 'none') = ANY(${texts(roles)})`
          : sql`o.role = ANY(${texts(roles)})`
    ),
    ...given(filter.username, beginsWith("a.username")),
    ...given(filter.displayName, beginsWith("a.display_name")),
    ...given(
      filter.email,
      (typed) =>
        sql.or(
          EmailSpellings.formsOf(typed).map((text) =>
            text.startsWith("@")
              ? sql`right(${sql.literal(email)}, length(${text}::text)) = ${text}::text`
              : beginsWith(email)(text)
          )
        )
    ),
    ...given(filter.ip, (network) => sql`u.ip <<= ${network}::text::inet`),
    ...given(filter.invitedBy, (id) => sql`u.invited_by = ${id}`)
  ]
}

const makeOperations = (sql: SqlClient.SqlClient) => operations("StaffStore", {
  /** In any order, without unknown accounts. */
  details: (ids: ReadonlyArray<AccountId>) => sql<AccountDetails>`
    SELECT a.id, ${
      sql.literal(email)
    } AS email, u.approved IS NOT FALSE AS approved, u.confirmed IS NOT FALSE AS confirmed,
      host(u.ip) AS ip, coalesce(u.locale, a.default_language) AS locale, nullif(u.reason, '') AS reason, u.invited_by AS "invitedBy"
    FROM ${sql.literal(tables)} WHERE a.id = ANY(${int8s(ids)})`,
  /** Newest first. */
  find: (filter: AccountFilter, query: CursorQuery): Sql<ReadonlyArray<AccountId>> =>
    Effect.map(
      sql<{ id: AccountId }>`
        SELECT a.id FROM ${sql.literal(tables)}
        LEFT JOIN restrictions x ON x.account = a.id LEFT JOIN account_roles o ON o.account = a.id
        WHERE ${sql.and(conditionsOf(sql, filter))} AND ${pageBy(sql, "a.id", query)}`,
      (rows) => newestFirst(query, rows.map(({ id }) => id))
    ),
  /** The usernames of the accounts or groups whose deletion these entries of the log record. */
  deletedBy: (logEntries: ReadonlyArray<bigint>) => sql<{ id: bigint; username: string }>`
    SELECT id, subject AS username FROM moderation_log
    WHERE id = ANY(${int8s(logEntries)}) AND action IN ('delete_account', 'delete_group')`,
  /** The times of the backups from which these entries of the log have brought an account back. */
  backupsOf: (logEntries: ReadonlyArray<bigint>) => sql<{ id: bigint; createdAt: string }>`
    SELECT id, subject AS "createdAt" FROM moderation_log WHERE id = ANY(${
      int8s(logEntries)
    }) AND action = 'bring_back'`,
  usernamesGivenBy: (logEntries: ReadonlyArray<bigint>) => sql<{ id: bigint; username: string }>`
    SELECT id, split_part(subject, ${" → "}::text, 2) AS username FROM moderation_log
    WHERE id = ANY(${int8s(logEntries)}) AND action = 'rename_account'`,
  rolesGivenBy: (logEntries: ReadonlyArray<bigint>) => RoleWrites.givenBy(sql, logEntries),
  /** For an operator at the terminal, who may also dismiss the last owner. A new owner ends all set-up links. */
  setRole: (account: AccountId, role: Role) =>
    sql.withTransaction(
      Effect.andThen(RoleWrites.lock(sql), RoleWrites.setRole(sql, account, role, { by: null, reason: "" }))
    ),
  /** Changes and logs the role of an account of any datacenter. It keeps the last owner. */
  changeRole: (
    account: AccountId,
    { from, to }: { readonly from: Role; readonly to: Role },
    audit: AuditInfo
  ): Sql<RoleChange> =>
    sql.withTransaction(Effect.gen(function*() {
      yield* RoleWrites.lock(sql)
      if ((yield* RoleWrites.roleOf(sql, account)) !== from) return "Outdated" as const
      if (from === "owner" && to !== "owner") {
        const others = yield* sql`SELECT 1 FROM account_roles WHERE role = 'owner' AND account <> ${account} LIMIT 1`
        if (others.length === 0) return "LastOwner" as const
      }
      yield* RoleWrites.setRole(sql, account, to, audit)
      return "Changed" as const
    }))
})

export const make = Effect.map(SqlClient.SqlClient, (sql) => ({
  ...makeOperations(sql),
  search: AccountSearch.make(sql)
}))

export class StaffStore extends Context.Service<StaffStore>()("rookery/store/StaffStore", { make }) {}
