/** Marks a server that has run without `CROWD_CACHING`, for releases 0.7 to 0.10. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.asVoid(sql`
    INSERT INTO cluster_settings (name, value) SELECT 'predatesCrowdCaching', 'true' WHERE EXISTS (SELECT FROM accounts)`))
