/** The staff's view of accounts in Postgres. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import { SqlClient, type Statement } from "effect/sql"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { int8s, operation, texts } from "../db/Statement.ts"
import * as RoleWrites from "./RoleWrites.ts"
import type { AccountDetails, AccountFilter, AccountStatus, StaffStore } from "./StaffStore.ts"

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

const conditionsOf = (sql: SqlClient.SqlClient, filter: AccountFilter): ReadonlyArray<Statement.Fragment> => {
  const given = <A>(value: A | undefined, condition: (value: A) => Statement.Fragment) =>
    value === undefined ? [] : [condition(value)]
  const beginsWith = (column: string) => (text: string) =>
    sql`starts_with(lower(${sql.literal(column)} COLLATE pg_c_utf8), lower(${text}::text COLLATE pg_c_utf8))`
  return [
    // Placeholders and remains of accounts of other datacenters.
    sql`a.username <> '' AND NOT a.gone`,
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
      (text) =>
        text.startsWith("@")
          ? sql`right(${sql.literal(email)}, length(${text}::text)) = lower(${text}::text)`
          : beginsWith(email)(text)
    ),
    ...given(filter.ip, (network) => sql`u.ip <<= ${network}::text::inet`),
    ...given(filter.invitedBy, (id) => sql`u.invited_by = ${id}`)
  ]
}

export const make = Effect.map(SqlClient.SqlClient, (sql): StaffStore["Service"] => ({
  details: (ids) =>
    operation(
      "StaffStore.details",
      sql<AccountDetails>`
        SELECT a.id, ${
          sql.literal(email)
        } AS email, u.approved IS NOT FALSE AS approved, u.confirmed IS NOT FALSE AS confirmed,
          host(u.ip) AS ip, coalesce(u.locale, a.default_language) AS locale, nullif(u.reason, '') AS reason, u.invited_by AS "invitedBy"
        FROM ${sql.literal(tables)} WHERE a.id = ANY(${int8s(ids)})`
    ),
  find: (filter, query) =>
    operation(
      "StaffStore.find",
      Effect.map(
        sql<{ id: AccountId }>`
          SELECT a.id FROM ${sql.literal(tables)}
          LEFT JOIN restrictions x ON x.account = a.id LEFT JOIN account_roles o ON o.account = a.id
          WHERE ${sql.and(conditionsOf(sql, filter))} AND ${pageBy(sql, "a.id", query)}`,
        (rows) => newestFirst(query, rows.map(({ id }) => id))
      )
    ),
  setRole: (account, role) =>
    operation(
      "StaffStore.setRole",
      sql.withTransaction(
        Effect.andThen(RoleWrites.lock(sql), RoleWrites.setRole(sql, account, role, { by: null, reason: "" }))
      )
    ),
  changeRole: (account, { from, to }, audit) =>
    operation(
      "StaffStore.changeRole",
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
    )
}))
