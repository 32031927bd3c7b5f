/**
 * Remembers the remote posts whose rows have expired, for as long as their announcements can still arrive. An
 * announcement arrives late if a link failed before the acknowledgement, or if repair fetched the post first. Without
 * this record the post would look new, and streams would repeat the post (I9).
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { hasRow } from "@rookery/store/db/Lookups"
import { int8s, type Sql } from "@rookery/store/db/Statement"
import { Clock, Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"

/**
 * The age at which a post is forgotten. An announcement can take three days to enter the owner's stream (OwnStream.ts),
 * and stay there for three more. By default rows live longer, so nothing is stored.
 */
const ageMillisMax = 6 * 86_400_000

/** The ids must be above those of earlier calls, so that only one row can have a given post. */
export const add = (sql: SqlClient.SqlClient, ids: ReadonlyArray<PostId>): Sql<void> =>
  Effect.flatMap(Clock.currentTimeMillis, (now) => {
    const oldest = Snowflake.floorAt(now - ageMillisMax)
    return Effect.asVoid(sql`
      WITH forgotten AS (DELETE FROM expired_posts WHERE highest < ${oldest})
      INSERT INTO expired_posts (highest, ids)
      SELECT max(id), array_agg(id) FROM unnest(${int8s(ids)}) AS id HAVING max(id) >= ${oldest}
      ON CONFLICT DO NOTHING`)
  })

/** SQL for whether the post with this id has had a row. */
export const has = (id: string): string =>
  `(SELECT ${id} = ANY(e.ids) FROM expired_posts e WHERE e.highest >= ${id} ORDER BY e.highest LIMIT 1) IS TRUE`

export const among = (sql: SqlClient.SqlClient, ids: ReadonlyArray<PostId>): Sql<ReadonlySet<PostId>> =>
  ids.length === 0 ? Effect.succeed(new Set()) : Effect.map(
    sql<{ id: PostId }>`SELECT id FROM unnest(${int8s(ids)}) AS i (id) WHERE ${sql.literal(has("i.id"))}`,
    (rows) => new Set(rows.map(({ id }) => id))
  )

const wasFollowed = hasRow(
  "follows",
  `followee = i.source AND active AND millis_of(created_at) < (i.id >> 22) + ${Snowflake.epochMillis}`
)

/**
 * Returns the posts that never had a row, although somebody here followed their source when they were written. Leaves
 * out posts that are too old to be remembered.
 */
export const neverArrived = Effect.fnUntraced(function*(
  sql: SqlClient.SqlClient,
  posts: ReadonlyArray<{ readonly id: PostId; readonly source: AccountId }>
): Effect.fn.Return<ReadonlySet<PostId>, SqlError.SqlError> {
  const oldest = Snowflake.floorAt((yield* Clock.currentTimeMillis) - ageMillisMax)
  const recent = posts.filter(({ id }) => id >= oldest)
  if (recent.length === 0) return new Set()
  const ids = int8s(recent.map(({ id }) => id))
  const sources = int8s(recent.map(({ source }) => source))
  const rows = yield* sql<{ id: PostId }>`
    SELECT id FROM unnest(${ids}, ${sources}) AS i (id, source)
    WHERE ${sql.literal(`NOT ${has("i.id")} AND NOT ${hasRow("posts p", "p.id = i.id")} AND ${wasFollowed}`)}`
  return new Set(rows.map(({ id }) => id))
})
