/** Deletes expired tombstones. Those with replies stay, since threads are found through them. */
import * as DeletionPause from "@rookery/store/clock/DeletionPause"
import { int8s, type Sql } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"

interface Position {
  /** The time of the deletion, as Postgres writes it. */
  readonly at: string
  readonly id: bigint
}

const start: Position = { at: "-infinity", id: 0n }

/**
 * Each run looks at the next `rows` expired tombstones, and returns how many it deleted. Tombstones with replies
 * accumulate, so a cursor skips them, and restarts only at the end.
 */
export const makeSweep = (sql: SqlClient.SqlClient, tombstoneMillis: number, rows = 5_000): Sql<number> => {
  let after = start
  return sql.withTransaction(Effect.gen(function*() {
    yield* sql`SELECT set_config('rookery.quiet', 'on', true)`
    const at = sql`${after.at}::text::timestamptz`
    const expired = yield* sql<Position>`
      SELECT deleted_at::text AS at, id FROM posts
      WHERE deleted_at >= ${at} AND deleted_at < now() - ${BigInt(tombstoneMillis)} * interval '1 millisecond'
        AND (deleted_at, id) > (${at}, ${after.id}::bigint) AND ${DeletionPause.allowsSql(sql)}
      ORDER BY deleted_at, id LIMIT ${rows}`
    const gone = yield* sql`
      WITH old AS MATERIALIZED (
        SELECT id FROM unnest(${int8s(expired.map(({ id }) => id))}) p (id)
        WHERE NOT EXISTS (SELECT FROM posts r WHERE r.reply_to = p.id)
      ), unmentioned AS (
        DELETE FROM post_mentions m USING old WHERE m.post_id = old.id
      ), uncounted AS (
        DELETE FROM post_counts_elsewhere e USING old WHERE e.post_id = old.id
      ), counts_deleted AS (
        DELETE FROM post_counts c USING old WHERE c.post_id = old.id
      ), liked AS (
        DELETE FROM liked_replies l USING old WHERE l.post_id = old.id
      )
      DELETE FROM posts WHERE id = ANY(ARRAY(SELECT id FROM old)) AND deleted_at IS NOT NULL RETURNING 1`
    after = expired.length < rows ? start : expired.at(-1)!
    return gone.length
  }))
}
