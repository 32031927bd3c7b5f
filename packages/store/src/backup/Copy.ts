/**
 * A copy is a lasting server that `restore --as-copy` has made of another server's backup, for example for staging. Its
 * members, webhooks and backups are the original's, so it leaves them alone.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** In `cluster_settings`. The value names the copy's own media store. */
const setting = "copyWithMediaIn"

/** The media store of a copy. Undefined for any other database, which may be empty. */
export const mediaPlace = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  if ((yield* sql`SELECT WHERE to_regclass('cluster_settings') IS NOT NULL`).length === 0) return undefined
  const [row] = yield* sql<{ value: string }>`SELECT value FROM cluster_settings WHERE name = ${setting}`
  return row?.value
})

export const isCopy = Effect.map(mediaPlace, (place) => place !== undefined)

/** Run it in the transaction of the restore. A server deletes only the backups that it has a record of. */
export const mark = Effect.fnUntraced(function*(place: string) {
  const sql = yield* SqlClient.SqlClient
  yield* sql`
    INSERT INTO cluster_settings (name, value) VALUES (${setting}, ${place})
    ON CONFLICT (name) DO UPDATE SET value = excluded.value`
  yield* sql`UPDATE webhooks SET enabled = false`
  yield* sql`DELETE FROM webhook_deliveries`
  yield* sql`DELETE FROM scheduled_backups`
})

/** For a rehearsal of a copy's backup, which has a media folder of its own and is isolated anyway. */
export const unmark = SqlClient.SqlClient.use((sql) => sql`DELETE FROM cluster_settings WHERE name = ${setting}`)
