/**
 * Converts older rows of the search index to the form without accents (migration 0042), the newest
 * first. Until a row is converted, a search finds its words as they are written.
 */
import { mayChange } from "@rookery/migrations/released/0042_letters"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"

/** Maximum number of posts in one transaction. */
const postsPerStep = 2_000

interface Part {
  readonly posts: bigint
  readonly last: bigint | null
}

/**
 * Runs one step. Returns the number of posts that it checked; 0 if none are left, or if another process is working on
 * it.
 */
export const convertLetters = (sql: SqlClient.SqlClient): Effect.Effect<number, SqlError.SqlError> =>
  sql.withTransaction(Effect.gen(function*() {
    const [at] = yield* sql<{ doneTo: bigint }>`SELECT done_to AS "doneTo" FROM search_letters FOR UPDATE SKIP LOCKED`
    if (at === undefined) return 0
    // The indexer holds this lock while it changes rows.
    yield* sql`SELECT FROM search_progress FOR UPDATE`
    const [part] = yield* sql<Part>`
      WITH part AS MATERIALIZED (
        SELECT post_id, words FROM post_search WHERE post_id < ${at.doneTo} ORDER BY post_id DESC LIMIT ${postsPerStep}
      ), changed AS (
        UPDATE post_search s SET words = search_words(part.words) FROM part
        WHERE s.post_id = part.post_id AND part.words::text ~ ${
          sql.literal(`'${mayChange}'`)
        } AND part.words <> search_words(part.words)
      )
      SELECT count(*) AS posts, min(post_id) AS last FROM part`
    const { last, posts } = part!
    yield* last === null || posts < BigInt(postsPerStep)
      ? sql`DELETE FROM search_letters`
      : sql`UPDATE search_letters SET done_to = ${last}`
    return Number(posts)
  }))
