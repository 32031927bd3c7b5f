/** Daily usage of hashtags and links. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { lacksRowInBulk } from "../db/Lookups.ts"
import { texts } from "../db/Statement.ts"
import { isSuspended } from "../moderation/sanctions/Restrictions.ts"
import { isPublic } from "../posts/AudienceSql.ts"
import * as Share from "../posts/Share.ts"

/** Usage of a tag in public posts on one day. */
export interface TagUsageDay {
  /** Midnight UTC, in milliseconds since 1970. */
  readonly day: number
  readonly uses: number
  readonly accounts: number
}

/** The days of each hashtag or link, today first. */
export type Usages = ReadonlyMap<string, ReadonlyArray<TagUsageDay>>

const dayMillis = 86_400_000
const usageDays = 7
/** Maximum number of posts to count for one tag, the newest first. */
const usageMax = 100_000

interface Row {
  readonly tag: string
  readonly day: bigint
  readonly uses: bigint
  readonly accounts: bigint
}

/** Adds what other datacenters have counted, on the days of `local`. Each account posts in one datacenter only. */
export const withOthers = (local: Usages, others: ReadonlyArray<Usages>): Usages =>
  new Map(Array.from(local, ([key, days]) => {
    const all = others.flatMap((usages) => usages.get(key) ?? [])
    const add = (a: TagUsageDay, b: TagUsageDay): TagUsageDay =>
      a.day === b.day ? { day: a.day, uses: a.uses + b.uses, accounts: a.accounts + b.accounts } : a
    return [key, days.map((day) => all.reduce(add, day))]
  }))

/** Average number of accounts a day, without today. */
export const accountsPerDay = (days: ReadonlyArray<TagUsageDay>): number =>
  days.slice(1).reduce((sum, day) => sum + day.accounts, 0) / Math.max(1, days.length - 1)

/** Conditions on a use `t`. A request looks up each author. For a week of all trends, one hash costs far less. */
export const isByActiveAuthor = {
  each: `NOT ${isSuspended("t.author")}`,
  inBulk: lacksRowInBulk("authors suspended", "suspended.account = t.author AND suspended.disabled")
} as const

/**
 * Returns the usage of each key on the last seven days, today first. `now` is in milliseconds since 1970. `uses` is a
 * table `t` with a `WHERE` clause that selects the uses of `w.tag`.
 */
export const dailyUsages = (
  sql: SqlClient.SqlClient,
  tags: ReadonlyArray<string>,
  now: number,
  uses: string,
  share: Share.Share = "unasked",
  isCounted: string = isByActiveAuthor.each
): Effect.Effect<Usages, SqlError.SqlError> => {
  const today = Math.floor(now / dayMillis)
  const days = Array.from({ length: usageDays }, (_, i) => (today - i) * dayMillis)
  const floor = Snowflake.floorAt(days[usageDays - 1]!)
  // Each key is grouped alone, so that Postgres sorts only numbers.
  const rows = sql<Row>`
    SELECT w.tag, d.* FROM unnest(${texts(tags)}) AS w (tag) CROSS JOIN LATERAL (
      SELECT ((u.post_id >> 22) + ${BigInt(Snowflake.epochMillis)}) / ${BigInt(dayMillis)} AS day,
        count(*) AS uses, count(DISTINCT u.author) AS accounts
      FROM (
        SELECT post_id, author FROM ${sql.literal(uses)} AND t.post_id >= ${floor}
          AND ${sql.literal(Share.isIn(share, "t.post_id"))} AND ${sql.literal(isCounted)}
        ORDER BY post_id DESC LIMIT ${usageMax}
      ) u GROUP BY 1
    ) d`
  return Effect.map(rows, (found) => {
    const byDay = new Map(found.map((row) => [`${Number(row.day) * dayMillis} ${row.tag}`, row]))
    return new Map(tags.map((tag) => [
      tag,
      days.map((day): TagUsageDay => {
        const row = byDay.get(`${day} ${tag}`)
        return { day, uses: Number(row?.uses ?? 0n), accounts: Number(row?.accounts ?? 0n) }
      })
    ]))
  })
}

export const tagUsages = (
  sql: SqlClient.SqlClient,
  tags: ReadonlyArray<string>,
  now: number,
  share?: Share.Share,
  isCounted?: string
): Effect.Effect<Usages, SqlError.SqlError> =>
  dailyUsages(sql, tags, now, `post_tags t WHERE t.tag = w.tag AND ${isPublic("t")}`, share, isCounted)
