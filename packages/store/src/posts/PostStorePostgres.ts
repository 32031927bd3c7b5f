/** Posts in Postgres. Publishing, likes, edits and deletes have their own files. */
import type { PostId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { editAnywhere } from "../archive/EditArchived.ts"
import { history } from "../archive/History.ts"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { int8s, operation } from "../db/Statement.ts"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import { setLikes } from "./Likes.ts"
import * as PostChanges from "./PostChanges.ts"
import { publish } from "./PostPublish.ts"
import { postsOf } from "./PostRows.ts"
import { type InteractingAccount, NoMedia, type PostStore, type ViewerStateRow } from "./PostStore.ts"
import * as RecentInteractions from "./RecentInteractions.ts"
import type { ShownTo } from "./ShownTo.ts"
import { onlyVisible } from "./ShownToSql.ts"

/** Maximum depth when reading the posts above or below a post. */
const conversationDepthMax = 1_000

/** Maximum number of reposts that a delete removes at once. Sweep.ts removes the rest, which stay hidden meanwhile. */
const repostsPerStep = 1_000

export const make = Effect.map(SqlClient.SqlClient, (sql): PostStore["Service"] => {
  const idsOf = <A>(rows: ReadonlyArray<{ readonly id: A }>): ReadonlyArray<A> => rows.map((row) => row.id)

  const viewerStates: PostStore["Service"]["viewerStates"] = (pairs) =>
    operation(
      "PostStore.viewerStates",
      sql<ViewerStateRow>`
        SELECT * FROM (
          SELECT i.viewer, i."postId",
            EXISTS (SELECT FROM likes l WHERE l.account = i.viewer AND l.post_id = i."postId") AS liked,
            EXISTS (SELECT FROM reposts r WHERE r.account = i.viewer AND r.post_id = i."postId") AS reposted,
            EXISTS (SELECT FROM bookmarks b WHERE b.account = i.viewer AND b.post_id = i."postId") AS bookmarked,
            EXISTS (
              SELECT FROM conversation_mutes q JOIN posts p ON q.thread = coalesce(p.conversation, p.id)
              WHERE q.account = i.viewer AND p.id = i."postId"
            ) AS muted
          FROM unnest(${int8s(pairs.map((pair) => pair.viewer))}, ${int8s(pairs.map((pair) => pair.postId))})
            AS i (viewer, "postId")
        ) m WHERE liked OR reposted OR bookmarked OR muted`
    )

  /** Stops at the first deleted post. */
  const ancestors = (id: PostId, limit: number) =>
    Effect.map(
      sql<{ id: PostId }>`
        WITH RECURSIVE above AS (
          SELECT reply_to AS id, 1 AS depth FROM posts WHERE id = ${id}
          UNION ALL
          SELECT p.reply_to, depth + 1 FROM above JOIN posts p ON p.id = above.id
          WHERE p.deleted_at IS NULL AND depth < ${Math.min(limit, conversationDepthMax)}
        )
        SELECT above.id FROM above JOIN posts p ON p.id = above.id
        WHERE p.deleted_at IS NULL ORDER BY depth DESC`,
      idsOf
    )

  /**
   * Reads replies at all depths, also those below a deleted reply. With `to`, it leaves out hidden replies and
   * everything below them.
   */
  const descendants = (id: PostId, limit: number, to?: ShownTo) => {
    const shown = to === undefined
      ? sql``
      : sql`AND (p.deleted_at IS NOT NULL OR (true ${onlyVisible(sql, to, "p.id")}))`
    return Effect.map(
      sql<{ id: PostId }>`
        WITH RECURSIVE below AS (
          SELECT p.id, p.deleted_at, 1 AS depth FROM posts p WHERE p.reply_to = ${id} ${shown}
          UNION ALL
          SELECT p.id, p.deleted_at, depth + 1 FROM below JOIN posts p ON p.reply_to = below.id
          WHERE depth < ${conversationDepthMax} ${shown}
        )
        SELECT id FROM (SELECT * FROM below LIMIT ${Math.max(limit, conversationDepthMax)}) found
        WHERE deleted_at IS NULL ORDER BY id LIMIT ${limit}`,
      idsOf
    )
  }

  /**
   * Reads the people who liked or reposted a post, with cursors for paging. `which` is an SQL condition, such as one
   * without private reposts.
   */
  const interactingAccounts = (from: string, id: PostId, query: CursorQuery, which = "") =>
    Effect.map(
      sql<InteractingAccount>`
        SELECT m.id, m.cursor FROM (${sql.literal(`${from} WHERE post_id = `)}${id} ${sql.literal(which)}) m WHERE ${
          pageBy(sql, "m.cursor", query)
        }`,
      (rows) => newestFirst(query, rows)
    )

  const remove = (id: PostId, audit: AuditInfo | undefined) =>
    Effect.tap(
      PostChanges.remove(sql, id, audit),
      (removed) => removed === undefined ? Effect.void : PostChanges.removeReposts(sql, id, repostsPerStep)
    )

  return {
    publish: (rows) => operation("PostStore.publish", publish(sql, rows)),
    byIds: (ids) =>
      operation(
        "PostStore.byIds",
        postsOf(sql, ids, sql`AND p.deleted_at IS NULL`)
      ),
    ofAuthor: (author, before, limit) =>
      operation(
        "PostStore.ofAuthor",
        Effect.map(
          sql<{ id: PostId }>`
            SELECT id FROM posts WHERE author = ${author} AND deleted_at IS NULL AND id < ${
              before ?? 9_223_372_036_854_775_807n
            } ORDER BY id DESC LIMIT ${limit}`,
          idsOf
        )
      ),
    deletedAmong: (ids) =>
      operation(
        "PostStore.deletedAmong",
        Effect.map(
          sql<{ id: PostId }>`SELECT id FROM posts WHERE id = ANY(${int8s(ids)}) AND deleted_at IS NOT NULL`,
          idsOf
        )
      ),
    edit: (id, version, change) =>
      Effect.flatMap(
        operation("PostStore.edit", editAnywhere(sql, id, version, change)),
        (written) => written === PostChanges.mediaUnavailable ? Effect.fail(new NoMedia()) : Effect.succeed(written)
      ),
    setParts: (id, version, parts) => operation("PostStore.setParts", PostChanges.setParts(sql, id, version, parts)),
    remove: (id, audit) => operation("PostStore.remove", remove(id, audit)),
    deleted: (id) =>
      operation(
        "PostStore.deleted",
        Effect.map(postsOf(sql, [id], sql`AND p.deleted_at IS NOT NULL`), ([post]) => post)
      ),
    setLikes: (changes) => operation("PostStore.setLikes", setLikes(sql, changes)),
    repostBy: (account, id) =>
      operation(
        "PostStore.repostBy",
        Effect.map(
          sql<{ id: PostId }>`SELECT wrapper AS id FROM reposts WHERE account = ${account} AND post_id = ${id}`,
          ([row]) => row?.id
        )
      ),
    viewerStates,
    recentInteractions: (viewers, limit) =>
      operation("PostStore.recentInteractions", RecentInteractions.read(sql, viewers, limit)),
    history: (id) => operation("PostStore.history", history(sql, id)),
    ancestors: (id, limit) => operation("PostStore.ancestors", ancestors(id, limit)),
    descendants: (id, limit, to) => operation("PostStore.descendants", descendants(id, limit, to)),
    likedBy: (id, query) =>
      operation("PostStore.likedBy", interactingAccounts("SELECT account AS id, id AS cursor FROM likes", id, query)),
    repostedBy: (id, query) =>
      operation(
        "PostStore.repostedBy",
        interactingAccounts("SELECT account AS id, wrapper AS cursor FROM reposts", id, query, "AND NOT private")
      )
  }
})
