/**
 * Groups of notifications. A group stands in the list once, at its newest notification. The query jumps from group to
 * group, so that even a group of a hundred thousand is a single step.
 */
import type { AccountId } from "@rookery/domain/internal/ids/Ids"
import type { NotificationKind } from "@rookery/domain/internal/notifications/Notification"
import * as Notification from "@rookery/domain/internal/notifications/Notification"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { idMax } from "../db/Paging.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import * as MergedKinds from "./MergedKinds.ts"
import {
  columnsAbout,
  emojiColumn,
  importantColumn,
  kindNumbers,
  matchesFilter,
  notificationOf,
  objectOf,
  ownerOf,
  senderAllowedForOwner,
  type StoredNotification,
  subjectOf,
  visibleCondition,
  visibleToOwner
} from "./NotificationRows.ts"
import { type NotificationFilter, type NotificationGroup, samplesMax } from "./NotificationTypes.ts"

interface GroupRow {
  readonly groupKey: string
  readonly kind: number
  readonly object: bigint
  readonly newestId: bigint
  readonly count: bigint
  readonly sample: ReadonlyArray<AccountId>
  readonly pageMinId: bigint
  readonly pageMaxId: bigint
  readonly pageNewestAt: Date
  readonly emoji: string | null
  readonly isImportant: boolean
}

const groupOf = ({ emoji, isImportant, ...row }: GroupRow): NotificationGroup => ({
  ...row,
  ...emoji && { emoji },
  ...isImportant && { isImportant },
  kind: Notification.kinds[row.kind]!,
  object: objectOf(row.object),
  ...subjectOf(row.object),
  count: Number(row.count),
  pageNewestAt: row.pageNewestAt.getTime()
})

/** The group key of the notification `n`. */
const keyOf = (
  sql: SqlClient.SqlClient,
  grouped: ReadonlyArray<NotificationKind>
): Statement.Fragment => sql`CASE WHEN n.group_key IS NOT NULL AND n.kind = ANY(${
  kindNumbers(grouped)
}) THEN n.group_key
    ELSE 'ungrouped-' || n.id END`

/** `n` is in the group of `reps`. An ungrouped notification needs no lookup. */
const inGroup = (sql: SqlClient.SqlClient, account: AccountId): Statement.Fragment =>
  sql`NOT starts_with(reps.key, 'ungrouped-') AND n.account = ${account} AND n.group_key = reps.key AND NOT n.dismissed`

/**
 * So many notifications of a group are checked for its count and its samples. A lookup for each of a hundred thousand
 * costs too much.
 */
const checkedMax = 100

/**
 * Describes the group of each row in `reps (id, key, kind, object, from_account, created_at)`, which must be visible.
 * The samples and the count leave out people whom the owner blocked or muted, and those whom their policy filtered,
 * unless `includeFiltered`. The page begins at the id `from`. The statement must have `ownerOf`.
 */
const described = (
  sql: SqlClient.SqlClient,
  account: AccountId,
  from: Statement.Fragment,
  includeFiltered: boolean
): Statement.Fragment => {
  const isIncluded = sql`(${includeFiltered} OR NOT n.filtered)`
  return sql`
    SELECT reps.key AS "groupKey", reps.kind, reps.object, whole."newestId", newest.sample,
      greatest(whole.count - newest.hidden, 1) AS count,
      whole."pageMinId", reps.id AS "pageMaxId", reps.created_at AS "pageNewestAt",
      ${sql.literal(emojiColumn("reps", "newest.sample[1]"))}, ${sql.literal(importantColumn("reps"))}
    FROM reps
    CROSS JOIN LATERAL (
      SELECT coalesce(max(n.id) FILTER (WHERE ${isIncluded}), reps.id) AS "newestId",
        count(*) FILTER (WHERE ${isIncluded}) AS count,
        coalesce(min(n.id) FILTER (WHERE n.id >= ${from}), reps.id) AS "pageMinId"
      FROM notifications n WHERE ${inGroup(sql, account)}
    ) whole
    CROSS JOIN LATERAL (
      SELECT count(*) FILTER (WHERE NOT is_allowed) AS hidden, coalesce(
        (array_agg(from_account ORDER BY id DESC) FILTER (WHERE is_allowed))${sql.literal(`[1:${samplesMax}]`)},
        ARRAY[reps.from_account]) AS sample
      FROM (
        SELECT n.id, n.from_account, n.id = reps.id OR ${
          sql.literal(senderAllowedForOwner)
        } AS is_allowed FROM notifications n
        WHERE whole.count > 1 AND ${inGroup(sql, account)} AND ${isIncluded}
        ORDER BY n.id DESC LIMIT ${checkedMax}
      ) checked
    ) newest
    ORDER BY reps.id DESC`
}

/** How many groups the walk remembers, to pass their other notifications without a lookup. */
const rememberedMax = 200

/**
 * CTEs that give `reps`: the newest notification of each group, its head, if that is within the bounds. The walk stops
 * at the first notification of each group and at its head. Only heads count for the page.
 */
