/**
 * Conversations: threads of direct posts. Each participant has their own row. The statement that publishes a direct
 * post also adds it to its conversations (PublishMentionsAndTags.ts). A chat is all conversations with the same people.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { PageQuery } from "@rookery/domain/timelines/TimelinePage"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { hasRow } from "../db/Lookups.ts"
import { idMax, newestFirst, pageBy } from "../db/Paging.ts"
import { int8s, operations, type Sql } from "../db/Statement.ts"
import type { WithShownTo } from "../posts/ShownTo.ts"
import { onlyVisible } from "../posts/ShownToSql.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"

export interface Conversation {
  readonly id: bigint
  readonly account: AccountId
  /** The other participants, without the owner of this row, by id. Suspended and deleted accounts stay. */
  readonly people: ReadonlyArray<AccountId>
  readonly lastPost: PostId
  /** The last post, or an earlier one if suspended people wrote the newest. */
  readonly shownPost: PostId
  readonly unread: boolean
  /** Whether the owner has left the chat. */
  readonly hasLeft: boolean
}

export interface WithChat {
  /** Selects the conversations with exactly these other participants, or with those of this conversation. */
  readonly chat?: { readonly people: ReadonlyArray<AccountId> } | { readonly conversation: bigint }
}

/** A conversation in which suspended people wrote so many of the newest posts is hidden with these posts. */
const searchedPosts = 200

const isDisabled = (account: string): string => hasRow("authors", `account = ${account} AND disabled`)

const shownPost = `coalesce(CASE WHEN ${hasRow("unnest(v.people) other (id)", isDisabled("other.id"))} THEN (
  SELECT post_id FROM (
    SELECT post_id FROM conversation_posts WHERE conversation = ANY(ARRAY[v.id])
    ORDER BY conversation DESC, post_id DESC LIMIT ${searchedPosts}
  ) newest WHERE ${hasRow("post_by_id(newest.post_id) p", `NOT ${isDisabled("p.author")}`)} LIMIT 1) END, v.last_post)`

