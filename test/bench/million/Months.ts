/** Gives a new database the partitions of an old one. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"

const monthMillis = 30 * 86_400_000

/**
 * Splits `count` partitions of `millis` off the start of `posts_early`, which must have no posts in them. They end two
 * months before `now`, and replace those of an earlier call.
 */
export const add = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, count: number, now: number, millis: number = monthMillis) {
    const earlier = yield* sql<{ name: string }>`
    SELECT relname::text AS name FROM pg_class WHERE relname LIKE 'posts_month_%' AND relkind = 'r'`
    if (earlier.length === count) return
    const [early] = yield* sql<{ end: string }>`
    SELECT split_part(pg_get_expr(relpartbound, oid), ' TO ', 2) AS "end" FROM pg_class WHERE relname = 'posts_early'`
    const startOf = (month: number): string =>
      month === 0
        ? "MINVALUE"
        : `${BigInt(now - Snowflake.epochMillis - 2 * monthMillis - (count - month) * millis) << 22n}`
    yield* Effect.forEach([
      ...earlier.map(({ name }) => `DROP TABLE ${name}`),
      "ALTER TABLE posts DETACH PARTITION posts_early",
      ...Array.from(
        { length: count },
        (_, i) =>
          `CREATE TABLE posts_month_${i} PARTITION OF posts FOR VALUES FROM (${startOf(i)}) TO (${startOf(i + 1)})`
      ),
      `ALTER TABLE posts ATTACH PARTITION posts_early FOR VALUES FROM (${startOf(count)}) TO ${early!.end}`
    ], (text) => sql.unsafe(text))
  }
)
