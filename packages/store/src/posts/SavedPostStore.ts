/** Bookmarks, favourites and pins of people, muted conversations, and view counts of posts. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Limits from "@rookery/domain/Limits"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { int8s, operation, operations, type Sql } from "../db/Statement.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import { isOpenToFollowers } from "./AudienceSql.ts"
import type { WithShownTo } from "./ShownTo.ts"
import { onlyVisible } from "./ShownToSql.ts"

/** A post in a person's list, with its cursor. */
export interface SavedPost {
  readonly postId: PostId
  readonly cursor: bigint
}

export interface SavedPostQuery extends CursorQuery, WithShownTo {}

/**
 * `Full`: the account already has the maximum number of pins. `NotFound`: the author has no such post, or it is direct.
 */
export type PinResult = "Done" | "Full" | "NotFound"

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const bookmark = (account: AccountId, id: PostId) => sql`
    WITH made AS (
      INSERT INTO bookmarks (account, post_id)
      SELECT ${account}, id FROM post_by_id(${id}) WHERE deleted_at IS NULL
      ON CONFLICT DO NOTHING RETURNING post_id
    )
    INSERT INTO post_counts AS c (post_id, bookmarks) SELECT post_id, 1 FROM made
    ON CONFLICT (post_id) DO UPDATE SET bookmarks = c.bookmarks + 1 RETURNING 1`

  const unbookmark = (account: AccountId, id: PostId) => sql`
    WITH gone AS (DELETE FROM bookmarks WHERE account = ${account} AND post_id = ${id} RETURNING post_id)
    UPDATE post_counts c SET bookmarks = bookmarks - 1 FROM gone WHERE c.post_id = gone.post_id RETURNING 1`

  const list = (table: "bookmarks" | "likes", account: AccountId, query: SavedPostQuery) =>
    Effect.map(
      sql<SavedPost>`
        SELECT post_id AS "postId", id AS cursor FROM ${sql.literal(table)}
        WHERE account = ${account} ${onlyVisible(sql, query.shownTo, `${table}.post_id`)} AND ${
          pageBy(sql, `${table}.id`, query)
        }`,
      (rows) => newestFirst(query, rows)
    )

  /** Locks the author row first, so that the count below stays valid until the commit. */
  const pin = (account: AccountId, id: PostId) =>
    sql.withTransaction(Effect.gen(function*() {
      yield* sql`SELECT FROM authors WHERE account = ${account} FOR UPDATE`
      const [state] = yield* sql<{ others: bigint }>`
        SELECT (SELECT count(*) FROM pins WHERE account = p.author AND post_id <> p.id) AS others
        FROM posts p WHERE p.id = ${id} AND p.author = ${account} AND p.deleted_at IS NULL
          AND ${sql.literal(isOpenToFollowers("p"))} AND p.repost_of IS NULL`
      if (state === undefined) return "NotFound"
      if (state.others >= Limits.pinsMax) return "Full"
      yield* sql`INSERT INTO pins (account, post_id) VALUES (${account}, ${id}) ON CONFLICT DO NOTHING`
      yield* sql`
        INSERT INTO post_counts (post_id, pinned) VALUES (${id}, true) ON CONFLICT (post_id) DO UPDATE SET pinned = true`
      return "Done"
    }))

  const unpin = (account: AccountId, id: PostId) =>
    Effect.as(
      sql`
        WITH gone AS (DELETE FROM pins WHERE account = ${account} AND post_id = ${id} RETURNING post_id)
        UPDATE post_counts c SET pinned = false FROM gone WHERE c.post_id = gone.post_id`,
      "Done" as PinResult
    )

  /** Mutes or unmutes the conversation of a post. Idempotent. Returns false if there is no such post. */
  const setConversationMuted = (account: AccountId, id: PostId, muted: boolean): Sql<boolean> => {
    const thread = sql`SELECT coalesce(conversation, id) AS thread FROM post_by_id(${id}) WHERE deleted_at IS NULL`
    const change = muted
      ? sql`INSERT INTO conversation_mutes (account, thread) SELECT ${account}, thread FROM post ON CONFLICT DO NOTHING`
      : sql`DELETE FROM conversation_mutes m USING post WHERE m.account = ${account} AND m.thread = post.thread`
    return Effect.map(
      sql`WITH post AS MATERIALIZED (${thread}), changed AS (${change}) SELECT FROM post`,
      (rows) => rows.length > 0
    )
  }

  const addViews = (views: ReadonlyMap<PostId, number>) => {
    // Rows are locked in id order, so that two fronts cannot deadlock.
    const ids = [...views.keys()].sort((a, b) => a < b ? -1 : 1)
    return Effect.asVoid(sql`
      INSERT INTO post_views AS v (post_id, views)
      SELECT * FROM unnest(${int8s(ids)}, ${int8s(ids.map((id) => BigInt(views.get(id)!)))})
      ON CONFLICT (post_id) DO UPDATE SET views = v.views + excluded.views`)
  }

  return {
    ...operations("SavedPostStore", {
      /** Sets or clears a bookmark and updates its counter in one transaction. Returns whether anything changed. */
      setBookmark: (account: AccountId, id: PostId, wanted: boolean) =>
        Effect.map(wanted ? bookmark(account, id) : unbookmark(account, id), (rows) => rows.length > 0),
      bookmarks: (account: AccountId, query: SavedPostQuery): Sql<ReadonlyArray<SavedPost>> =>
        list("bookmarks", account, query),
      favourites: (account: AccountId, query: SavedPostQuery): Sql<ReadonlyArray<SavedPost>> =>
        list("likes", account, query),
      /** Idempotent. An account never has more than `Limits.pinsMax` pins, even with concurrent requests. */
      setPin: (account: AccountId, id: PostId, wanted: boolean): Sql<PinResult> =>
        wanted ? pin(account, id) : unpin(account, id),
      /** Latest first. */
      pins: (account: AccountId): Sql<ReadonlyArray<PostId>> =>
        Effect.map(
          sql<{ id: PostId }>`
            SELECT post_id AS id FROM pins WHERE account = ${account} ORDER BY pins.id DESC LIMIT ${Limits.pinsMax}`,
          (rows) => rows.map((row) => row.id)
        ),
      setConversationMuted,
      views: (id: PostId): Sql<number> =>
        Effect.map(
          sql<{ views: bigint }>`SELECT views FROM post_views WHERE post_id = ${id}`,
          ([row]) => Number(row?.views ?? 0n)
        )
    }),
    /** Adds to the view counts. At most 10,000 posts. */
    addViews: (views: ReadonlyMap<PostId, number>) =>
      views.size === 0 ? Effect.void : operation("SavedPostStore.addViews", addViews(views))
  }
})

export class SavedPostStore extends Context.Service<SavedPostStore>()("rookery/store/SavedPostStore", { make }) {}
