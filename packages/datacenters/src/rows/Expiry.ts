/**
 * Deletes the rows of old remote posts that nothing here refers to. The sweep checks each id only once, so a row that
 * survives the check stays permanently. Tombstones have their own sweep.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Jobs from "@rookery/observe/Jobs"
import { textLocations } from "@rookery/store/archive/Reader"
import { int8s } from "@rookery/store/db/Statement"
import { notificationKind } from "@rookery/store/notifications/NotificationWrites"
import { groupOf, isMessageOrInPrivateGroup } from "@rookery/store/posts/AudienceSql"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { marks } from "../postgres/Settings.ts"
import * as ExpiredPosts from "./ExpiredPosts.ts"
import * as Retention from "./Retention.ts"

/** Rows that one step looks at, those of this datacenter included. */
const rowsPerStep = 2_000

/** How long fronts get to learn of a higher `rows_from`, in milliseconds. They read it once a second. */
const noticeMillis = 2_000

const isAsked = (id: string): string => `home_of(${id}) IN (SELECT number FROM gossip_datacenters WHERE NOT own)`
const has = (rows: string): string => `EXISTS (SELECT FROM ${rows} OFFSET 0)`

const anyOf = (conditions: ReadonlyArray<string>): string => `(${conditions.map((one) => `(${one})`).join(" OR ")})`

/** SQL for the id below which rows may be deleted now. */
export const noticedRowsFrom = `(
  SELECT CASE WHEN raised_at <= now() - interval '${noticeMillis} ms' THEN rows_from ELSE expired_to END
  FROM gossip_datacenters WHERE own)`

/** Condition: the remote post `p` concerns this datacenter (RowSelection.ts). */
export const concernsUs = anyOf([
  ...["p.reply_to", "p.repost_of", "p.conversation", groupOf("p")].map((id) =>
    `${id} IS NOT NULL AND NOT ${isAsked(id)}`
  ),
  has("post_mentions WHERE post_id = p.id"),
  has(`quotes WHERE post_id = p.id AND NOT ${isAsked("quoted")}`)
])

/** Condition: somebody here has acted on the remote post `p`. */
export const isActedOn = anyOf([
  has("likes WHERE post_id = p.id"),
  has("reposts WHERE post_id = p.id AND NOT is_remote(account)"),
  has("posts r WHERE r.reply_to = p.id AND NOT is_remote(r.id)"),
  has("quotes WHERE quoted = p.id AND NOT revoked AND NOT is_remote(post_id)"),
  has("important_posts WHERE post_id = p.id AND NOT ended"),
  has("poll_votes WHERE post_id = p.id"),
  has("post_counts WHERE post_id = p.id AND bookmarks > 0"),
  // The owner has this datacenter's share of the counters, or is about to get it.
  has("post_counts_elsewhere WHERE post_id = p.id AND datacenter = (SELECT own_datacenter())"),
  has(`gossip_marks WHERE kind = ${marks.post} AND key = p.id`),
  has(`follows f JOIN notifications n ON n.account = f.follower AND n.kind = ${notificationKind.status}
    AND n.object = p.id AND n.from_account = p.author WHERE f.followee = coalesce(${
      groupOf("p")
    }, p.author) AND f.active AND f.notify`),
  "p.id::text IN (SELECT v #>> '{}' FROM scheduled_posts, LATERAL (VALUES (draft->'replyTo'), ((draft->>'parts')::jsonb->'quote'), ((draft->>'parts')::jsonb->'commentOn')) AS d (v) WHERE jsonb_typeof(v) = 'string')"
])

/** A row whose content is here is the only copy, also if a wrong topology calls it remote. */
const isExpendable = `p.deleted_at IS NULL AND p.content = ${textLocations.remote} AND ${isAsked("p.id")} 
  AND ${anyOf([isMessageOrInPrivateGroup("p"), concernsUs, isActedOn])} IS NOT TRUE`

/**
 * Deletes the posts `p` that meet the condition. A deletion of a quote or link that travels as a row of a replicated table
 * would reach its owner.
 */
