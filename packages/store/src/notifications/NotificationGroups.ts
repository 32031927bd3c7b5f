/** Groups of notifications. A group stands in the list once, at its newest notification. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Notification from "@rookery/domain/notifications/Notification"
import { Cache, Effect, Exit } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { type Bound, idMax } from "../db/Paging.ts"
import type { Sql } from "../db/Statement.ts"
import { inline } from "../db/Statement.ts"
import * as MergedKinds from "./MergedKinds.ts"
import {
  columnsAbout,
  emojiColumn,
  importantColumn,
  keyOf,
  notificationOf,
  objectOf,
  ownerOf,
  postAllowedForOwner,
  senderAllowedForOwner,
  type StoredNotification,
  subjectOf,
  visibleToOwner
} from "./NotificationRows.ts"
import { type NotificationGroup, samplesMax } from "./NotificationTypes.ts"
import * as PageSearch from "./PageSearch.ts"
import * as Ranges from "./Ranges.ts"

interface GroupRow {
  readonly id: bigint
  readonly groupKey: string
  readonly kind: number
  readonly object: bigint
  readonly newestId: bigint
  /** At most one more than `exactMax`. It includes the `hidden` ones. */
  readonly size: number
  readonly hidden: number
  readonly sample: ReadonlyArray<AccountId>
  readonly pageMinId: bigint
  readonly pageNewestAt: Date
  readonly emoji: string | null
  readonly isImportant: boolean
}

const groupOf = (row: GroupRow, size: number): NotificationGroup => ({
  groupKey: row.groupKey,
  ...row.emoji && { emoji: row.emoji },
  ...row.isImportant && { isImportant: true },
  kind: Notification.kindOf(row.kind)!,
  object: objectOf(row.object),
  ...subjectOf(row.object),
  newestId: row.newestId,
  count: Math.max(size - row.hidden, 1),
  sample: [...new Set(row.sample)].slice(0, samplesMax),
  pageMinId: row.pageMinId,
  pageMaxId: row.id,
  pageNewestAt: row.pageNewestAt.getTime()
})

/** The statement of a page counts groups up to this size. Larger ones have their own, which is cached. */
const exactMax = 1_000
const sizeMillis = 10_000
const sizesMax = 10_000

type LargeGroup = Ranges.Owner & { readonly groupKey: string }
type SizeOf = (group: LargeGroup) => Sql<number>

const exactSizes = (sql: SqlClient.SqlClient): SizeOf => (large) =>
  Effect.map(
    sql<{ size: number }>`${Ranges.count(sql, large, sql`group_key = ${large.groupKey}`, null)}`,
    ([row]) => row!.size
  )

export const cachedSizes = (sql: SqlClient.SqlClient): Effect.Effect<SizeOf> =>
  Effect.map(
    Cache.makeWith(exactSizes(sql), {
      capacity: sizesMax,
      timeToLive: (exit) => Exit.isSuccess(exit) ? sizeMillis : 0
    }),
    (sizes): SizeOf => (large) => Cache.get(sizes, large)
  )

const withSizes = (sizeOf: SizeOf, owner: Ranges.Owner) => (rows: ReadonlyArray<GroupRow>) =>
  Effect.forEach(rows, (row) =>
    Effect.map(
      row.size > exactMax ? sizeOf({ ...owner, groupKey: row.groupKey }) : Effect.succeed(row.size),
      (size) => groupOf(row, size)
    ))

/**
 * The check of a group's senders ends after this many allowed notifications, or after `exactMax` in all. A lookup for
 * each of a hundred thousand costs too much.
 */
const allowedMax = 100

/** One person can have written all the newest replies. */
const sampled = `[1:CASE WHEN group_heads.kind = ${
  Notification.numberOf("mention")
} THEN ${allowedMax} ELSE ${samplesMax} END]`

const checkedCount = `CASE WHEN count(*) = ${allowedMax} THEN max(position) ELSE least(whole.size, ${exactMax}) END`

/**
 * Describes the group of each row in `group_heads (id, key, kind, object, from_account, created_at)`, which must be visible.
 * The samples and the count leave out people whom the owner blocked or muted, and those whom their policy filtered,
 * unless `includeFiltered`. The page begins at the id `from`. `andShown` has the further conditions for a notification `n` of
 * the group. The statement must have `ownerOf`.
 */
