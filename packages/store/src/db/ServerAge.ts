/** Servers keep the defaults that they began with. */
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import type { Sql } from "./Statement.ts"

/** Whether the server had accounts before 0.6. The migration `0126_problems` marks those, if it has run. */
export const beganBefore06 = (sql: SqlClient.SqlClient): Sql<boolean> =>
  Effect.gen(function*() {
    if ((yield* sql`SELECT WHERE to_regclass('problems') IS NULL`).length > 0) return true
    return (yield* sql`SELECT FROM cluster_settings WHERE name = 'predatesDiskReserve'`).length > 0
  })

/** Whether the server had accounts before 0.7. The migration `0136_crowd_caching` marks those. */
export const beganBefore07 = (sql: SqlClient.SqlClient): Sql<boolean> =>
  Effect.map(sql`SELECT FROM cluster_settings WHERE name = 'predatesCrowdCaching'`, (rows) => rows.length > 0)

/** Whether the server had accounts before 0.9. The migration `0151_cache_sizes` marks those. */
export const beganBefore09 = (sql: SqlClient.SqlClient): Sql<boolean> =>
  Effect.map(sql`SELECT FROM cluster_settings WHERE name = 'predatesCacheSizes'`, (rows) => rows.length > 0)