export const remove = (sql: SqlClient.SqlClient, ids: ReadonlyArray<bigint>, condition: string) => sql<{ id: PostId }>`
    WITH gone AS (
      DELETE FROM posts p WHERE p.id = ANY(${int8s(ids)}) AND ${
        sql.literal(condition)
      } RETURNING p.id, p.author, p.repost_of, p.mentions
    ), reposts_deleted AS (
      DELETE FROM reposts r USING gone WHERE r.account = gone.author AND r.post_id = gone.repost_of AND r.wrapper = gone.id
    ), unmentioned AS (
      DELETE FROM private_mentions d USING gone, jsonb_array_elements(gone.mentions) m
      WHERE d.account = (m->>'id')::bigint AND d.author = gone.author AND d.post_id = gone.id
    ), unquoted AS (
      DELETE FROM quotes WHERE post_id = ANY(ARRAY(SELECT id FROM gone)) AND NOT revoked AND NOT is_copied_by_table('quotes', post_id)
    ), unlinked AS (
      DELETE FROM post_links WHERE post_id = ANY(ARRAY(SELECT id FROM gone)) AND NOT is_copied_by_table('post_links', post_id)
    ), ${
      sql.literal(
        ["post_tags", "post_search", "post_counts", "post_counts_elsewhere", "liked_replies", "polls"]
          .map((table) => `no_${table} AS (DELETE FROM ${table} WHERE post_id = ANY(ARRAY(SELECT id FROM gone)))`).join(
            ", "
          )
      )
    }
    SELECT id FROM gone`

/**
 * Sweeps the next rows below `rows_from`, once `waitMillis` have passed since `rows_from` was raised. Returns whether
 * more rows remain.
 */
const step = (sql: SqlClient.SqlClient, waitMillis: number) =>
  sql.withTransaction(Effect.gen(function*() {
    const [range] = yield* sql<{ from: bigint; to: bigint }>`
      SELECT expired_to AS "from", rows_from AS "to" FROM gossip_datacenters
      WHERE expired_to < rows_from AND raised_at <= now() - ${waitMillis}::int * interval '1 millisecond' FOR UPDATE`
    if (range === undefined) return false
    const rows = yield* sql<{ id: PostId }>`
      SELECT id FROM posts WHERE id >= ${range.from} AND id < ${range.to} ORDER BY id LIMIT ${rowsPerStep}`
    // A repost locks its original. The deletion is a later statement, so that it sees a repost that has just committed.
    const locked = yield* sql<{ id: PostId }>`
      SELECT id FROM posts p WHERE id = ANY(${int8s(rows.map(({ id }) => id))}) AND ${sql.literal(isExpendable)}
      FOR UPDATE OF p SKIP LOCKED`
    const gone = locked.length === 0 ? [] : yield* remove(sql, locked.map(({ id }) => id), isExpendable)
    yield* ExpiredPosts.add(sql, gone.map(({ id }) => id))
    const hasMore = rows.length === rowsPerStep
    yield* sql`UPDATE gossip_datacenters SET expired_to = ${hasMore ? rows.at(-1)!.id + 1n : range.to} WHERE own`
    return hasMore
  }))

/** Lets all rows older than `millis` expire now, without waiting for the fronts. For benches and tests. */
export const expireNow = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, millis: number) {
  const drain = Effect.repeat(step(sql, 0), { while: (hasMore) => hasMore })
  yield* drain
  yield* Retention.raise(sql, millis)
  yield* drain
})

/** As in `GossipSettings`. */
interface Settings {
  readonly rowMillis: number | undefined
  readonly sweepMillis: number
}

/**
 * Makes the datacenter sparse if the settings say so. Must run before this datacenter reports its needs to the other
 * datacenters.
 */
export const start = Effect.fnUntraced(function*({ rowMillis, sweepMillis }: Settings) {
  const sql = yield* SqlClient.SqlClient
  yield* Retention.raise(sql, rowMillis)
  const round = Effect.gen(function*() {
    if (yield* step(sql, noticeMillis)) return Jobs.after(0)
    yield* Retention.raise(sql, rowMillis)
    return undefined
  })
  const everyMillis = Math.max(noticeMillis / 4, Math.min(sweepMillis, (rowMillis || Infinity) / 8))
  const failure = "deleting expired remote posts failed; retrying"
  yield* Jobs.onOneRunner(
    "gossip-expiry",
    Jobs.run({ name: "remote-expiry", everyMillis, retryMillis: "backoff", failure }, round)
  )
})
