/** Marks a server that has run without `CACHE_MEGABYTES_MAX`, so that its caches keep their sizes (`ServerAge.ts`). */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.asVoid(sql`
    INSERT INTO cluster_settings (name, value) SELECT 'predatesCacheSizes', 'true' WHERE EXISTS (SELECT FROM accounts)`))
