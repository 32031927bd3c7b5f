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
import { texts } from "../db/Statement.ts"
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

/** Notifications that the first scan may pass, more for a page above 100, and the factor from one budget to the next. */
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

/** Makes a subquery for the notifications `n` within the bounds, in the order of the search. */
export type Source = (bounds: Statement.Fragment) => Statement.Fragment

/** Both select the same rows, with an `id`. */
interface Statements {
  /** A scan of the source's notifications above `after`. */
  readonly scan: (source: Source, after: Bound) => Statement.Fragment
  /** Follows the CTEs `owner` and `group_heads`. */
  readonly select: Statement.Fragment
}

/** What each row of a scan also has. An empty page is one row that has only this. */
interface Attempt {
  /** Whether the budget was too small for all the notifications that the scan might need. */
  readonly isCut: boolean
  readonly after: bigint
}

/** The notifications that one attempt scans. */
interface Supply {
  /** They may use the lower bound `TABLE lowest`. */
  readonly ctes: Statement.Fragment
  readonly isCut: Statement.Fragment
  readonly source: Source
}

const directionOf = (sql: SqlClient.SqlClient, { upwards }: Query): Statement.Fragment =>
  sql.literal(upwards === true ? "ASC" : "DESC")

/**
 * The first notifications in order. The scan's own conditions stay outside the subquery: if the planner sees what they cost,
 * it may read whole indexes to check fewer rows, and then check and sort all of those. The limit changes no result, but
 * makes it choose a plan that delivers the first row early.
 */
const firstRows = (sql: SqlClient.SqlClient, { account, query }: Search, budget: number): Supply => {
  const isWithinBudget = query.upwards === true
    ? sql`n.id < coalesce((TABLE edge), ${idMax})`
    : sql`n.id > coalesce((TABLE edge), 0)`
  const inOrder = pageBy(sql, "id", { ...query, after: sql`(TABLE lowest)`, limit: 1 })
  return {
    ctes: sql`edge AS MATERIALIZED (
      SELECT id FROM notifications WHERE account = ${account} AND ${inOrder} OFFSET ${query.limit + budget})`,
    isCut: sql`EXISTS (TABLE edge)`,
    source: (bounds) => sql`(
      SELECT * FROM notifications n WHERE n.account = ${account} AND ${bounds} AND ${isWithinBudget}
      ORDER BY n.id ${directionOf(sql, query)} LIMIT ${idMax})`
  }
}

/** All notifications of the wanted kinds and sender, or none if they exceed the budget. */
const selection = (sql: SqlClient.SqlClient, { account, filter, query }: Search, budget: number): Supply => {
  const mayBeMerged = MergedKinds.merging.some((kind) => filter.kinds.includes(kind))
  const kinds = kindNumbers(mayBeMerged ? [...filter.kinds, ...MergedKinds.merging] : filter.kinds)
  const isCut = sql`((SELECT count(*) FROM of_kinds) > ${budget})`
  return {
    ctes: sql`of_kinds AS MATERIALIZED (
      SELECT * FROM notifications_of_kinds(${account}, ${kinds}, ${filter.from ?? null}::bigint, ${budget + 1}::int)
    ), selected AS MATERIALIZED (SELECT * FROM of_kinds WHERE NOT ${isCut} ORDER BY id ${directionOf(sql, query)})`,
    isCut,
    source: (bounds) => sql`(
      SELECT * FROM selected n WHERE ${bounds} ORDER BY n.id ${directionOf(sql, query)} LIMIT ${idMax})`
  }
}

/** Returns the page, newest first. The rounds end when the budget covers all the person's notifications, at the latest. */
export const find = Effect.fnUntraced(function*<Row extends { readonly id: bigint }>(
  sql: SqlClient.SqlClient,
  search: Search,
  { scan, select }: Statements
): Effect.fn.Return<ReadonlyArray<Row>, SqlError.SqlError> {
  const { account, filter, query } = search
  const start = query.unreadOnly === true ? readUpTo(sql, account) : query.after ?? 0n
  const attempt = ({ ctes, isCut, source }: Supply) =>
    Effect.map(
      sql<Row & Attempt>`
        WITH lowest AS MATERIALIZED (SELECT ${start}::bigint), ${ctes}
        SELECT * FROM (SELECT ${isCut} AS "isCut", (TABLE lowest) AS after) bounds
        LEFT JOIN (${scan(source, sql`(TABLE lowest)`)}) page ON true
        ORDER BY page.id DESC`,
      (found) => {
        const rows = found.filter(({ id }) => id !== null)
        return { page: rows.length === query.limit || !found[0]!.isCut ? rows : undefined, after: found[0]!.after }
      }
    )
  // A filter that keeps the likes leaves too many notifications for a selection.
  const isNarrow = !filter.kinds.includes("favourite")
  for (let budget = Math.max(firstBudget, growth * query.limit);; budget *= growth) {
    const { after, page } = yield* attempt(firstRows(sql, search, budget))
    if (page !== undefined) return page
    const bySelection = Effect.map(attempt(selection(sql, search, budget * growth)), ({ page }) => page)
    const byMerge = Effect.flatMap(
      groupsToMerge(sql, search, budget / rowsPerGroup),
      (keys) =>
        keys === undefined
          ? Effect.undefined
          : sql<Row>`${merge(sql, { ...search, query: { ...query, after } }, keys)} ${select}`
    )
    // A merge passes the notifications of all other senders.
    const ways = filter.from !== undefined ? [bySelection, byMerge] : isNarrow ? [byMerge, bySelection] : [byMerge]
    for (const way of ways) {
      const found = yield* way
      if (found !== undefined) return found
    }
  }
})
