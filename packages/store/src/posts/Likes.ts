/** Sets likes of many posts in one statement, together with the counters and notifications. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { LikerState, PostCounters } from "@rookery/domain/posts/Counters"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { notRevoked } from "../cluster/WriteFence.ts"
import { hasRow, uniqueLookup } from "../db/Lookups.ts"
import { bools, int8s, type Sql, texts } from "../db/Statement.ts"
import * as Undos from "../imports/Undos.ts"
import {
  announceEach,
  announceTogether,
  createNotifications,
  notificationKind,
  withdrawNotifications
} from "../notifications/NotificationWrites.ts"
import { announcedOf, type ManyPayload } from "../outbox/OutboxTask.ts"
import * as ReactionSql from "../reactions/ReactionSql.ts"
import type { CommittedLikes, LikeChange } from "./PostTypes.ts"
import { isAmong } from "./RecentPosts.ts"

/** `place` is the position of the change in the statement, from 1. */
type StateRow = readonly [place: number, liked: boolean, reposted: boolean, bookmarked: boolean]

interface Row {
  readonly posts: ReadonlyArray<PostCounters & { readonly id: string }> | null
  /** Only states that do not follow from the change alone. */
  readonly states: ReadonlyArray<StateRow> | null
  readonly outbox: (ManyPayload & { readonly id: string }) | null
}

const compare = (a: bigint, b: bigint): number => a < b ? -1 : a > b ? 1 : 0

/**
 * Keeps only the last change of each account and post, and sorts the changes, so that two writers cannot deadlock.
 * `places` has the position in `rows` for each change.
 */
const deduplicated = (changes: ReadonlyArray<LikeChange>) => {
  const order = (a: LikeChange, b: LikeChange): number => compare(a.postId, b.postId) || compare(a.account, b.account)
  const rows: Array<LikeChange> = []
  const places = new Array<number>(changes.length)
  for (const i of changes.map((_, at) => at).sort((a, b) => order(changes[a]!, changes[b]!))) {
    const change = changes[i]!
    const before = rows.length > 0 && order(rows.at(-1)!, change) === 0 ? rows.pop() : undefined
    const keepsEmoji = before?.liked === true && change.liked && change.emoji === undefined
    places[i] = rows.push(keepsEmoji ? before : change) - 1
  }
  return { places, rows }
}

const ownRowIn = (table: string): string => uniqueLookup(table, { account: "i.account", post_id: "i.post_id" })
const isBlocked = `(${hasRow("blocks", "account = i.account AND target = post.author")}
  OR ${hasRow("blocks", "account = post.author AND target = i.account")})`

const favourite = `${notificationKind.favourite}::smallint`

const undone = `SELECT p.author, ${favourite}, u.account, p.id FROM unset u JOIN post p ON p.id = u.post_id`

const unliked = "input WHERE NOT liked AND known IS NOT NULL"
const newEmoji = "input WHERE liked AND NOT blocked AND emoji IS NOT NULL AND known IS NOT NULL"

/** Most batches have no unlike, and get a statement without these parts. */
const unlikes = (sql: SqlClient.SqlClient): Statement.Fragment => sql`
  unset AS (
    DELETE FROM likes WHERE ctid = ANY(ARRAY(SELECT known FROM ${sql.literal(unliked)}))
    RETURNING account, post_id
  ), ${sql.literal(Undos.record("like", "unset", "post_id"))}, ${withdrawNotifications(sql, sql.literal(undone))}`
const noUnlikes = "unset AS (SELECT * FROM set_now WHERE false)"

/**
 * Only batches with an emoji get these parts, which follow the CTE `asked`. A reaction beyond the post's limit of
 * different emoji is refused like a blocked person's reaction.
 */
const reactions = `, surplus AS MATERIALIZED (${ReactionSql.surplusOf("asked")}), input AS MATERIALIZED (
    SELECT post_id, account, liked, emoji, place, author, known, reposted, bookmarked,
      blocked OR EXISTS (SELECT FROM surplus s WHERE s.post_id = a.post_id AND s.emoji = a.emoji) AS blocked
    FROM asked a
  ), emoji_changed AS (
    UPDATE likes l SET emoji = (SELECT emoji FROM input WHERE known = l.ctid)
    WHERE ctid = ANY(ARRAY(SELECT known FROM ${newEmoji})) RETURNING 1
  )`

/**
 * A `ctid` keeps the plan good at any size, but misses a row that another transaction changes meanwhile. This condition
 * then fails the statement, and the store retries.
 */
const hasAllOf = (wanted: string, written: string): string =>
  `check_none_missed((SELECT count(*) FROM ${wanted}), (SELECT count(*) FROM ${written}))`

const isNew = "liked AND NOT blocked AND known IS NULL"
const candidates = `SELECT author, ${favourite}, account, post_id, false FROM input WHERE ${isNew}`

const countsAfter = `
  counted AS (
    INSERT INTO post_counts AS c (post_id, likes)
    SELECT post_id, sum(n) FROM (SELECT post_id, 1 AS n FROM set_now UNION ALL SELECT post_id, -1 FROM unset) AS d
    GROUP BY post_id HAVING sum(n) <> 0 ORDER BY post_id
    ON CONFLICT (post_id) DO UPDATE SET likes = c.likes + excluded.likes RETURNING c.*
  ), counters AS (
    SELECT p.id::text, p.version, coalesce(c.likes, 0) AS likes, coalesce(c.reposts, 0) AS reposts,
      coalesce(c.replies, 0) AS replies, coalesce(c.bookmarks + c.private_reposts, 0) AS bookmarks,
      coalesce((SELECT quotes FROM quote_counts WHERE post_id = p.id), 0) AS quotes, coalesce(c.pinned, false) AS pinned,
      c.reactions IS NOT NULL AS "hasReactions"
    FROM post p LEFT JOIN LATERAL (
      SELECT * FROM counted WHERE post_id = p.id UNION ALL SELECT * FROM post_counts WHERE post_id = p.id LIMIT 1
    ) c ON true
  )`