const columns = `v.id, v.account, v.people, v.last_post AS "lastPost", ${shownPost} AS "shownPost", v.unread,
  has_left_chat(v.account, v.people) AS "hasLeft"`

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const from = sql.literal(`SELECT ${columns} FROM conversations v`)
  const peopleOf = (account: AccountId, chat: NonNullable<WithChat["chat"]>) =>
    "people" in chat
      ? sql`ARRAY(SELECT DISTINCT unnest(${int8s(chat.people)}) ORDER BY 1)`
      : sql`(SELECT people FROM conversations WHERE id = ${chat.conversation} AND account = ${account})`
  /**
   * An id below which a page that goes downwards has no post: the last posts of the conversations above it already fill
   * the page. So the page reads none of the account's older conversations.
   */
  const floorOfPage = (account: AccountId, query: PageQuery & WithShownTo) => sql`coalesce((
    SELECT DISTINCT newer.last_post FROM conversations newer
    WHERE newer.account = ${account} AND newer.last_post > ${query.sinceId} AND newer.last_post < ${
      query.maxId ?? idMax
    }
      AND ${sql.literal(hasRow("conversation_posts", "conversation = newer.id AND post_id = newer.last_post"))}
      ${onlyVisible(sql, query.shownTo, "newer.last_post")}
    ORDER BY 1 DESC OFFSET ${query.limit} LIMIT 1), ${query.sinceId})`
  /**
   * Returns direct posts of the conversations of an account, newest first. A short page is the end. Reads the newest
   * posts of each conversation first, and skips conversations without any above the lower bound.
   */
  const posts = (account: AccountId, query: PageQuery & WithShownTo & WithChat): Sql<ReadonlyArray<PostId>> => {
    const upwards = query.minId > 0n
    const above = query.minId > query.sinceId ? query.minId : query.sinceId
    const order = sql.literal(`ORDER BY post_id ${upwards ? "ASC" : "DESC"}`)
    return Effect.map(
      sql<{ id: PostId }>`
        SELECT DISTINCT post_id AS id FROM (
          SELECT e.post_id FROM conversations v CROSS JOIN LATERAL (
            SELECT t.post_id FROM conversation_posts t
            WHERE t.conversation = v.id AND t.post_id > ${above} AND t.post_id < ${query.maxId ?? idMax} ${
              onlyVisible(sql, query.shownTo, "t.post_id")
            }
            ${order} LIMIT ${query.limit}
          ) e
          WHERE v.account = ${account} AND v.last_post > ${
            upwards || query.chat !== undefined ? above : floorOfPage(account, query)
          }
            ${query.chat === undefined ? sql`` : sql`AND v.people = ${peopleOf(account, query.chat)}`}
        ) found ${order} LIMIT ${query.limit}`,
      (rows) => (upwards ? rows.toReversed() : rows).map((row) => row.id)
    )
  }

  return operations("ConversationStore", {
    posts,
    /** Returns the latest first. Cursors are ids of the last post. */
    list: (
      account: AccountId,
      query: CursorQuery & { readonly onlyUnread?: boolean }
    ): Sql<ReadonlyArray<Conversation>> =>
      Effect.map(
        sql<Conversation>`
          ${from} WHERE v.account = ${account} AND v.last_post IS NOT NULL
            ${sql.literal(query.onlyUnread === true ? "AND v.unread" : "")} AND ${pageBy(sql, "v.last_post", query)}`,
        (rows) => newestFirst(query, rows)
      ),
    /** Returns the current conversation of each given account that the direct post belongs to. */
    ofPost: (post: PostId, accounts: ReadonlyArray<AccountId>) => sql<Conversation>`
      ${from} JOIN conversation_posts t ON t.conversation = v.id
      WHERE t.post_id = ${post} AND v.account = ANY(${int8s(accounts)}) AND v.last_post IS NOT NULL`,
    /** Returns those of the accounts who have the message, unless their safety mode keeps its author out. */
    recipientsOfEdit: (post: PostId, accounts: ReadonlyArray<AccountId>): Sql<ReadonlySet<AccountId>> =>
      Effect.map(
        sql<{ account: AccountId }>`
          SELECT v.account FROM post_by_id(${post}) p, conversations v JOIN conversation_posts t ON t.conversation = v.id
          WHERE t.post_id = ${post} AND v.account = ANY(${int8s(accounts)}) AND NOT keeps_out(v.account, p.author)`,
        (rows) => new Set(rows.map(({ account }) => account))
      ),
    /** Returns undefined if the account has no such conversation. */
    setUnread: (account: AccountId, id: bigint, unread: boolean): Sql<Conversation | undefined> =>
      Effect.map(
        sql<Conversation>`
          UPDATE conversations v SET unread = ${unread}
          WHERE v.id = ${id} AND v.account = ${account} AND v.last_post IS NOT NULL RETURNING ${sql.literal(columns)}`,
        ([row]) => row
      ),
    /**
     * Leaves the chat of a conversation, until the account writes there again. Returns false for a chat of fewer than three
     * people, and undefined if the account has no such conversation.
     */
    leave: (account: AccountId, id: bigint): Sql<boolean | undefined> =>
      Effect.map(
        sql<{ mayLeave: boolean }>`
          WITH chat AS (
            SELECT account, people, cardinality(people) > 1 AS "mayLeave" FROM conversations WHERE id = ${id} AND account = ${account}
          ), saved AS (
            INSERT INTO left_chats (account, people) SELECT account, people FROM chat WHERE "mayLeave" ON CONFLICT DO NOTHING
          )
          SELECT "mayLeave" FROM chat`,
        ([row]) => row?.mayLeave
      ),
    /** Removes the conversation from the account's list until it gets a new post. Returns false if there is none. */
    remove: (account: AccountId, id: bigint) =>
      Effect.map(
        sql`
          WITH gone AS (DELETE FROM conversations WHERE id = ${id} AND account = ${account} RETURNING id, people), posts AS (
            DELETE FROM conversation_posts t USING gone WHERE t.conversation = gone.id RETURNING t.post_id
          ), discarded AS (
            -- A message with a filtered notification would otherwise count as held.
            UPDATE notifications SET discarded = true
            WHERE account = ${account} AND from_account = ANY(ARRAY(SELECT unnest(people) FROM gone)) AND filtered
              AND object IN (SELECT post_id FROM posts)
          )
          SELECT 1 FROM gone`,
        (rows) => rows.length > 0
      )
  })
})

export class ConversationStore
  extends Context.Service<ConversationStore>()("rookery/store/ConversationStore", { make })
{}
