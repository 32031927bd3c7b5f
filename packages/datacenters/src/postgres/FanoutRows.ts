/** Outbox rows for the fan-out of remote posts. The SQL reads the CTEs of `PostInput.ts` and `ApplyPosts.ts`. */
import { int8s } from "@rookery/store/db/Statement"
import { followUpClaimMillis, taskKinds } from "@rookery/store/outbox/OutboxTask"
import { groupOf } from "@rookery/store/posts/AudienceSql"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import type { ReplicatedPost } from "../messages/ReplicatedChange.ts"
import { inputOf } from "./PostInput.ts"

const fanoutPayload =
  "jsonb_build_object('replyTo', reply_to::text, 'repostOf', repost_of::text, 'visibility', visibility)"

/** The account that delivers the post `i`. */
export const source = `coalesce(${groupOf("i")}, i.author)`

/** An outbox row for each post, which any runner may claim at once. `posts` is a FROM clause with the alias `i`. */
export const rowForEach = (posts: string): string => `
  SELECT ${source}, ${taskKinds.Fanout}, id, ${fanoutPayload}, clock_timestamp() FROM ${posts} ORDER BY id`

/** One row for all, as for the posts of one commit (migration `0073_shared_fanouts`). This runner claims the row. */
export const sharedRow = `
  SELECT author, ${taskKinds.Fanout}, id, jsonb_strip_nulls(${fanoutPayload}
      || jsonb_build_object('more', (SELECT jsonb_agg(f.id::text) FROM fanned f WHERE f.id <> oldest.id))),
    clock_timestamp() + interval '${followUpClaimMillis} ms'
  FROM (SELECT * FROM fanned ORDER BY id LIMIT 1) oldest`

/**
 * Queues committed posts whose author got the first local follower during the posts' transaction. That transaction saw
 * no follower, and the follower's timeline saw no post. Locking the authors instead would write to every author's row,
 * and delay follows. Sparse rows need no such check, since `Backfill.ts` reloads the timeline.
 *
 * All `posts` must have an audience that reaches followers. Returns whether a row was written. If the check is lost to
 * a failure, the post appears when the timeline is rebuilt.
 */
export const forFirstFollowers = Effect.fnUntraced(function*(
  sql: SqlClient.SqlClient,
  posts: ReadonlyArray<ReplicatedPost>
): Effect.fn.Return<boolean, SqlError.SqlError> {
  if (posts.length === 0) return false
  const authors = int8s(posts.map(({ author }) => author))
  const found = yield* sql<
    { account: bigint }
  >`SELECT account FROM authors WHERE account = ANY(${authors}) AND followers > 0`
  if (found.length === 0) return false
  const followed = new Set(found.map(({ account }) => account))
  const queued = yield* sql`
    WITH ${inputOf(sql, posts.filter(({ author }) => followed.has(author)))}
    INSERT INTO outbox (owner, kind, post_id, payload, claimed_until)
    ${sql.literal(rowForEach("input i"))} RETURNING id`
  return queued.length > 0
})
