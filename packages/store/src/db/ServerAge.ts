/** Servers keep the defaults that they began with. */
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import type { Sql } from "./Statement.ts"

/** Whether the server had accounts before 0.6. The migration `0126_problems` marks those. */
export const beganBefore06 = (sql: SqlClient.SqlClient): Sql<boolean> =>
  Effect.map(sql`SELECT FROM cluster_settings WHERE name = 'predatesDiskReserve'`, (marks) => marks.length > 0)