const walk = (
  sql: SqlClient.SqlClient,
  account: AccountId,
  filter: NotificationFilter,
  { after: above = 0n, before: below = idMax, limit, upwards = false }: CursorQuery,
  grouped: ReadonlyArray<NotificationKind>
) => {
  const key = keyOf(sql, grouped)
  const matches = matchesFilter(sql, account, filter, visibleToOwner)
  // From the top, the first notification of a group is its head.
  const newer = !upwards && below === idMax && limit <= rememberedMax ? sql`NULL` : sql`(
      SELECT n.id FROM notifications n
      WHERE ${matches} AND n.group_key = one.key AND n.id > one.id ORDER BY n.id DESC LIMIT 1)`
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
            FROM notifications n ${MergedKinds.asAsked(sql, filter)}
            WHERE ${further} AND ((${key}) <> ALL(walk.seen) OR n.id = ANY(walk.heads)) AND ${matches}
            ORDER BY n.id ${sql.literal(upwards ? "ASC" : "DESC")} LIMIT 1
          ) one OFFSET 0
        ) step
        WHERE walk.found < ${limit}
      ), reps AS MATERIALIZED (SELECT id, key, kind, object, from_account, created_at FROM walk WHERE id = head)`
}

export const groups = (
  sql: SqlClient.SqlClient,
  account: AccountId,
  filter: NotificationFilter,
  query: CursorQuery,
  grouped: ReadonlyArray<NotificationKind>
) => {
  const { after: above = 0n, limit, upwards = false } = query
  // Clients continue below `page_min_id`, so a page must not reach below a group that it leaves out.
  const bound = sql`${above < idMax ? above + 1n : idMax}::bigint`
  const lowest = upwards ? bound : sql`(SELECT CASE WHEN count(*) < ${limit} THEN ${bound} ELSE min(id) END FROM reps)`
  return Effect.map(
    sql<GroupRow>`${walk(sql, account, filter, query, grouped)} ${
      described(sql, account, lowest, filter.includeFiltered)
    }`,
    (rows) => rows.map(groupOf)
  )
}

export const heads = (
  sql: SqlClient.SqlClient,
  account: AccountId,
  filter: NotificationFilter,
  query: CursorQuery,
  grouped: ReadonlyArray<NotificationKind>
) =>
  Effect.map(
    sql<StoredNotification>`
      ${walk(sql, account, filter, query, grouped)}
      SELECT ${sql.literal(columnsAbout("reps"))} FROM reps
      CROSS JOIN LATERAL (SELECT * FROM notifications WHERE account = ${account} AND id = reps.id LIMIT 1) n
      ORDER BY n.id DESC`,
    (rows) => rows.map(notificationOf)
  )

/** Condition: the notification `n` has this group key, alone or in a group. */
const keyed = (sql: SqlClient.SqlClient, account: AccountId, groupKey: string): Statement.Fragment => {
  const alone = /^ungrouped-([0-9]{1,18})$/.exec(groupKey)
  return alone === null
    ? sql`n.account = ${account} AND n.group_key = ${groupKey}`
    : sql`n.account = ${account} AND n.id = ${BigInt(alone[1]!)}::bigint`
}

export const group = (sql: SqlClient.SqlClient, account: AccountId, groupKey: string) =>
  Effect.map(
    sql<GroupRow>`
      WITH ${ownerOf(sql, account)}, reps AS MATERIALIZED (
        SELECT n.id, ${groupKey}::text AS key, n.kind, n.object, n.from_account, n.created_at FROM notifications n
        WHERE ${keyed(sql, account, groupKey)} AND ${sql.literal(visibleCondition)} ORDER BY n.id DESC LIMIT 1
      )
      ${described(sql, account, sql`0`, true)}`,
    ([row]) => row && groupOf(row)
  )

export const groupAccounts = (sql: SqlClient.SqlClient, account: AccountId, groupKey: string, limit: number) =>
  Effect.map(
    sql<{ from: AccountId }>`
      SELECT n.from_account AS "from" FROM notifications n
      WHERE ${keyed(sql, account, groupKey)} AND ${sql.literal(visibleCondition)} ORDER BY n.id DESC LIMIT ${limit}`,
    (rows) => rows.map((row) => row.from)
  )

export const dismissGroup = (sql: SqlClient.SqlClient, account: AccountId, groupKey: string) =>
  Effect.map(
    sql`
      UPDATE notifications n SET dismissed = true, withdrawn = false
      WHERE ${keyed(sql, account, groupKey)} AND (n.withdrawn OR NOT n.dismissed) RETURNING 1`,
    (rows) => rows.length > 0
  )

/** Maximum number of unread notifications to read when counting their groups. */
const unreadRowsMax = 10_000

export const unreadGroups = (
  sql: SqlClient.SqlClient,
  account: AccountId,
  filter: NotificationFilter,
  above: Statement.Fragment,
  grouped: ReadonlyArray<NotificationKind>,
  limit: number
) =>
  Effect.map(
    sql<{ count: bigint }>`
      SELECT least(count(DISTINCT key), ${BigInt(limit)}) AS count FROM (
        SELECT ${keyOf(sql, grouped)} AS key FROM notifications n
        WHERE ${matchesFilter(sql, account, filter)} AND n.id > ${above} LIMIT ${unreadRowsMax}
      ) unread`,
    ([row]) => Number(row!.count)
  )
