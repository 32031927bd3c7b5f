/**
 * Finds a page of notifications in one of three ways. A *scan* reads them in order, and pays for each that it passes: the
 * rest of a group, other kinds, dismissed ones, those of a deleted post. A *merge* reads the start of each group and
 * kind, and pays for each group that the person has. A *selection* reads all those of the wanted kinds or sender, and
 * scans only these. Nobody knows beforehand which is cheapest, so they are tried in turn with a growing budget.
 * For nearly everybody, the first scan is enough.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { groupable, type NotificationKind, replyGroupPrefix } from "@rookery/domain/notifications/Notification"
import { Effect } from "effect"
import type { SqlClient, SqlError, Statement } from "effect/sql"
import { type Bound, type CursorQuery, idMax, pageBy } from "../db/Paging.ts"
import { int8s, texts } from "../db/Statement.ts"
import type { ShownTo, WithShownTo } from "../posts/ShownTo.ts"
import { readUpTo } from "./Markers.ts"
import * as MergedKinds from "./MergedKinds.ts"
import {
  hasVisiblePost,
  isGroupedReply,
  isNoHiddenReply,
  keyOf,
  kindNumbers,
  matchesFilter,
  opensRequest,
  ownerOf,
  postAllowedForOwner,
  visibleToOwner
} from "./NotificationRows.ts"
import type { NotificationFilter } from "./NotificationTypes.ts"
import * as Ranges from "./Ranges.ts"

export interface Query extends CursorQuery, WithShownTo {
  /** Whether the person's marker replaces `after`. The statement of the page reads it. */
  readonly unreadOnly?: boolean
}

export interface Search {
  readonly account: AccountId
  readonly filter: NotificationFilter
  readonly query: Query
  /** A group of these kinds is one entry, at its newest notification. Of mentions, only replies have groups. */
  readonly grouped: ReadonlyArray<NotificationKind>
}

/** Notifications that the first scan may pass, and the factor from one budget to the next. */
const firstBudget = 400
const growth = 4

/** A merge pays about as much for a group as a scan for so many notifications. */
const rowsPerGroup = 4

/** Returns `AND …` if the search groups replies. The statement must have `ownerOf`. */
export const withoutHiddenReplies = (
  sql: SqlClient.SqlClient,
  { account, grouped }: Pick<Search, "account" | "grouped">
): Statement.Fragment => grouped.includes("mention") ? sql`AND ${isNoHiddenReply(sql, account)}` : sql``

/** Condition: the search wants the notification `n`. The statement must have `ownerOf`. */
export const matches = (
  sql: SqlClient.SqlClient,
  search: Search
): Statement.Fragment => sql`${matchesFilter(sql, search.account, search.filter, visibleToOwner)}
    AND ${hasVisiblePost(sql, search.query.shownTo)} ${withoutHiddenReplies(sql, search)}`

/** Joins a notification that exists. Only the primary key has this order. */
export const byId = (sql: SqlClient.SqlClient, account: AccountId, id: string): Statement.Fragment =>
  sql`LATERAL (SELECT * FROM notifications WHERE account = ${account} AND id >= ${sql.literal(id)} ORDER BY id LIMIT 1)`

/**
 * A subquery for a scan: the person's notifications `n` within `bounds`, in the order of the search. Put other conditions
 * outside. If the planner sees what they cost, it may read whole indexes to check fewer rows, and then check and sort all
 * of those. The limit changes no result, but makes it choose a plan that delivers the first row early.
 */
export const inOrder = (
  sql: SqlClient.SqlClient,
  { account, query }: Search,
  bounds: Statement.Fragment
): Statement.Fragment => sql`(
  SELECT * FROM notifications n WHERE n.account = ${account} AND ${bounds}
  ORDER BY n.id ${sql.literal(query.upwards === true ? "ASC" : "DESC")} LIMIT ${idMax})`

const ofGroup = "group_key = g.group_key"

/**
 * Selects those of the groups that their post does not hide. The oldest notification `n` within the bounds decides,
 * since muting a thread hides only later ones.
 */
export const withAllowedPost = (
  sql: SqlClient.SqlClient,
  owner: Ranges.Owner,
  keys: ReadonlyArray<string>,
  bounds: { readonly above?: bigint; readonly below?: bigint },
  shownTo?: ShownTo
): Statement.Fragment => sql`
  SELECT n.group_key, n.kind FROM unnest(${texts(keys)}) g (group_key),
    LATERAL ${Ranges.read(sql, owner, ofGroup, { ...bounds, oldestFirst: true, limit: 1 })} n
  WHERE (${sql.literal(`${isGroupedReply} OR ${postAllowedForOwner}`)} AND ${hasVisiblePost(sql, shownTo)})`

