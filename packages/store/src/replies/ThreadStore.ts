/** The threads that posts are in, and their locks. Any datacenter writes a lock, and all have it. */
import type { AccountId, PostId } from "@rookery/domain/internal/ids/Ids"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { int8s, operations, type Sql } from "../db/Statement.ts"
import { mayStartThread } from "./ReplySql.ts"

/** The groups that have locked threads, by the ids of the first posts. */
export type Locks = ReadonlyMap<PostId, AccountId>

interface Lock {
  readonly thread: PostId
  readonly group: AccountId
}

const locksOf = (rows: ReadonlyArray<Lock>): Locks => new Map(rows.map(({ group, thread }) => [thread, group]))

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const locks = sql`SELECT thread, group_id AS "group" FROM thread_locks`
  return operations("ThreadStore", {
    /** The first post of the thread of each post that has a row. */
    firstPosts: (ids: ReadonlyArray<PostId>): Sql<ReadonlyMap<PostId, PostId>> =>
      Effect.map(
        sql<{ id: PostId; first: PostId }>`
          SELECT id, coalesce(conversation, id) AS first FROM posts WHERE id = ANY(${int8s(ids)})`,
        (rows) => new Map(rows.map(({ first, id }) => [id, first]))
      ),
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
