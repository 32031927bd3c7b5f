/**
 * The client app that sent a post (`oauth_apps.id`). NULL for reposts, remote posts, and posts from before this
 * migration.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* sql`ALTER TABLE posts ADD COLUMN app bigint`
  // While a partition is archived, its copy needs the same columns.
  const copies = yield* sql<{ name: string }>`SELECT name || '_packed' AS name FROM past_parts WHERE NOT live`
  yield* Effect.forEach(copies, ({ name }) => sql.unsafe(`ALTER TABLE ${name} ADD COLUMN app bigint`), {
    discard: true
  })
})