/**
 * CTEs that give `group_heads (id, key, kind, object, from_account, created_at)`: the entries of the page. In `of_groups`,
 * `waiting` has the next entry of each group. Each step takes the first of them, and puts its successor there.
 */
const merge = (sql: SqlClient.SqlClient, search: Search, keys: ReadonlyArray<string>) => {
  const { account, filter, grouped, query } = search
  const { after: above = 0n, before: below = idMax, limit, shownTo, upwards = false } = query
  const owner = { account, includeFiltered: filter.includeFiltered }
  const where = matches(sql, search)
  const first = { above, below, oldestFirst: upwards, where, limit: 1 }
  const next = { ...first, [upwards ? "above" : "below"]: sql`g.id` }
  const ofKind = "group_key IS NULL AND kind = k.kind AND (merged IS NULL) = k.is_plain"
  const isOneEntry = sql`g.kind = ANY(${kindNumbers(grouped)})`
  // The ranges have no dismissed notifications.
  const clearedMessages = opensRequest(filter) ?
    sql`UNION ALL
      SELECT id FROM (
        SELECT * FROM notifications WHERE account = ${account} AND from_account = ${filter.from} AND filtered OFFSET 0
      ) n WHERE n.dismissed AND ${where}` :
    sql``
  const singleReplies = filter.kinds.includes("mention") && !grouped.includes("mention")
    ? sql`UNION ALL SELECT id FROM ${Ranges.read(sql, owner, Ranges.groupedReplies, { ...first, limit })} n`
    : sql``
  return sql`
    WITH RECURSIVE ${ownerOf(sql, account)}, wanted_groups AS MATERIALIZED (
      ${withAllowedPost(sql, owner, keys, { above, below }, shownTo)} AND n.kind = ANY(${kindNumbers(filter.kinds)})
    ), starts AS (
      SELECT n.id FROM wanted_groups g, LATERAL ${Ranges.read(sql, owner, ofGroup, { above, where, limit: 1 })} n
      WHERE ${isOneEntry}
      UNION ALL
      SELECT n.id FROM wanted_groups g, LATERAL ${Ranges.read(sql, owner, ofGroup, first)} n WHERE NOT ${isOneEntry}
    ), of_groups (id, waiting) AS (
      SELECT NULL::bigint, ARRAY(SELECT id FROM starts WHERE ${pageBy(sql, "id", query)})
      UNION ALL
      SELECT g.id, array_remove(waiting, g.id)
        || ARRAY(SELECT id FROM ${Ranges.read(sql, owner, ofGroup, next)} n WHERE NOT ${isOneEntry})
      FROM of_groups, ${byId(sql, account, `(SELECT ${upwards ? "min" : "max"}(one) FROM unnest(waiting) one)`)} g
    ), entries AS (
      (SELECT id FROM of_groups OFFSET 1 LIMIT ${limit})
      UNION ALL
      SELECT n.id FROM (
        SELECT unnest(${kindNumbers(filter.kinds)}), true UNION SELECT unnest(${
          kindNumbers(MergedKinds.merging)
        }), false
      ) k (kind, is_plain), LATERAL ${Ranges.read(sql, owner, ofKind, { ...first, limit })} n
      ${singleReplies} ${clearedMessages}
    ), group_heads AS MATERIALIZED (
      SELECT n.id, ${keyOf(sql, grouped)} AS key, asked.kind, asked.object, n.from_account, n.created_at
      FROM (SELECT id FROM entries WHERE ${pageBy(sql, "id", query)}) page
      CROSS JOIN ${byId(sql, account, "page.id")} n ${MergedKinds.asAsked(sql, filter)}
    )`
}

/** The groups for a merge. Undefined if there are more than `groupsMax`, or while an upgrade builds the indexes. */
const groupsToMerge = (sql: SqlClient.SqlClient, { account, filter, grouped }: Search, groupsMax: number) => {
  const wantsReplies = filter.kinds.includes("mention") && grouped.includes("mention")
  const wantsSingleReplies = filter.kinds.includes("mention") && !wantsReplies
  const needed = Ranges.indexes.filter((index) => wantsSingleReplies || index !== Ranges.indexOfReplies)
  const prefixes = filter.kinds.filter((kind) => groupable.includes(kind)).map((kind) => `${kind}-`)
  if (wantsReplies) prefixes.push(replyGroupPrefix)
  return Effect.map(
    sql<{ keys: ReadonlyArray<string> }>`
      SELECT ARRAY(${Ranges.groupKeys(sql, account, prefixes, groupsMax + 1)}) AS keys WHERE (
        SELECT bool_and(EXISTS (SELECT FROM pg_index WHERE indexrelid = to_regclass(name) AND indisvalid OFFSET 0))
        FROM unnest(${texts(needed.map(({ name }) => name))}) name)`,
    ([row]) => row !== undefined && row.keys.length <= groupsMax ? row.keys : undefined
  )
}