/** A block refuses a new like, but leaves an earlier like. */
const unusualStates = `
  SELECT json_agg(json_build_array(place, liked AND (NOT blocked OR known IS NOT NULL), reposted, bookmarked))
  FROM input i WHERE blocked OR reposted OR bookmarked`

/** The parts of the statement that depend on who writes. */
interface Writer {
  /** For a like that another transaction has just inserted. */
  readonly onConflict: string
  /** The CTE that writes the outbox, and an expression for the outbox row. */
  readonly announce: Statement.Fragment
  readonly outbox: string
}

const write = (
  sql: SqlClient.SqlClient,
  changes: ReadonlyArray<LikeChange>,
  { announce, onConflict, outbox }: Writer
): Sql<CommittedLikes> => {
  const { places, rows } = deduplicated(changes)
  const postIds = rows.map((row) => row.postId)
  const accounts: ReadonlyArray<AccountId> = rows.map((row) => row.account)
  const hasEmoji = rows.some(({ emoji }) => emoji !== undefined)
  const hasUnlikes = rows.some(({ liked }) => !liked)
  const checks = [hasUnlikes && hasAllOf(unliked, "unset"), hasEmoji && hasAllOf(newEmoji, "emoji_changed")]
  const emoji = hasEmoji ? sql`, ${texts(rows.map((row) => row.emoji ?? null))}` : sql.literal("")
  const columns = sql.literal(hasEmoji ? ", emoji" : "")
  return Effect.map(
    sql<Row>`
      WITH post AS MATERIALIZED (
        SELECT id, author, version FROM posts WHERE ${isAmong(sql, "id", [...new Set(postIds)])} AND deleted_at IS NULL
          AND ${notRevoked(sql, changes)}
      ), ${sql.literal(hasEmoji ? "asked" : "input")} AS MATERIALIZED (
        SELECT i.*, post.author, ${sql.literal(isBlocked)} AS blocked, (SELECT l.place FROM ${
          sql.literal(ownRowIn("likes"))
        } l) AS known,
          EXISTS ${sql.literal(ownRowIn("reposts"))} AS reposted, EXISTS ${
            sql.literal(ownRowIn("bookmarks"))
          } AS bookmarked
        FROM unnest(${int8s(postIds)}, ${int8s(accounts)}, ${bools(rows.map((row) => row.liked))}${emoji})
          WITH ORDINALITY AS i (post_id, account, liked${columns}, place)
        JOIN post ON post.id = i.post_id
      )${sql.literal(hasEmoji ? reactions : "")}, set_now AS (
        INSERT INTO likes (account, post_id${columns}) SELECT account, post_id${columns} FROM input
        WHERE ${sql.literal(isNew)} ORDER BY place ${sql.literal(onConflict)} RETURNING account, post_id
      ), ${hasUnlikes ? unlikes(sql) : sql.literal(noUnlikes)},
      ${createNotifications(sql, sql.literal(candidates))}, ${announce}, ${sql.literal(countsAfter)}
      SELECT (SELECT json_agg(counters) FROM counters) AS posts, (${sql.literal(unusualStates)}) AS states,
        ${sql.literal(outbox)} AS outbox
      WHERE ${sql.and(checks.filter((check) => check !== false))}`,
    ([row]) => committedOf(row!, rows, places)
  )
}

const committedOf = (
  { posts, states, outbox }: Row,
  rows: ReadonlyArray<LikeChange>,
  places: ReadonlyArray<number>
): CommittedLikes => {
  const after = rows.map(({ liked }): LikerState => ({ liked, reposted: false, bookmarked: false }))
  for (const [place, liked, reposted, bookmarked] of states ?? []) after[place - 1] = { liked, reposted, bookmarked }
  const counters = new Map<PostId, PostCounters>(posts?.map((post) => [BigInt(post.id) as PostId, post]))
  // Triggers count the emoji after the statement has read the counters.
  for (const { emoji, postId } of rows) {
    const post = emoji === undefined ? undefined : counters.get(postId)
    if (post !== undefined) counters.set(postId, { ...post, hasReactions: true })
  }
  return {
    posts: counters,
    states: places.map((place) => after[place]!),
    announced: outbox === null ? undefined : { outboxId: BigInt(outbox.id), notifications: announcedOf(outbox) }
  }
}

/**
 * For actors. Writes one outbox row for all notifications; the caller holds the row's claim, and delivers the
 * notifications. An actor serializes batches, so the statement needs no `ON CONFLICT`, which writes more WAL. If
 * another writer inserts the same like meanwhile, the primary key refuses the statement, and the store retries.
 */
export const commitLikes = (sql: SqlClient.SqlClient, changes: ReadonlyArray<LikeChange>): Sql<CommittedLikes> =>
  write(sql, changes, {
    onConflict: "",
    announce: announceTogether(sql),
    outbox: "(SELECT payload || jsonb_build_object('id', id::text) FROM notifications_queued)"
  })

/** For writers outside of runners: leaves the notifications to the outbox. Returns the new numbers of likes. */
export const setLikes = (
  sql: SqlClient.SqlClient,
  changes: ReadonlyArray<LikeChange>
): Sql<ReadonlyMap<PostId, number>> =>
  Effect.map(
    write(sql, changes, { onConflict: "ON CONFLICT DO NOTHING", announce: announceEach(sql), outbox: "NULL::jsonb" }),
    ({ posts }) => new Map(Array.from(posts, ([id, { likes }]) => [id, likes]))
  )