const described = (
  sql: SqlClient.SqlClient,
  owner: Ranges.Owner,
  from: Statement.Fragment,
  andShown: Statement.Fragment
): Statement.Fragment => {
  // A notification that stands alone needs no lookups.
  const inGroup = sql`NOT starts_with(group_heads.key, 'ungrouped-') AND group_key = group_heads.key`
  const withOthers = "whole.size > 1 AND group_key = group_heads.key"
  const oldest = Ranges.read(sql, owner, withOthers, { above: sql`${from} - 1`, oldestFirst: true, limit: 1 })
  return sql`
    SELECT group_heads.id, group_heads.key AS "groupKey", group_heads.kind, group_heads.object, whole.size, newest.*,
      coalesce((SELECT id FROM ${oldest} n), group_heads.id) AS "pageMinId", group_heads.created_at AS "pageNewestAt",
      ${sql.literal(emojiColumn("group_heads", "newest.sample[1]"))}, ${sql.literal(importantColumn("group_heads"))}
    FROM group_heads
    CROSS JOIN LATERAL (${Ranges.count(sql, owner, inGroup, exactMax + 1)}) whole
    CROSS JOIN LATERAL (
      SELECT coalesce(max(id), group_heads.id) AS "newestId", (${
        sql.literal(checkedCount)
      } - count(*))::int AS hidden, coalesce(
        (array_agg(from_account ORDER BY id DESC))${sql.literal(sampled)}, ARRAY[group_heads.from_account]) AS sample
      FROM (
        SELECT n.id, n.from_account, n.position FROM (
          SELECT *, row_number() OVER (ROWS UNBOUNDED PRECEDING) AS position
          FROM ${Ranges.read(sql, owner, withOthers, { limit: exactMax })} n
        ) n WHERE n.id = group_heads.id OR ${sql.literal(senderAllowedForOwner)} ${andShown} LIMIT ${inline(allowedMax)}
      ) allowed
    ) newest
    ORDER BY group_heads.id DESC`
}

/** A head is the newest visible notification of its group. Newer ones are hidden, for example by a muted thread. */
const andOlder = "AND n.id < group_heads.id"

const ownerIn = ({ account, filter }: PageSearch.Search): Ranges.Owner => ({
  account,
  includeFiltered: filter.includeFiltered
})

/** How many groups the walk remembers, to pass their other notifications without a lookup. */
const rememberedMax = 200

/** No sender has two notifications in the group of `one`. */
const isOncePerSender = `one.kind IN (${
  (["favourite", "reblog", "follow"] as const).map(Notification.numberOf).join()
})`

/**
 * CTEs that give `group_heads`: the newest notification of each group, its head, if that is within the bounds. The walk stops
 * at the first notification of each group and at its head. Only heads count for the page.
 */
const walk = (
  sql: SqlClient.SqlClient,
  search: PageSearch.Search,
  source: PageSearch.Source,
  above: Bound
) => {
  const { account, filter, grouped } = search
  const { before: below = idMax, limit, upwards = false } = search.query
  const key = keyOf(sql, grouped)
  const matches = PageSearch.matches(sql, search)
  const ofGroup = filter.from === undefined ? "group_key = one.key" : `group_key = one.key AND NOT ${isOncePerSender}`
  // From the top, the first notification of a group is its head.
  const newer = !upwards && below === idMax && limit <= rememberedMax ? sql`NULL` : sql`(
      SELECT id FROM ${Ranges.read(sql, ownerIn(search), ofGroup, { above: sql`one.id`, where: matches, limit: 1 })} n)`
  const [start, further] = upwards
    ? [above, sql`n.id > walk.id AND n.id < ${below}`]
    : [below, sql`n.id < walk.id AND n.id > ${above}`]
  const remembered = sql.literal(`[1:${rememberedMax}]`)
  // The first row is only the bound. Postgres sets up each copy of `matches` on every call, so there are few.
  return sql`
      WITH RECURSIVE ${ownerOf(sql, account)},
      walk (id, key, kind, object, from_account, created_at, head, seen, heads, found) AS (
        SELECT ${start}::bigint, NULL::text, NULL::smallint, NULL::bigint, NULL::bigint, NULL::timestamptz, NULL::bigint,
          '{}'::text[], '{}'::bigint[], 0
        UNION ALL
        SELECT step.*, (step.key || walk.seen)${remembered}, (step.head || walk.heads)${remembered},
          walk.found + (step.id = step.head)::int
        FROM walk CROSS JOIN LATERAL (
          SELECT one.*, coalesce(${newer}, one.id) AS head FROM (
            SELECT n.id, ${key} AS key, asked.kind, asked.object, n.from_account, n.created_at
            FROM ${source(further)} n ${MergedKinds.asAsked(sql, filter)}
            WHERE ((${key}) <> ALL(walk.seen) OR n.id = ANY(walk.heads)) AND ${matches}
            ORDER BY n.id ${sql.literal(upwards ? "ASC" : "DESC")} LIMIT 1
          ) one OFFSET 0
        ) step
        WHERE walk.found < ${limit}
      ), group_heads AS MATERIALIZED (SELECT id, key, kind, object, from_account, created_at FROM walk WHERE id = head)`
}