/** A filter that keeps all of these kinds leaves too many notifications for a selection. */
const frequentKinds: ReadonlyArray<NotificationKind> = ["favourite", "reblog", "follow", "mention"]

/**
 * The ids for a selection. Undefined if there are more than `idsMax`. The order makes Postgres read `notifications_once`.
 * That index has the sender last, so it passes the other senders' entries, but about 150 in a page and without their rows.
 */
const idsToSelect = (sql: SqlClient.SqlClient, { account, filter }: Search, idsMax: number) => {
  if (filter.from === undefined && frequentKinds.every((kind) => filter.kinds.includes(kind))) return Effect.undefined
  const mayBeMerged = MergedKinds.merging.some((kind) => filter.kinds.includes(kind))
  const kinds = mayBeMerged ? [...filter.kinds, ...MergedKinds.merging] : filter.kinds
  return Effect.map(
    sql<{ ids: ReadonlyArray<bigint> }>`
      SELECT ARRAY(
        SELECT id FROM notifications WHERE account = ${account} AND kind = ANY(${kindNumbers(kinds)})
          ${filter.from === undefined ? sql`` : sql`AND from_account = ${filter.from}`}
        ORDER BY kind, object LIMIT ${idsMax + 1}) AS ids`,
    ([row]) => row!.ids.length <= idsMax ? row!.ids : undefined
  )
}

/** Both select the same rows, with an `id`. */
interface Statements {
  /** A scan of the notifications `n` above `after` that meet the condition. */
  readonly scan: (isWithinBudget: Statement.Fragment, after: Bound) => Statement.Fragment
  /** Follows the CTEs `owner` and `group_heads`. */
  readonly select: Statement.Fragment
}

/** Returns the page, newest first. The rounds end when the budget covers all the person's notifications, at the latest. */
export const find = Effect.fnUntraced(function*<Row extends { readonly id: bigint }>(
  sql: SqlClient.SqlClient,
  search: Search,
  { scan, select }: Statements
): Effect.fn.Return<ReadonlyArray<Row>, SqlError.SqlError> {
  const { account, query } = search
  const isWithinBudget = query.upwards === true
    ? sql`n.id < coalesce((TABLE edge), ${idMax})`
    : sql`n.id > coalesce((TABLE edge), 0)`
  const start = query.unreadOnly === true ? readUpTo(sql, account) : query.after ?? 0n
  const after = sql`(TABLE lowest)`
  for (let budget = firstBudget;; budget *= growth) {
    // An empty page is one row of nulls.
    const scanned = yield* sql<Row & { readonly isCut: boolean; readonly after: bigint }>`
      WITH lowest AS MATERIALIZED (SELECT ${start}::bigint), edge AS MATERIALIZED (
        SELECT id FROM notifications WHERE account = ${account} AND ${pageBy(sql, "id", { ...query, after, limit: 1 })}
        OFFSET ${query.limit + budget})
      SELECT * FROM (SELECT EXISTS (TABLE edge) AS "isCut", ${after} AS after) bounds
      LEFT JOIN (${scan(isWithinBudget, after)}) page ON true
      ORDER BY page.id DESC`
    const rows = scanned.filter(({ id }) => id !== null)
    if (rows.length === query.limit || !scanned[0]!.isCut) return rows
    const bounded = { ...search, query: { ...query, after: scanned[0]!.after } }
    const byMerge = Effect.map(
      groupsToMerge(sql, search, budget / rowsPerGroup),
      (keys) => keys && sql<Row>`${merge(sql, bounded, keys)} ${select}`
    )
    const bySelection = Effect.map(
      idsToSelect(sql, search, budget * growth),
      (ids) =>
        ids &&
        sql<Row>`SELECT * FROM (${scan(sql`n.id = ANY(${int8s(ids)})`, bounded.query.after)}) page ORDER BY id DESC`
    )
    // A merge passes the notifications of all other senders.
    for (const way of search.filter.from === undefined ? [byMerge, bySelection] : [bySelection, byMerge]) {
      const page = yield* way
      if (page !== undefined) return yield* page
    }
  }
})
