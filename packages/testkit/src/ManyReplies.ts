/** Writes long threads straight into the database, since the API would take minutes. Counters stay as they are. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

interface Wanted {
  /** Ids of the author and of the post that is answered. */
  readonly by: string
  readonly to: string
  readonly count: number
  /** Whether each reply answers the one before. */
  readonly isChain?: boolean
}

/** Returns the ids, oldest first. The texts are "Reply 1" and so on. */
export const insert = Effect.fnUntraced(function*({ by, count, isChain = false, to }: Wanted) {
  const sql = yield* SqlClient.SqlClient
  yield* Effect.sleep(2)
  const from = Snowflake.floorAt(Date.now())
  yield* sql.withTransaction(Effect.andThen(
    sql`SELECT set_config('rookery.quiet', 'on', true)`,
    sql`
      INSERT INTO posts (id, author, author_no, visibility, text, reply_to, reply_to_author, conversation)
      SELECT ${from}::bigint + n, w.account, w.no, p.visibility, 'Reply ' || n,
        CASE WHEN ${isChain} AND n > 1 THEN ${from}::bigint + n - 1 ELSE p.id END,
        CASE WHEN ${isChain} AND n > 1 THEN w.account ELSE p.author END, coalesce(p.conversation, p.id)
      FROM authors w, posts p, generate_series(1, ${count}::int) n
      WHERE w.account = ${BigInt(by)} AND p.id = ${BigInt(to)}`
  ))
  yield* Effect.sleep(2)
  return Array.from({ length: count }, (_, i) => String(from + BigInt(i + 1)))
})
