/** The threads that posts are in, and their locks. Any datacenter writes a lock, and all have it. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { int8s, operations, type Sql } from "../db/Statement.ts"
import { notificationKind } from "../notifications/NotificationWrites.ts"
import { isAmong } from "../posts/RecentPosts.ts"
import { mayStartThread } from "./ReplySql.ts"

/** The groups that have locked threads, by the ids of the first posts. */
export type Locks = ReadonlyMap<PostId, AccountId>

interface Lock {
  readonly thread: PostId
  readonly group: AccountId
}

export interface Barriers {
  readonly isBlocked: boolean
  readonly isKeptOut: boolean
}

const locksOf = (rows: ReadonlyArray<Lock>): Locks => new Map(rows.map(({ group, thread }) => [thread, group]))

const { mention, quote, status, update } = notificationKind

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const locks = sql`SELECT thread, group_id AS "group" FROM thread_locks`
  return operations("ThreadStore", {
    /** The first post of the thread of each post that has a row. */
    firstPosts: (ids: ReadonlyArray<PostId>): Sql<ReadonlyMap<PostId, PostId>> =>
      Effect.map(
        sql<{ id: PostId; first: PostId }>`
          SELECT id, coalesce(conversation, id) AS first FROM posts WHERE ${isAmong(sql, "id", ids)}`,
        (rows) => new Map(rows.map(({ first, id }) => [id, first]))
      ),
    /** The replies that the author had hidden below a first post. Its tombstone keeps them. */
    hiddenBelow: (first: PostId): Sql<ReadonlyArray<PostId>> =>
      Effect.map(
        sql<{ id: PostId }>`
          SELECT jsonb_array_elements_text(parts -> 'hiddenReplies')::bigint AS id FROM posts WHERE id = ${first}`,
        (rows) => rows.map(({ id }) => id)
      ),
    /** Those of the posts that have a reply somewhere below them that is not deleted. */
    answeredAmong: (ids: ReadonlyArray<PostId>): Sql<ReadonlySet<PostId>> =>
      Effect.map(
        sql<{ id: PostId }>`
          SELECT id FROM unnest(${int8s(ids)}) AS top (id) WHERE EXISTS (
            WITH RECURSIVE below (id, is_live) AS (
              SELECT top.id, false
              UNION ALL
              SELECT p.id, p.deleted_at IS NULL FROM below JOIN posts p ON p.reply_to = below.id
            ) SELECT FROM below WHERE is_live)`,
        (rows) => new Set(rows.map(({ id }) => id))
      ),
    /**
     * Takes a reply out of a person's notifications for good. If it has caused none, a dismissed mention keeps a later
     * edit from causing one.
     */
    dismissReply: (account: AccountId, reply: PostId, author: AccountId) =>
      Effect.asVoid(sql`
        WITH known AS (
          UPDATE notifications SET dismissed = true, withdrawn = false
          WHERE account = ${account} AND kind IN (${sql.literal([mention, quote, status, update].join())})
            AND object = ${reply} AND from_account = ${author} RETURNING 1
        )
        INSERT INTO notifications (account, kind, object, from_account, dismissed)
        SELECT ${account}, ${mention}::smallint, ${reply}, ${author}, true WHERE NOT EXISTS (TABLE known)
        ON CONFLICT DO NOTHING`),
    /** The locks of the newest threads, in that order. */
    newestLocks: (limit: number) => Effect.map(sql<Lock>`${locks} ORDER BY thread DESC LIMIT ${limit}`, locksOf),
    locksAmong: (ids: ReadonlyArray<PostId>) =>
      Effect.map(sql<Lock>`${locks} WHERE thread = ANY(${int8s(ids)})`, locksOf),
    setLocked: (thread: PostId, group: AccountId, isLocked: boolean) =>
      Effect.asVoid(
        isLocked
          ? sql`INSERT INTO thread_locks VALUES (${thread}, ${group}) ON CONFLICT DO NOTHING`
          : sql`DELETE FROM thread_locks WHERE thread = ${thread} AND group_id = ${group}`
      ),
    /** Whether one of the two blocks the other, and whether the author's safety mode applies to the replier. */
    barriers: (replier: AccountId, author: AccountId): Sql<Barriers> =>
      Effect.map(
        sql<Barriers>`
          SELECT keeps_out(${author}, ${replier}) AS "isKeptOut", EXISTS (
            SELECT FROM blocks WHERE (account, target) IN ((${replier}, ${author}), (${author}, ${replier}))) AS "isBlocked"`,
        ([row]) => row!
      ),
    isSuspended: (group: AccountId): Sql<boolean> =>
      Effect.map(sql`SELECT FROM authors WHERE account = ${group} AND disabled`, (rows) => rows.length > 0),
    /** Whether the group lets this member start a thread. */
    mayStart: (account: AccountId, group: AccountId): Sql<boolean> =>
      Effect.map(
        sql`SELECT FROM (SELECT ${account}::bigint AS author, ${group}::bigint AS target) c
          WHERE ${sql.literal(mayStartThread("c.author", "c.target"))}`,
        (rows) => rows.length > 0
      )
  })
})

export class ThreadStore extends Context.Service<ThreadStore>()("rookery/store/ThreadStore", { make }) {}
