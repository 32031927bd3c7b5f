/** Notes whether a datacenter was missing when the trends were computed (docs/decisions/0204). */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => sql`ALTER TABLE trend_progress ADD COLUMN is_partial boolean NOT NULL DEFAULT false`
)
