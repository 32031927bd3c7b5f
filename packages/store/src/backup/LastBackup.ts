/** Notes that a backup was written, for the owner's checklist. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** Does nothing with an earlier schema, as in a backup before an upgrade. */
export const note = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  if ((yield* sql`SELECT 1 WHERE to_regclass('last_backup') IS NOT NULL`).length === 0) return
  yield* sql`INSERT INTO last_backup (written_at) VALUES (now()) ON CONFLICT (single) DO UPDATE SET written_at = now()`
})
