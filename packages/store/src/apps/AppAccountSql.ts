/**
 * Subqueries that find one person of an app, for `LATERAL` or `EXISTS`. Their arguments are SQL expressions. While an
 * import fills the tables, the planner takes an app for a few rows, and a plain join would read all its people.
 */
import type { SqlClient, Statement } from "effect/sql"

export const byExternalId = (
  sql: SqlClient.SqlClient,
  app: bigint | Statement.Fragment,
  externalId: string,
  table: "app_account_cells" | "app_accounts" = "app_accounts"
): Statement.Fragment => sql`(
  SELECT * FROM ${sql.literal(table)} WHERE app = ${app} AND id_hash = external_id_hash(${
    sql.literal(externalId)
  }) OFFSET 0)`

/** The app is checked outside, so that only the index of accounts can serve. */
export const byAccount = (sql: SqlClient.SqlClient, app: bigint, account: string): Statement.Fragment => sql`(
  SELECT * FROM (SELECT * FROM app_accounts WHERE account = ${
    sql.literal(account)
  } OFFSET 0) link WHERE app = ${app} OFFSET 0)`
