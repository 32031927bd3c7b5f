/**
 * Counts for the staff's charts. They cover the accounts of this datacenter, and their posts. They read all rows of
 * their time, so they prefer a replica.
 */
import { floorAt } from "@rookery/domain/ids/PastIds"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { Counts, Question } from "@rookery/domain/insights/Insights"
import * as Insights from "@rookery/domain/insights/Insights"
import { Context, Effect } from "effect"
import { SqlClient, type Statement } from "effect/sql"
import { lacksRowInBulk } from "../db/Lookups.ts"
import { operations, type Stored } from "../db/Statement.ts"
import { isPerson } from "../groups/GroupSql.ts"
import { isPublic } from "../posts/AudienceSql.ts"
import { heavyRead } from "../replicas/Routing.ts"
import type { ActivityTable } from "./ActiveDays.ts"

interface Row {
  readonly bucket: string
  readonly count: number
}

/** Most languages or apps in one answer, the largest first. */
const bucketsMax = 200

const queriesFor = (
  sql: SqlClient.SqlClient,
  { from, tag, to }: Insights.Question
): Readonly<Record<Insights.Name, () => Statement.Statement<Row>>> => {
  const dateAt = (millis: number) => sql`${new Date(millis).toISOString().slice(0, 10)}::text::date`
  // As `PastIds.millisOf`.
  const millisOfId = (id: string): string => `least((${id} >> 22) + ${Snowflake.epochMillis}, (${id} >> 22) * 1000)`
  const dayOfId = (id: string) => sql.literal(`(date '1970-01-01' + (${millisOfId(id)} / ${Insights.dayMillis})::int)`)
  const isOwnAndInTime = (column: string) => {
    const id = sql.literal(column)
    return sql`${id} >= ${floorAt(from)} AND ${id} < ${floorAt(to)} AND NOT is_remote(${id})`
  }

  /** `rows` has a column `day`. */
  const perDay = (count: string, rows: Statement.Fragment) => sql<Row>`
    SELECT coalesce(to_char(day, 'YYYY-MM-DD'), ${Insights.total}) AS bucket, coalesce(${
      sql.literal(count)
    }, 0)::float8 AS count
    FROM (${rows}) r GROUP BY ROLLUP (day)`
  const largest = (rows: Statement.Fragment) => sql<Row>`
    SELECT bucket, count(*)::float8 AS count FROM (${rows}) r GROUP BY bucket ORDER BY 2 DESC LIMIT ${bucketsMax}`

  const activityIn = (table: ActivityTable) => sql`
    SELECT account, month + n AS day FROM ${sql.literal(table)} activity, generate_series(0, 30) n
    WHERE month > ${dateAt(from)} - 31 AND month < ${dateAt(to)} AND (days >> n) & 1 = 1 AND NOT is_remote(account)
      AND month + n >= ${dateAt(from)} AND month + n < ${dateAt(to)}
      AND ${sql.literal(lacksRowInBulk("sign_ups u", "u.account = activity.account AND u.pending"))}`
  const members = sql.literal(`accounts a WHERE NOT remote AND disabled_at IS NULL AND ${isPerson("a.id")}`)
  const joined = sql`SELECT id, ${dayOfId("id")} AS day FROM ${members} AND ${isOwnAndInTime("id")}`
  const posts = sql`
    SELECT id, language, app, ${dayOfId("id")} AS day FROM posts
    WHERE ${isOwnAndInTime("id")} AND repost_of IS NULL AND deleted_at IS NULL`
  const uses = sql`
    SELECT post_id, author, ${dayOfId("post_id")} AS day FROM post_tags
    WHERE tag = ${tag} AND ${sql.literal(isPublic())} AND ${isOwnAndInTime("post_id")}`
  const reportsBy = (column: string) => {
    const at = sql.literal(column)
    return sql`
      SELECT timezone('UTC', ${at})::date AS day FROM reports
      WHERE ${at} >= ${new Date(from)} AND ${at} < ${new Date(to)} AND NOT is_remote(target)`
  }
  const cohorts = (frequency: Insights.Frequency) => {
    const periodOf = (day: string) =>
      sql.literal(`to_char(date_trunc('${frequency}', ${day}::timestamp), 'YYYY-MM-DD')`)
    return sql<Row>`
      WITH joined AS (${joined})
      SELECT ${periodOf("day")} AS bucket, count(*)::float8 AS count FROM joined GROUP BY 1
      UNION ALL
      SELECT ${periodOf("j.day")} || ' ' || ${periodOf("a.day")}, count(DISTINCT j.id)
      FROM joined j JOIN (${activityIn("active_days")}) a ON a.account = j.id GROUP BY 1`
  }

  return {
    active_users: () => perDay("count(DISTINCT account)", activityIn("active_days")),
    active_app_users: () => perDay("count(DISTINCT account)", activityIn("app_active_days")),
    new_users: () => perDay("count(*)", joined),
    statuses: () => perDay("count(*)", posts),
    interactions: () =>
      perDay(
        "sum(likes + reposts + replies)",
        sql`SELECT *, ${dayOfId("post_id")} AS day FROM post_counts WHERE ${isOwnAndInTime("post_id")}`
      ),
    opened_reports: () => perDay("count(*)", reportsBy("created_at")),
    resolved_reports: () => perDay("count(*)", reportsBy("resolved_at")),
    tag_accounts: () => perDay("count(DISTINCT author)", uses),
    tag_uses: () => perDay("count(*)", uses),
    members: () => sql<Row>`
      SELECT ${Insights.total}::text AS bucket, count(*)::float8 AS count FROM ${members} AND id < ${floorAt(to)}`,
    languages: () => largest(sql`SELECT coalesce(language, 'und') AS bucket FROM (${posts}) p`),
    tag_languages: () =>
      largest(sql`SELECT coalesce(language, 'und') AS bucket FROM (${uses}) u JOIN (${posts}) p ON p.id = u.post_id`),
    sources: () => largest(sql`SELECT a.name AS bucket FROM (${posts}) p JOIN oauth_apps a ON a.id = p.app`),
    space: () =>
      sql<Row>`SELECT ${Insights.total}::text AS bucket, pg_database_size(current_database())::float8 AS count`,
    day_cohorts: () => cohorts("day"),
    month_cohorts: () => cohorts("month")
  }
}

export const make = Effect.map(SqlClient.SqlClient, (sql) => ({
  ...operations("InsightStore", {
    postgresVersion: Effect.map(
      sql<{ version: string }>`SELECT split_part(current_setting('server_version'), ' ', 1) AS version`,
      ([row]) => row!.version
    )
  }),
  /**
   * Daily counts also have the bucket `total`. `members` and `space` (bytes) have only that: the members at the end of
   * the time, and the size of the database now. Cohorts have a bucket `JOINED` for the size of each, and `JOINED
   * PERIOD` for those of them who were active in a period.
   */
  count: (question: Question): Stored<Counts> =>
    Effect.map(
      heavyRead(sql, "InsightStore.count", queriesFor(sql, question)[question.name]()),
      (rows) => new Map(rows.map(({ bucket, count }) => [bucket, count]))
    )
}))

export class InsightStore extends Context.Service<InsightStore>()("rookery/store/InsightStore", { make }) {}
