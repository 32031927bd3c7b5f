/**
 * Posts, likes and their counters. Every write is one transaction that includes its outbox row. Publishing, likes,
 * edits and deletes have their own files.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { Target } from "@rookery/domain/posts/Narrowing"
import type { PartsBlob } from "@rookery/domain/posts/PartsBlob"
import type { Post } from "@rookery/domain/posts/Post"
import type { Branches, BranchQuery } from "@rookery/domain/posts/Replies"
import * as Reactions from "@rookery/domain/reactions/Reactions"
import { Context, Effect } from "effect"
import { SqlClient, type Statement } from "effect/sql"
import { editAnywhere } from "../archive/EditArchived.ts"
import { history } from "../archive/History.ts"
import { hasRow, uniqueLookup } from "../db/Lookups.ts"
import { newestFirst, pageBy, peopleBy } from "../db/Paging.ts"
import { int8s, operation, operations, type Sql } from "../db/Statement.ts"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import * as ReactionSql from "../reactions/ReactionSql.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import * as TopReplies from "../replies/TopReplies.ts"
import type { StoreError } from "../StoreError.ts"
import { isOwnRow } from "../timelines/AuthorIndexes.ts"
import { narrow } from "./audience/Narrowing.ts"
import { groupOf } from "./AudienceSql.ts"
import { commitLikes, setLikes } from "./Likes.ts"
import * as PostChanges from "./PostChanges.ts"
import { publish, publishTogether } from "./PostPublish.ts"
import { forPage, type PagePost, postsOf } from "./PostRows.ts"
import {
  type EditChange,
  type InteractingAccount,
  type LikeChange,
  type LikerQuery,
  NoMedia,
  type PostEdit,
  type PublishRow,
  type ViewerStateRow
} from "./PostTypes.ts"
import * as RecentInteractions from "./RecentInteractions.ts"
import { isAmong, postWith } from "./RecentPosts.ts"
import * as ReplyBranches from "./ReplyBranches.ts"

export type { PagePost } from "./PostRows.ts"
export * from "./PostTypes.ts"

/** Maximum depth when reading the posts above or below a post. */
const conversationDepthMax = 1_000

