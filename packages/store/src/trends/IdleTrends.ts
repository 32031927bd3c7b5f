/** Skips computations of trends while nothing trends and nobody writes. */
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { type Sql, type Stored, texts } from "../db/Statement.ts"
import type { TrendRules } from "./TrendCandidates.ts"

/** A write to any of these tables can change the trends. */
const sourceTables = [
  "account_roles",
  "accounts",
  "authors",
  "graph_runs",
  "post_counts",
  "post_links",
  "post_tags",
  "posts",
  "restrictions",
  "server_options",
  "sign_up_decisions",
  "sign_ups"
]

/**
 * Postgres' count of the rows written to the source tables and their partitions. Null if Postgres does not count, or
 * if there is a trend, which can fade without a write.
 */
export const sourceWrites = (sql: SqlClient.SqlClient): Sql<string | null> =>
  Effect.map(
    sql<{ writes: string | null }>`
      SELECT sum(pg_stat_get_tuples_inserted(id) + pg_stat_get_tuples_updated(id) + pg_stat_get_tuples_deleted(id))::text
        AS writes
      FROM unnest(${texts(sourceTables)}::regclass[]) AS source,
        LATERAL (SELECT source::oid UNION ALL SELECT inhrelid FROM pg_inherits WHERE inhparent = source) AS tables (id)
      WHERE current_setting('track_counts')::boolean AND NOT EXISTS (
        SELECT FROM trending_tags UNION ALL SELECT FROM trending_posts UNION ALL SELECT FROM trending_links)`,
    ([row]) => row!.writes
  )

/** A connection may report its writes 10 s late, so a shorter silence proves nothing. */
const silenceMillisMin = 30_000

/** Time alone can make a trend, as when newcomers begin to count. Weights fall by 2 % in a 36th of a half-life. */
const pauseMillisMax = (rules: TrendRules): number => Math.min(10 * rules.everyMillis, rules.halfLifeMillis / 36)

/** Returns whether it has computed the trends. `now` is in milliseconds since 1970. */
export type Refresh = (now: number, rules: TrendRules) => Stored<boolean>

/** Only for a datacenter that has all posts: writes in other datacenters do not count. */
export const skipWhileIdle = (refresh: Refresh, readWrites: Stored<string | null>): Refresh => {
  let knownWrites: string | null = null
  let changedAt = 0
  let computedAt = -Infinity
  return Effect.fnUntraced(function*(now, rules) {
    const writes = yield* readWrites
    if (writes === null || writes !== knownWrites) {
      knownWrites = writes
      changedAt = now
      computedAt = -Infinity
    }
    const isIdle = now - changedAt >= silenceMillisMin
    if (isIdle && Math.abs(now - computedAt) < pauseMillisMax(rules)) return false
    const isComputed = yield* refresh(now, rules)
    if (isComputed) computedAt = now
    return isComputed
  })
}
