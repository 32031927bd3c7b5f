/** Whether the disks have a reserve without a setting. The migration `0126_problems` marks servers that had none. */
import * as Disk from "@rookery/observe/internal/Disk"
import { Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"

export const load: Effect.Effect<void, SqlError.SqlError, SqlClient.SqlClient> = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const marks = yield* sql`SELECT FROM cluster_settings WHERE name = 'predatesDiskReserve'`
  Disk.setHasDefaultReserve(marks.length === 0)
})
