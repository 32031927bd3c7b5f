/** Finds the people of this datacenter who could not log in after a change of single sign-on. */
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { operations, type Sql, storable } from "../db/Statement.ts"
import { lockoutNamesMax, type Lockouts, type People } from "./LogInTypes.ts"
import { isLinkedSql } from "./SsoProvider.ts"

const none: People = { count: 0, staff: [], others: [] }

/** `among` is a condition on `accounts a`. Suspended accounts, and those that a move has left behind, do not count. */
const find = (sql: SqlClient.SqlClient, among: Statement.Fragment): Sql<People> => {
  const people = sql`
    FROM accounts a WHERE NOT a.remote AND a.disabled_at IS NULL AND ${among}
      AND NOT EXISTS (SELECT FROM account_moves WHERE former = a.id)`
  const names = (condition: string) => sql`
    ARRAY(SELECT a.username ${people} AND ${
      sql.literal(condition)
    } ORDER BY a.username COLLATE "C" LIMIT ${lockoutNamesMax})`
  const isStaff = "(a.admin OR a.role IS NOT NULL)"
  return Effect.map(
    sql<People>`
      SELECT (SELECT count(*)::int ${people}) AS count, ${names(isStaff)} AS staff, ${
        names(`NOT ${isStaff}`)
      } AS others`,
    ([row]) => row!
  )
}

export const make = (sql: SqlClient.SqlClient) => operations("OAuthStore", {
  /**
   * `issuer` is empty for a server without a provider. It reads all accounts. Groups and the users of apps never had a
   * way to log in, so they are in neither list.
   */
  lockouts: (issuer: string, isRequired: boolean): Sql<Lockouts> => {
    const hasOwnWay = sql`(a.password_hash IS NOT NULL
      OR EXISTS (SELECT FROM login_methods WHERE account = a.id AND kind = 'passkey' AND handle IS NOT NULL))`
    const isOfOther = sql`EXISTS (
      SELECT FROM login_methods WHERE account = a.id AND kind = 'sso' AND name <> ${storable(issuer)})`
    const isLinked = sql`(EXISTS (SELECT FROM sso_provider WHERE issuer = ${storable(issuer)})
      AND ${sql.literal(isLinkedSql("a.id"))})`
    return Effect.all({
      lockedOut: find(sql, sql`${isOfOther} AND NOT ${hasOwnWay}`),
      mustLink: isRequired ? find(sql, sql`${hasOwnWay} AND NOT ${isLinked}`) : Effect.succeed(none)
    })
  }
})
