/** The SQL for one page of a list. All lists with cursors of their own use it, so they all page by the same rule. */
import type { SqlClient, Statement } from "effect/sql"
import { hasRow } from "./Lookups.ts"

/** One page of a list that has cursors of its own. The bounds are exclusive. Rows come newest first. */
export interface CursorQuery {
  readonly before: bigint | undefined
  readonly after: bigint | undefined
  readonly limit: number
  /** Whether the page has the oldest rows above `after`, instead of the newest ones. */
  readonly upwards?: boolean
  /** For lists of people. */
  readonly withoutSuspended?: boolean
}

/** A cursor, or an expression that gives one. */
export type Bound = bigint | Statement.Fragment

export const idMax = 9_223_372_036_854_775_807n

/** Condition, order and limit of a page. Put it at the end of the `WHERE`. `column` has the cursors. */
export const pageBy = (
  sql: SqlClient.SqlClient,
  column: string,
  { after, before, limit, upwards }: Omit<CursorQuery, "after"> & { readonly after: Bound | undefined }
): Statement.Fragment => {
  const cursor = sql.literal(column)
  return sql`${cursor} > ${after ?? 0n} AND ${cursor} < ${before ?? idMax}
    ORDER BY ${cursor} ${sql.literal(upwards === true ? "ASC" : "DESC")} LIMIT ${limit}`
}

/** `pageBy` for a list of people. `account` is the column with their ids, and names its table. */
export const peopleBy = (
  sql: SqlClient.SqlClient,
  column: string,
  account: string,
  query: CursorQuery
): Statement.Fragment =>
  query.withoutSuspended === true
    ? sql`NOT ${sql.literal(hasRow("authors", `account = ${account} AND disabled`))} AND ${pageBy(sql, column, query)}`
    : pageBy(sql, column, query)

/** Returns the rows of a page with the newest first. */
export const newestFirst = <A>({ upwards }: CursorQuery, rows: ReadonlyArray<A>): ReadonlyArray<A> =>
  upwards === true ? rows.toReversed() : rows
