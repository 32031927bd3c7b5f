/** Writes an app's earlier reposts with their counters. Like ImportPosts.ts, it stores nothing that tells anybody. */
import * as PastIds from "@rookery/domain/ids/PastIds"
import { type Visibility, visibilityNumber } from "@rookery/domain/posts/Post"
import { Array, Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { float8s, int2s, int8s } from "../db/Statement.ts"
import { isFollowersOnly, isOnlyMe, isOpenToFollowers } from "../posts/AudienceSql.ts"
import { unblocked } from "../posts/PublishRows.ts"
import type { Act } from "./ImportLikes.ts"
import { countPosts } from "./ImportPosts.ts"
import { freeIds, type Limited, type Propose } from "./ImportWrites.ts"
import { isUndone } from "./Undos.ts"

export interface EarlierRepost extends Act {
  /** In milliseconds since 1970. */
  readonly at: number
  readonly visibility: Visibility
}

/** The post may have been public at the time of the repost. Only readers of the post see the repost, as after a narrowing. */
const isAllowed = `((${isOpenToFollowers("p")} OR ${isOnlyMe("p")}) AND ${unblocked})`

/**
 * Call it in a transaction. It leaves out reposts that exist or were taken back, and those of deleted posts. `tooMany`
 * counts those that are not allowed. A repost has its time only in its id, and is always later than its post.
 */
export const write = Effect.fnUntraced(function*(
  sql: SqlClient.SqlClient,
  propose: Propose,
  given: ReadonlyArray<EarlierRepost>
) {
  const reposts = Array.dedupeWith(given, (one, other) => one.account === other.account && one.post === other.post)
  const accounts = int8s(reposts.map(({ account }) => account))
  // Publishing takes the same locks in the same order: authors, then posts.
  yield* sql`SELECT FROM authors WHERE account = ANY(${accounts}) ORDER BY account FOR UPDATE`
  // Ids of one time sort by their machines, so only a later time puts a repost after its post.
  const timeOf = ({ at, post }: EarlierRepost): number => Math.max(at, PastIds.after(post))
  const times = reposts.map(timeOf)
  const ids = yield* freeIds(sql, reposts, (repost) => propose(timeOf(repost), repost.account))
  const [written] = yield* sql<Limited>`
    WITH candidate AS MATERIALIZED (
      SELECT c.id, c.author, c.post, c.at, a.no, ${sql.literal(isAllowed)} AS is_allowed,
        CASE WHEN p.author = c.author AND ${
          sql.literal(isFollowersOnly("p"))
        } THEN p.visibility ELSE c.visibility END AS visibility
      FROM unnest(${int8s(ids)}, ${accounts}, ${int8s(reposts.map(({ post }) => post))}, ${float8s(times)},
        ${int2s(reposts.map(({ visibility }) => visibilityNumber(visibility)))}) AS c (id, author, post, at, visibility)
      JOIN authors a ON a.account = c.author JOIN post_by_id(c.post) p ON p.deleted_at IS NULL AND p.repost_of IS NULL
      WHERE NOT EXISTS (SELECT FROM reposts r WHERE r.account = c.author AND r.post_id = c.post OFFSET 0)
        AND NOT ${sql.literal(isUndone("repost", "c.author", "c.post"))}
    ), accepted AS MATERIALIZED (
      SELECT * FROM (SELECT * FROM candidate WHERE is_allowed ORDER BY post OFFSET 0) allowed WHERE share_lock_post(post)
    ), posted AS (
      INSERT INTO posts (id, author, author_no, visibility, repost_of, arrived)
      SELECT id, author, no, visibility, post, NULL FROM accepted
    ), reposts_saved AS (
      INSERT INTO reposts (account, post_id, wrapper) SELECT author, post, id FROM accepted
    ), counted AS (
      INSERT INTO post_counts AS n (post_id, reposts) SELECT post, count(*) FROM accepted GROUP BY 1 ORDER BY 1
      ON CONFLICT (post_id) DO UPDATE SET reposts = n.reposts + excluded.reposts
    ), bumped AS (${sql.literal(countPosts)})
    SELECT (SELECT count(*) FROM accepted)::int AS count,
      (SELECT count(*) FROM candidate WHERE NOT is_allowed)::int AS "tooMany"`
  return written!
})