/** `select` makes the rows from `group_heads`. */
const find = <Row extends { readonly id: bigint }>(
  sql: SqlClient.SqlClient,
  search: PageSearch.Search,
  select: Statement.Fragment
) =>
  PageSearch.find<Row>(sql, search, {
    scan: (source, after) => sql`${walk(sql, search, source, after)} ${select}`,
    select
  })

export const groups = (sql: SqlClient.SqlClient, sizeOf: SizeOf, search: PageSearch.Search) => {
  const { after: above = 0n, limit, upwards = false } = search.query
  // Clients continue below `page_min_id`, so a page must not reach below a group that it leaves out.
  const bound = sql`${above < idMax ? above + 1n : idMax}::bigint`
  const lowest = upwards
    ? bound
    : sql`(SELECT CASE WHEN count(*) < ${limit} THEN ${bound} ELSE min(id) END FROM group_heads)`
  const owner = ownerIn(search)
  // With a filter for one sender, the head is only the newest notification from that sender.
  const andAllowed = sql.literal(search.filter.from === undefined ? andOlder : `AND ${postAllowedForOwner}`)
  const select = described(sql, owner, lowest, sql`${andAllowed} ${PageSearch.withoutHiddenReplies(sql, search)}`)
  return Effect.flatMap(find<GroupRow>(sql, search, select), withSizes(sizeOf, owner))
}

/** Selects the notifications in `group_heads`. */
export const selectNotifications = (sql: SqlClient.SqlClient, account: AccountId): Statement.Fragment => sql`
  SELECT ${sql.literal(columnsAbout("group_heads"))} FROM group_heads CROSS JOIN ${
    PageSearch.byId(sql, account, "group_heads.id")
  } n
  ORDER BY n.id DESC`

export const heads = (sql: SqlClient.SqlClient, search: PageSearch.Search) =>
  Effect.map(
    find<StoredNotification>(sql, search, selectNotifications(sql, search.account)),
    (rows) => rows.map(notificationOf)
  )

/** The id in the group key of a notification that stands alone. */
export const singleId = (groupKey: string): bigint | undefined => {
  const alone = /^ungrouped-([0-9]{1,18})$/.exec(groupKey)
  return alone === null ? undefined : BigInt(alone[1]!)
}

const withoutHiddenIn = (sql: SqlClient.SqlClient, account: AccountId, groupKey: string): Statement.Fragment =>
  PageSearch.withoutHiddenReplies(sql, {
    account,
    grouped: groupKey.startsWith(Notification.replyGroupPrefix) ? ["mention"] : []
  })

/** Selects the newest visible notifications with this group key. The statement must have `ownerOf`. */
const newestWith = (sql: SqlClient.SqlClient, account: AccountId, groupKey: string, limit: number) => {
  const id = singleId(groupKey)
  const where = sql`${sql.literal(visibleToOwner)} ${withoutHiddenIn(sql, account, groupKey)}`
  if (id !== undefined) return sql`SELECT * FROM notifications n WHERE account = ${account} AND id = ${id} AND ${where}`
  const owner = { account, includeFiltered: true }
  return sql`
    SELECT n.* FROM (${PageSearch.withAllowedPost(sql, owner, [groupKey], {})} OFFSET 0) g,
      LATERAL ${Ranges.read(sql, owner, "group_key = g.group_key", { where, limit })} n`
}

export const group = (sql: SqlClient.SqlClient, sizeOf: SizeOf, account: AccountId, groupKey: string) => {
  const owner = { account, includeFiltered: true }
  const rows = sql<GroupRow>`
    WITH ${ownerOf(sql, account)}, group_heads AS MATERIALIZED (
      SELECT *, ${groupKey}::text AS key FROM (${newestWith(sql, account, groupKey, 1)}) n
    ) ${described(sql, owner, sql`0`, sql`${sql.literal(andOlder)} ${withoutHiddenIn(sql, account, groupKey)}`)}`
  return Effect.map(Effect.flatMap(rows, withSizes(sizeOf, owner)), ([one]) => one)
}

export const groupAccounts = (sql: SqlClient.SqlClient, account: AccountId, groupKey: string, limit: number) =>
  Effect.map(
    sql<{ from: AccountId }>`
      WITH ${ownerOf(sql, account)}
      SELECT from_account AS "from" FROM (${newestWith(sql, account, groupKey, limit)}) n ORDER BY id DESC`,
    (rows) => [...new Set(rows.map((row) => row.from))]
  )
