/**
 * Posts, logins and new accounts of each week. The sweep counts posts step by step, since counting twelve weeks at once
 * would take too long. A request adds those that came after the last sweep.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Limits from "@rookery/domain/Limits"
import { Clock, Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import type { WeekActivity } from "../accounts/AccountTypes.ts"
import * as IdLead from "../clock/IdLead.ts"
import { isPerson } from "../groups/GroupSql.ts"

/** Number of weeks that clients show. */
const weeksMax = 12
const weekMillis = 7 * 86_400_000
/** Monday 1970-01-05: weeks begin on Mondays. */
const firstMonday = 4 * 86_400_000
/** Maximum number of posts to count in one step. */
const postsPerStep = 20_000

const weekOf = (millis: number): number => Math.floor((millis - firstMonday) / weekMillis) * weekMillis + firstMonday

/** SQL for the week of a time in milliseconds since 1970. */
const weekOfSql = (millis: string): string =>
  `(${millis} - ${firstMonday}) / ${weekMillis} * ${weekMillis} + ${firstMonday}`
const weekOfId = (id: string): string => weekOfSql(`((${id} >> 22) + ${Snowflake.epochMillis})`)

const isCounted = "repost_of IS NULL AND NOT is_remote(id)"

/** Counts the next posts. Returns how many it read; 0 if none are left, or if another process is counting. */
export const countActivity = (sql: SqlClient.SqlClient): Effect.Effect<number, SqlError.SqlError> =>
  sql.withTransaction(Effect.gen(function*() {
    const [at] = yield* sql<
      { countedTo: bigint; lead: bigint }
    >`SELECT counted_to AS "countedTo", ${sql.literal(IdLead.ofAllProcesses)} AS lead
      FROM activity_progress FOR UPDATE SKIP LOCKED`
    if (at === undefined) return 0
    // Newer posts may not all be committed yet, and an id below `counted_to` would never be counted.
    const settled = Snowflake.floorAt((yield* Clock.currentTimeMillis) + Number(at.lead) - Limits.overlapMillis)
    const [part] = yield* sql<{ read: bigint; last: bigint | null }>`
      WITH part AS MATERIALIZED (
        SELECT id, ${
          sql.literal(isCounted)
        } AS counts FROM posts WHERE id > ${at.countedTo} AND id < ${settled} ORDER BY id LIMIT ${postsPerStep}
      ), added AS (
        INSERT INTO activity_weeks AS w (week, posts) SELECT ${
          sql.literal(weekOfId("id"))
        }, count(*) FROM part WHERE counts GROUP BY 1
        ON CONFLICT (week) DO UPDATE SET posts = w.posts + excluded.posts
      )
      SELECT count(*) AS read, max(id) AS last FROM part`
    if (part!.last !== null) yield* sql`UPDATE activity_progress SET counted_to = ${part!.last}`
    return Number(part!.read)
  }))

interface Counted {
  readonly week: bigint
  readonly kind: keyof Omit<WeekActivity, "week">
  readonly count: bigint
}

/** Returns the last twelve weeks, this week first. */
export const activityOf = (sql: SqlClient.SqlClient): Effect.Effect<ReadonlyArray<WeekActivity>, SqlError.SqlError> =>
  Effect.gen(function*() {
    const thisWeek = weekOf(yield* Clock.currentTimeMillis)
    const first = thisWeek - (weeksMax - 1) * weekMillis
    const rows = yield* sql<Counted>`
      SELECT week, 'posts' AS kind, posts AS count FROM activity_weeks WHERE week >= ${BigInt(first)}
      UNION ALL
      SELECT ${sql.literal(weekOfId("id"))}, 'posts', count(*) FROM posts
      WHERE id > (SELECT counted_to FROM activity_progress) AND ${sql.literal(isCounted)} GROUP BY 1
      UNION ALL
      SELECT ${sql.literal(weekOfId("id"))}, 'registrations', count(*) FROM accounts a
      WHERE id >= ${Snowflake.floorAt(first)} AND NOT remote AND ${sql.literal(isPerson("a.id"))} GROUP BY 1
      UNION ALL
      SELECT ${
        sql.literal(weekOfSql("floor(extract(epoch FROM created_at) * 1000)::bigint"))
      }, 'logins', count(DISTINCT account) FROM oauth_tokens
      WHERE created_at >= ${new Date(first)} AND account IS NOT NULL GROUP BY 1`
    const countOf = (week: number, kind: Counted["kind"]): number =>
      rows.reduce((sum, row) => row.kind === kind && Number(row.week) === week ? sum + Number(row.count) : sum, 0)
    return Array.from({ length: weeksMax }, (_, i) => thisWeek - i * weekMillis).map((week) => ({
      week,
      posts: countOf(week, "posts"),
      logins: countOf(week, "logins"),
      registrations: countOf(week, "registrations")
    }))
  })
