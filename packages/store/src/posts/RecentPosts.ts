/**
 * Keeps the age of a server out of the cost of its reads. Before Postgres runs a statement, it opens every partition
 * of `posts` that no parameter or constant excludes. After two years that costs more than the lookups themselves.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { SqlClient, Statement } from "effect/sql"
import { int8s } from "../db/Statement.ts"

/** Most reads are about posts of this age at most. Only speed depends on it. */
export const recentMillis = 45 * 86_400_000

const recentFloor = `(((date_part('epoch', now()) * 1000)::bigint - ${Snowflake.epochMillis + recentMillis}) << 22)`

/**
 * A subquery for the post whose id comes from another row. An old one is read by a function, which opens one partition.
 * Use it inside a scan of `posts` above all: Postgres visits a subquery's partitions once for each outer partition.
 */
export const postWith = (id: string, columns: string): string => `(
  SELECT ${columns} FROM posts recent_post WHERE id = ${id} AND id >= ${recentFloor}
  UNION ALL SELECT ${columns} FROM post_by_id(${id}) WHERE ${id} < ${recentFloor} LIMIT 1)`

export const rangeOf = (ids: ReadonlyArray<bigint>): readonly [lowest: bigint, highest: bigint] => {
  let [lowest = 0n] = ids
  let highest = lowest
  for (const id of ids) {
    if (id < lowest) lowest = id
    else if (id > highest) highest = id
  }
  return [lowest, highest]
}

/** Condition: `column` is one of the ids. A list alone excludes no partition. */
export const isAmong = (sql: SqlClient.SqlClient, column: string, ids: ReadonlyArray<bigint>): Statement.Fragment => {
  const [lowest, highest] = rangeOf(ids)
  const name = sql.literal(column)
  return sql`${name} = ANY(${int8s(ids)}) AND ${name} BETWEEN ${lowest} AND ${highest}`
}
