/**
 * Dismisses any number of notifications, in slices that are each a transaction. They stay hidden even if their cause is
 * repeated. After a failure, some are left, and the same request dismisses those.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { idMax } from "../db/Paging.ts"
import { operation, type Sql } from "../db/Statement.ts"
import { singleId } from "./NotificationGroups.ts"
import { mayShow } from "./Ranges.ts"

const sliceMax = 1_000

interface Slice {
  /** The rows that it has read, and the lowest of their ids. */
  readonly size: number
  readonly lowest: bigint | null
  /** Whether it has missed a row that somebody changed meanwhile, as by taking a like back. */
  readonly hasMissed: boolean
}

/** `which` is a condition, with the order of its index. */
const dismissSlice = (sql: SqlClient.SqlClient, account: AccountId, which: Statement.Fragment): Sql<Slice> =>
  Effect.map(
    sql<Slice>`
      WITH part AS MATERIALIZED (
        SELECT ctid, id, ${sql.literal(mayShow)} AS is_due FROM notifications
        WHERE account = ${account} AND ${which} LIMIT ${sliceMax}
      ), done AS (
        UPDATE notifications SET dismissed = true, withdrawn = false
        WHERE ctid = ANY(ARRAY(SELECT ctid FROM part WHERE is_due)) RETURNING 1
      )
      SELECT count(*)::int AS size, min(id) AS lowest,
        count(*) FILTER (WHERE is_due) > (SELECT count(*) FROM done) AS "hasMissed" FROM part`,
    ([row]) => row!
  )

/** It begins with the newest, so those that arrive meanwhile stay. */
export const clear = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, account: AccountId) {
  let below: bigint | null = idMax
  while (below !== null) {
    const which: Statement.Fragment = sql`id < ${below} ORDER BY id DESC`
    const slice: Slice = yield* operation("NotificationStore.clear", dismissSlice(sql, account, which))
    if (!slice.hasMissed) below = slice.size < sliceMax ? null : slice.lowest
  }
})

/** Returns whether there was anything to dismiss. `run` makes each slice an operation. */
export const dismissGroup = Effect.fnUntraced(function*<E>(
  sql: SqlClient.SqlClient,
  account: AccountId,
  groupKey: string,
  run: (slice: Sql<Slice>) => Effect.Effect<Slice, E>
) {
  const id = singleId(groupKey)
  const which = id === undefined ? sql`group_key = ${groupKey} ORDER BY dismissed, filtered` : sql`id = ${id}`
  const step = run(dismissSlice(sql, account, sql`${sql.literal(mayShow)} AND ${which}`))
  const isLast = ({ hasMissed, size }: Slice): boolean => size < sliceMax && !hasMissed
  const first = yield* step
  if (!isLast(first)) yield* Effect.repeat(step, { until: isLast })
  return first.size > 0
})
