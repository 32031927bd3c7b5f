/** Marks a server that has run without `CACHE_MEGABYTES_MAX`, for releases 0.9 and 0.10. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.asVoid(sql`
    INSERT INTO cluster_settings (name, value) SELECT 'predatesCacheSizes', 'true' WHERE EXISTS (SELECT FROM accounts)`))