/** The likes of this datacenter's people, and those that its posts got from other datacenters. */
const allLikes = `SELECT post_id, account AS id, id AS cursor, emoji FROM likes
  UNION ALL SELECT post_id, account, place, emoji FROM remote_likes WHERE active AND place IS NOT NULL`

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const idsOf = <A>(rows: ReadonlyArray<{ readonly id: A }>): ReadonlyArray<A> => rows.map((row) => row.id)

  const viewersRowIn = (table: string) =>
    sql.literal(uniqueLookup(table, { account: "i.viewer", post_id: 'i."postId"' }))

  /** Returns what each viewer did with each post. Leaves out pairs without any action. At most 2,000 pairs. */
  const viewerStates = (
    pairs: ReadonlyArray<{ readonly viewer: AccountId; readonly postId: PostId }>
  ) =>
    Effect.map(
      sql<ViewerStateRow>`
    SELECT *, ${sql.literal(ReactionSql.ownEmojiOf("m.viewer", 'm."postId"'))} AS emoji FROM (
      SELECT i.viewer, i."postId",
        EXISTS ${viewersRowIn("likes")} AS liked,
        EXISTS ${viewersRowIn("reposts")} AS reposted,
        EXISTS ${viewersRowIn("bookmarks")} AS bookmarked,
        CASE WHEN ${sql.literal(hasRow("conversation_mutes", "account = i.viewer"))} THEN EXISTS (
          SELECT FROM ${sql.literal(postWith('i."postId"', "coalesce(conversation, id) AS thread"))} p
          JOIN conversation_mutes q ON q.account = i.viewer AND q.thread = p.thread
        ) ELSE false END AS muted
      FROM unnest(${int8s(pairs.map((pair) => pair.viewer))}, ${int8s(pairs.map((pair) => pair.postId))})
        AS i (viewer, "postId")
    ) m WHERE liked OR reposted OR bookmarked OR muted`,
      (rows): ReadonlyArray<ViewerStateRow> => rows.map(({ emoji, ...row }) => emoji ? { ...row, emoji } : row)
    )

  /**
   * Returns the ids of the posts above, from the oldest to the direct parent. At most `limit`. Stops at the first
   * deleted post.
   */
  const ancestors = (id: PostId, limit: number): Sql<ReadonlyArray<PostId>> =>
    Effect.map(
      sql<{ id: PostId }>`
        WITH RECURSIVE above AS (
          SELECT id, reply_to, 0 AS depth FROM posts WHERE id = ${id}
          UNION ALL
          SELECT p.id, p.reply_to, depth + 1
          FROM above CROSS JOIN LATERAL ${sql.literal(postWith("above.reply_to", "id, reply_to, deleted_at"))} p
          WHERE p.deleted_at IS NULL AND depth < ${Math.min(limit, conversationDepthMax)}
        )
        SELECT id FROM above WHERE depth > 0 ORDER BY depth DESC`,
      idsOf
    )

  /**
   * Reads the people who liked or reposted a post, with cursors for paging. `which` is an SQL condition, such as one
   * without private reposts.
   */
  const interactingAccounts = (from: string, id: PostId, query: CursorQuery, which: Statement.Fragment) =>
    Effect.map(
      sql<InteractingAccount>`
        SELECT m.id, m.cursor FROM (${sql.literal(`${from} WHERE post_id = `)}${id} ${which}) m WHERE ${
          peopleBy(sql, "m.cursor", "m.id", query)
        }`,
      (rows) => newestFirst(query, rows)
    )

  const withEmoji = (emoji: string | undefined) =>
    emoji === undefined ? sql`` : sql`AND emoji IN ${sql.in(Reactions.spellingsOf(emoji))}`

  /**
   * Sets the tombstone, adjusts the related counters and writes the outbox row. Returns undefined if the post was
   * already deleted. With `audit`, a moderator deletes the post, and the log gets an entry.
   */
  const remove = (id: PostId, audit?: AuditInfo): Sql<{ readonly post: Post; readonly outboxId: bigint } | undefined> =>
    Effect.tap(
      PostChanges.remove(sql, id, audit),
      (removed) => removed === undefined ? Effect.void : PostChanges.removeReposts(sql, id, PostChanges.repostsPerStep)
    )

  return {
    ...operations("PostStore", {
      /**
       * Commits posts of many authors in one transaction, usually in one round trip. Returns results in the order of
       * the rows. A failure of one author does not affect the others. At most 512 rows.
       */
      publish: (rows: ReadonlyArray<PublishRow>) => publish(sql, rows),
      /** Like `publish`, but the posts share one outbox row. Finish it when all of them are delivered. */
      publishTogether: (rows: ReadonlyArray<PublishRow>) => publishTogether(sql, rows),
      /**
       * Returns posts with their counters, in any order. Leaves out deleted and unknown ones. At most 1,000. For a page,
       * it adds what that would read next.
       */
      byIds: (ids: ReadonlyArray<PostId>, purpose?: "page"): Sql<ReadonlyArray<PagePost>> =>
        purpose === "page" ? forPage(sql, ids) : postsOf(sql, ids, sql`AND p.deleted_at IS NULL`),
      /** The local number of a post's group. */
      groupNo: (group: AccountId): Sql<number | undefined> =>
        Effect.map(sql<{ no: number }>`SELECT no FROM authors WHERE account = ${group}`, ([row]) => row?.no),
      /** Returns the post that a request key made, even if it is deleted. */
      byRequestKey: (author: AccountId, key: string): Sql<PostId | undefined> =>
        Effect.map(
          sql<{ id: PostId }>`SELECT post_id AS id FROM write_keys WHERE account = ${author} AND key = ${key}`,
          ([row]) => row?.id
        ),
      /** Returns the ids of all posts and reposts of an account, newest first. `before` is exclusive. */
      ofAuthor: (author: AccountId, before: PostId | undefined, limit: number): Sql<ReadonlyArray<PostId>> =>
        Effect.map(
          sql<{ id: PostId }>`
            SELECT id FROM posts WHERE author = ${author} AND deleted_at IS NULL AND id < ${
              before ?? 9_223_372_036_854_775_807n
            } ORDER BY id DESC LIMIT ${limit}`,
          idsOf
        ),
      /**
       * A page of the posts that an author of this datacenter has in a group. The index `posts_own_in_group` has just these rows. The
       * group's id is no lower bound, since imported posts can be older than their group.
       */
      ofAuthorInGroup: (author: AccountId, group: AccountId, query: CursorQuery): Sql<ReadonlyArray<PostId>> =>
        Effect.map(
          sql<{ id: PostId }>`
            SELECT id FROM posts p
            WHERE author = ${author} AND ${sql.literal(groupOf("p"))} = ${group}
              AND deleted_at IS NULL AND ${sql.literal(isOwnRow)} AND ${pageBy(sql, "id", query)}`,
          (rows) => idsOf(newestFirst(query, rows))
        ),
      /** Returns the ids of deleted posts among `ids`. With it, callers can tell deleted posts from unknown ones. */
      deletedAmong: (ids: ReadonlyArray<PostId>): Sql<ReadonlyArray<PostId>> =>
        Effect.map(
          sql<{ id: PostId }>`SELECT id FROM posts WHERE ${isAmong(sql, "id", ids)} AND deleted_at IS NOT NULL`,
          idsOf
        ),
      /**
       * Replaces all parts and raises the version, with an outbox row but without an entry in the history. Returns
       * undefined if `version` is no longer the post's version, or if the post is deleted, remote or a repost.
       */
      setParts: (
        id: PostId,
        version: number,
        parts: PartsBlob | undefined,
        ticket?: bigint
      ): Sql<{ readonly post: Post; readonly outboxId: bigint } | undefined> =>
        PostChanges.setParts(sql, id, version, parts, ticket),
      /** Gives a post fewer readers. Returns its outbox row, or undefined if the post is not wider, or is gone. */
      narrow: (author: AccountId, id: PostId, target: Target): Sql<bigint | undefined> =>
        Effect.map(narrow(sql, author, [id], target, false), ([row]) => row?.outboxId ?? undefined),
      remove,
      /**
       * Returns the last version of a deleted post while its tombstone still has the text. Undefined for other posts.
       */
      deleted: (id: PostId): Sql<Post | undefined> =>
        Effect.map(postsOf(sql, [id], sql`AND p.deleted_at IS NOT NULL`), ([post]) => post),
      /** Returns a post of a local author, even if it is deleted. Undefined for the posts of anybody else. */
      ofLocalAuthor: (author: AccountId, id: PostId): Sql<Post | undefined> =>
        Effect.map(
          postsOf(sql, [id], sql`AND NOT is_remote(p.id)`),
          ([post]) => post?.author === author ? post : undefined
        ),
      /**
       * Sets and clears likes and updates the counters in one transaction. Returns the new counts, without deleted
       * posts. At most 1,000.
       */
      setLikes: (changes: ReadonlyArray<LikeChange>): Sql<ReadonlyMap<PostId, number>> => setLikes(sql, changes),
      /** The same for a runner, which gets the claim on the notifications' outbox row and delivers them. */
      commitLikes: (changes: ReadonlyArray<LikeChange>) => commitLikes(sql, changes),
      /** Returns the post by which `account` reposted `id`. */
      repostBy: (account: AccountId, id: PostId): Sql<PostId | undefined> =>
        Effect.map(
          sql<{ id: PostId }>`
            SELECT r.wrapper AS id FROM (SELECT ${account}::bigint AS viewer, ${id}::bigint AS "postId") i,
              LATERAL ${viewersRowIn("reposts")} r`,
          ([row]) => row?.id
        ),
      viewerStates,
      /** Returns the newest posts that each viewer did something with, at most `limit` for each kind of action. */
      recentInteractions: (viewers: ReadonlyArray<AccountId>, limit: number) =>
        RecentInteractions.read(sql, viewers, limit),
      history: (id: PostId): Sql<ReadonlyArray<PostEdit>> => history(sql, id),
      ancestors,
      /** Returns ids of replies with their parents, also of deleted and hidden ones. */
      branches: (id: PostId, query: BranchQuery): Sql<Branches> => ReplyBranches.read(sql, id, query),
      latestRepliesBy: (post: ReplyBranches.Opened, account: AccountId) => ReplyBranches.latestBy(sql, post, account),
      /** `screened` is the number of liked replies wanted from `TopReplies.screened`, or 0 for the cheap read. */
      topReplies: (id: PostId, author: AccountId, screened: number = 0) =>
        screened === 0 ? TopReplies.forAll(sql, id, author) : TopReplies.screened(sql, id, author, screened),
      topRepliesFor: (id: PostId, author: AccountId, viewer: AccountId) =>
        TopReplies.forViewer(sql, id, author, viewer),
      /** Whether the account is in one of the next two lists. */
      isAmong: (which: "likedBy" | "repostedBy", id: PostId, account: AccountId, emoji?: string): Sql<boolean> =>
        Effect.map(
          which === "likedBy"
            ? sql`SELECT FROM (${sql.literal(allLikes)}) l WHERE post_id = ${id} AND id = ${account} ${
              withEmoji(emoji)
            }`
            : sql`SELECT FROM reposts WHERE post_id = ${id} AND account = ${account} AND NOT private`,
          (rows) => rows.length > 0
        ),
      /** Returns the people who liked the post, latest first. */
      likedBy: (id: PostId, query: LikerQuery): Sql<ReadonlyArray<InteractingAccount>> =>
        interactingAccounts(`SELECT id, cursor FROM (${allLikes}) l`, id, query, withEmoji(query.emoji)),
      /** The emoji with which somebody of this datacenter likes a post. */
      emojiOf: (account: AccountId, id: PostId): Sql<string | undefined> =>
        Effect.map(viewerStates([{ viewer: account, postId: id }]), ([row]) => row?.emoji),
      repostedBy: (id: PostId, query: CursorQuery): Sql<ReadonlyArray<InteractingAccount>> =>
        interactingAccounts("SELECT account AS id, wrapper AS cursor FROM reposts", id, query, sql`AND NOT private`)
    }),
    /**
     * Commits an edit with its history and outbox row. Returns undefined if `version` is no longer the post's version.
     */
    edit: (id: PostId, version: number, change: EditChange): Effect.Effect<
      { readonly post: Post; readonly outboxId: bigint } | undefined,
      StoreError | NoMedia
    > =>
      Effect.flatMap(
        operation("PostStore.edit", editAnywhere(sql, id, version, change)),
        (written) => written === PostChanges.mediaUnavailable ? Effect.fail(new NoMedia()) : Effect.succeed(written)
      )
  }
})

export class PostStore extends Context.Service<PostStore>()("rookery/store/PostStore", { make }) {}
