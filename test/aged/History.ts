/** The past of an ordinary server: many partitions with few posts each, by the bystanders of the hot data set. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Archive from "@rookery/store/archive/Archive"
import type { Names } from "@rookery/testkit/hot/Names"
import * as Rows from "@rookery/testkit/hot/Rows"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Months from "../bench/million/Months.ts"

export interface Shape {
  readonly months: number
  readonly members: number
  readonly posts: number
}

const dayMillis = 86_400_000
/** Ids begin in 2025, so an old partition stands for a month but spans only these days. */
const partitionMillis = 4 * dayMillis
/** `Months.add` leaves this period alone. */
const recentMillis = 60 * dayMillis

export const addPartitions = (sql: SqlClient.SqlClient, { months }: Shape, now: number) =>
  Months.add(sql, months, now, partitionMillis)

/** Of five posts, one has a like, one a hashtag and one a mention; one is a reply, and one a repost. */
const period = ({ bystanderIds }: Names, members: number, posts: number, from: number, to: number) => {
  const count = posts / 5
  const id = (kind: number) =>
    `(${Snowflake.floorAt(from)} + (n::bigint * ${Math.floor((to - from) / count)} << 22) + ${kind})`
  const person = (offset: number) => bystanderIds.sql(`(n * 7 + ${offset}) % ${members}`)
  const post = (kind: number) => ({ id: id(kind), author: person(kind) })
  return [
    Rows.posts(count, { ...post(0), text: "'Notes of day ' || n" }),
    Rows.posts(count, { ...post(1), text: "'In the garden'", tag: "'topic' || n % 50" }),
    Rows.posts(count, { ...post(2), text: "'See you soon'", mentions: bystanderIds.sql(`(i.id >> 22) % ${members}`) }),
    Rows.posts(count, { ...post(3), text: "'Quite so'", replyTo: id(0) }),
    Rows.posts(count, { ...post(4), repostOf: id(1) }),
    Rows.likes(count, person(6), id(0))
  ]
}

/** Statements for the old partitions. Housekeeping has deleted the notifications and engagements of that time. */
export const oldPosts = (names: Names, { members, months, posts }: Shape, now: number): ReadonlyArray<string> => {
  const end = now - recentMillis
  return posts === 0 ? [] : [
    ...period(names, members, posts, end - months * partitionMillis, end),
    `DELETE FROM notifications WHERE object BETWEEN 1 AND ${Snowflake.floorAt(end)}`,
    `DELETE FROM engagements WHERE post_id < ${Snowflake.floorAt(end)}`
  ]
}

export const recentPosts = (names: Names, members: number, posts: number, now: number): ReadonlyArray<string> =>
  period(names, members, posts, now - recentMillis, now - 3_600_000)

/** Archives the older half of the partitions. */
export const archive = (sql: SqlClient.SqlClient, { months }: Shape, now: number) =>
  Archive.step(Snowflake.floorAt(now - recentMillis - months / 2 * partitionMillis)).pipe(
    Effect.repeat({ until: ({ did }) => did === "idle" }),
    Effect.provideService(SqlClient.SqlClient, sql)
  )
