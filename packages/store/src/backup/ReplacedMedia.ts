/**
 * Hands the files that only a replaced database names to the media sweep, as expired rows of their accounts. They are
 * not found by listing the store, which other servers may share.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { purposes, states } from "../media/MediaRows.ts"
import { mustRejoin } from "./Restored.ts"

/** Each file with the id and the account of its upload. The copies that reports keep have no account. */
const uploads = "SELECT abs(id) AS id, account, unnest(objects) AS key FROM media"
const evidence = "SELECT split_part(substr(copy, 4), '-', 1)::bigint, 0, copy FROM kept_files"

/** Returns false for a database without media. The schema may be that of any release. */
const copyKeys = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const [has] = yield* sql<{ media: boolean; evidence: boolean }>`
    SELECT to_regclass('media') IS NOT NULL AS media, to_regclass('kept_files') IS NOT NULL AS evidence`
  if (!has!.media) return false
  const files = has!.evidence ? `${uploads} UNION ALL ${evidence}` : uploads
  yield* sql.withTransaction(sql.unsafe(`CREATE TEMPORARY TABLE replaced_files ON COMMIT DROP AS ${files}`).unprepared)
  return true
})

/**
 * Runs `load`, which replaces the database. Call it in a transaction. The files stay for `days`, and a further restore
 * whose backup names them takes them back. An account's erasure does not wait.
 */
export const expireAfter = Effect.fnUntraced(function*<A, E, R>(load: Effect.Effect<A, E, R>, days: number) {
  const sql = yield* SqlClient.SqlClient
  // A damaged database must not prevent the restore.
  const hasKeys = yield* Effect.catch(
    copyKeys,
    (error) => Effect.as(Effect.logWarning("the media files of the replaced database cannot be read", error), false)
  )
  const result = yield* load
  // Other datacenters return the posts of the lost time, which show their files without a row in `media`.
  if (!hasKeys || (yield* mustRejoin)) return result
  // If the backup has the upload without these files, as before a video's conversion, the row takes the negative id.
  yield* sql`
    INSERT INTO media AS m (id, account, purpose, state, objects, expires_at)
    SELECT CASE WHEN EXISTS (SELECT FROM media WHERE id = r.id) THEN -r.id ELSE r.id END, max(account),
      ${purposes.post}, ${states.expired}, array_agg(key), now() + make_interval(days => ${days}::int)
    FROM replaced_files r
    WHERE NOT EXISTS (SELECT FROM (${sql.literal(uploads)} UNION ALL ${sql.literal(evidence)}) f WHERE f.key = r.key)
    GROUP BY r.id
    ON CONFLICT (id) DO UPDATE SET objects = m.objects || excluded.objects, expires_at = excluded.expires_at`.unprepared
  return result
})
