/** Reduces the other half's posts to the rows that a cell has of remote posts, or deletes them. */
import { textLocations } from "@rookery/store/archive/Reader"
import { hasRow } from "@rookery/store/db/Lookups"
import { int8s, type Sql } from "@rookery/store/db/Statement"
import * as AudienceSql from "@rookery/store/posts/AudienceSql"
import { isIndexedHere, removeFromIndex } from "@rookery/store/search/SearchRows"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import * as Expiry from "../../rows/Expiry.ts"
import { withoutTriggers } from "./SweepState.ts"

const { commentOn, groupOf, hasMark, isComment, isInPrivateGroup, isMessage, isMessageOrInPrivateGroup, isPublic } =
  AudienceSql

/** Condition: `p` is a post of the other half that is still as it was at the cut. */
const isUnreduced = (other: number): string => `p.content <> ${textLocations.remote} AND home_of(p.id) = ${other}`

const withoutNames = (mentions: string): string => `(
  SELECT jsonb_agg(jsonb_build_object('id', m -> 'id', 'username', '') ORDER BY n)
  FROM jsonb_array_elements(${mentions}) WITH ORDINALITY AS u (m, n))`

/** As PostInput.ts makes them. */
const remoteParts = `nullif(jsonb_strip_nulls(jsonb_build_object(
  'group', p.parts -> 'group', 'commentOn', p.parts -> 'commentOn', 'onlyMe', p.parts -> 'onlyMe',
  'rootAuthor', CASE WHEN ${isComment("p")} THEN gossip_group(p.parts) -> 'rootAuthor' END,
  'groupMentions', CASE WHEN ${hasMark("p")} THEN coalesce(${withoutNames("p.parts -> 'groupMentions'")}, '[]') END,
  'narrowed', p.parts -> 'narrowed')), '{}')`

/** Returns those of the posts that `reduce` would change. */
export const unreducedAmong = (sql: SqlClient.SqlClient, other: number, ids: ReadonlyArray<bigint>) =>
  sql<{ id: bigint }>`SELECT id FROM posts p WHERE id = ANY(${int8s(ids)}) AND ${sql.literal(isUnreduced(other))}`

/** The archive's job removes the texts of these posts from its chunks. */
const loosen = (sql: SqlClient.SqlClient, other: number, ids: ReadonlyArray<bigint>) => sql`
    INSERT INTO past_loose (id) SELECT id FROM posts p
    WHERE id = ANY(${int8s(ids)}) AND content = ${textLocations.archived} AND ${sql.literal(isUnreduced(other))}`

/** Removes the content. Triggers are off, so this writes `past_changes` itself for a month that is being archived. */
export const reduce = (sql: SqlClient.SqlClient, other: number, ids: ReadonlyArray<bigint>): Sql<unknown> =>
  Effect.andThen(
    loosen(sql, other, ids),
    withoutTriggers(
      sql,
      sql`
        WITH reduced AS (
          UPDATE posts p SET content = ${textLocations.remote}, text = '', spoiler = '', language = NULL, app = NULL,
            media = CASE WHEN media IS NOT NULL AND deleted_at IS NULL THEN '[]'::jsonb END,
            mentions = ${sql.literal(withoutNames("p.mentions"))}, parts = ${sql.literal(remoteParts)}
          WHERE id = ANY(${int8s(ids)}) AND ${sql.literal(isUnreduced(other))} RETURNING id
        )
        INSERT INTO past_changes SELECT id FROM reduced WHERE ${sql.literal(isBeingArchived)}`
    )
  )

const isBeingArchived =
  "EXISTS (SELECT FROM past_parts a WHERE NOT a.live AND reduced.id >= a.from_id AND reduced.id < a.to_id)"

/** Somebody here follows the author, or is a member of the post's group. */
const isFollowed = hasRow("authors", `account = coalesce(${groupOf("p")}, p.author) AND followers > 0`)

const isOld = `p.id < ${Expiry.noticedRowsFrom}`

/** As RowSelection.ts: a comment concerns the datacenters of its root, and of the people whom it names. */
const isCommentForUs = `${isComment("p")} AND (NOT is_remote(${commentOn("p")}) OR EXISTS (
  SELECT FROM jsonb_array_elements(p.parts -> 'groupMentions') m WHERE NOT is_remote((m ->> 'id')::bigint)))`

/**
 * A front may rely on the row of a recent post that it has shown, so Expiry.ts deletes those in their time. Messages and
 * posts of private groups go at once, unless somebody here may read them (I19).
 */
const isUnneeded = `p.deleted_at IS NULL AND is_remote(p.id) AND CASE
  WHEN ${isMessage("p")} THEN NOT ${hasRow("post_mentions", "post_id = p.id")}
  WHEN ${isMessageOrInPrivateGroup("p")} THEN (${isInPrivateGroup("p")} OR ${isOld})
    AND NOT ${isFollowed} AND (${Expiry.concernsUs} OR ${isCommentForUs}) IS NOT TRUE
  ELSE ${isOld} AND ${Expiry.concernsUs} IS NOT TRUE END AND ${Expiry.isActedOn} IS NOT TRUE`

const isSearchedHere = `${isIndexedHere} AND ${isFollowed}`

/** As RowSelection.ts, and the search index for a private group. */
const keepsTag = `${isPublic("t")} AND ${hasRow("followed_tags", "tag = t.tag")}
  OR ${isSearchedHere} OR NOT is_remote(${groupOf("p")})`

/**
 * Sheds what this half does not need of these posts. That includes posts of third datacenters, which may have concerned only
 * the other half. Followers, likes, mentions and votes must be swept before.
 */
export const shed = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, other: number, ids: ReadonlyArray<bigint>) {
  const these = sql`p.id = ANY(${int8s(ids)}) AND is_remote(p.id)`
  yield* sql`SELECT FROM search_progress FOR UPDATE`
  const unindexed = yield* sql<{ id: bigint }>`
    SELECT id FROM posts p WHERE ${these} AND (${sql.literal(isSearchedHere)}) IS NOT TRUE`
  yield* removeFromIndex(sql, unindexed.map(({ id }) => id))
  yield* sql`
    DELETE FROM post_tags t WHERE post_id = ANY(${int8s(ids)}) AND is_remote(post_id)
      AND ${sql.literal(hasRow("posts p", `p.id = t.post_id AND (${keepsTag}) IS NOT TRUE`))}`
  // A repost locks its original. The deletion is a later statement, so that it sees a repost that has just committed.
  const locked = yield* sql<{ id: bigint }>`
    SELECT id FROM posts p WHERE ${these} AND ${sql.literal(isUnneeded)} ORDER BY id FOR UPDATE OF p`
  const unneeded = locked.map(({ id }) => id)
  yield* loosen(sql, other, unneeded)
  yield* Expiry.remove(sql, unneeded, isUnneeded)
  yield* reduce(sql, other, ids)
})
