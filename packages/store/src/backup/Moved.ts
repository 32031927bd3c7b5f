/**
 * Repairs a database that `pg_dump` or logical replication has moved to another Postgres. The columns `arrived` then
 * have transaction ids that the new server has yet to reach, so old rows would count as new one day.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Blockers from "../db/Blockers.ts"
import * as Moments from "../db/Moments.ts"
import { renumberChanges } from "../search/SearchIndex.ts"
import { runAll } from "./Layout.ts"

/** Every visible row of this server has a lower transaction id. */
const next = "(SELECT pg_snapshot_xmax(pg_current_snapshot()))"

/** If 0.8 has served since the move, only the older notifications show it. */
const hasForeignIds = `
  SELECT FROM search_progress WHERE changes_from > ${next} OR (SELECT max(arrived) FROM post_changes) >= ${next}
    OR (SELECT max(xid) FROM cache_changes) >= ${next}
    OR (SELECT arrived FROM notifications ORDER BY created_at LIMIT 1) >= ${next}
    OR (SELECT arrived FROM notifications ORDER BY created_at DESC LIMIT 1) >= ${next}`

/** Cursors from before the move end, and new cursors look back for a minute at most. */
const recentPosts = `(millis_of(now() - interval '1 hour') - ${Snowflake.epochMillis}) << 22`

/** Run it before a process serves. Without a move, it costs five lookups. */
export const repair = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const isMoved = Effect.map(sql.unsafe(hasForeignIds).unprepared, (rows) => rows.length > 0)
  if (!(yield* isMoved)) return
  yield* Effect.logInfo("the database comes from another Postgres server, so its transaction ids are reset")
  yield* sql.withTransaction(Effect.gen(function*() {
    const settings = ["transaction_timeout = 0", "statement_timeout = 0", "enable_seqscan = on", "rookery.quiet = on"]
    yield* runAll([...settings.map((setting) => `SET LOCAL ${setting}`), "SELECT FROM search_progress FOR UPDATE"])
    // Another process may have held that lock for the same repair.
    if (!(yield* isMoved)) return
    yield* runAll([
      `UPDATE notifications SET arrived = '0' WHERE arrived >= ${next}`,
      `UPDATE posts SET arrived = '0' WHERE id >= ${recentPosts} AND arrived >= ${next}`,
      // An empty log makes running fronts empty their caches.
      "DELETE FROM cache_changes",
      "SELECT FROM keyword_restart()"
    ])
    yield* renumberChanges(sql)
    yield* Moments.record(sql, "movedAt")
  })).pipe(Blockers.logDuring)
})
