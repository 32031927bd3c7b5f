/** Tells all processes of a datacenter, without the bus, that their caches may have missed an invalidation. */
import type * as WorkCheck from "@rookery/observe/WorkCheck"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import * as Moments from "../db/Moments.ts"
import { operation, type Stored } from "../db/Statement.ts"

const moment = "invalidationsLostAt"

export const report = (sql: SqlClient.SqlClient): Stored<void> =>
  operation("LostInvalidations.report", Effect.asVoid(Moments.record(sql, moment)))

export const reported: WorkCheck.Condition = { sql: Moments.millisOf(moment), isVersion: true }

/** The value of `latest` before the first report. */
export const never: string = "0"

/** Returns a value that changes with each report. */
export const latest = (sql: SqlClient.SqlClient): Stored<string> =>
  operation(
    "LostInvalidations.latest",
    Effect.map(sql<{ at: string }>`SELECT ${sql.literal(reported.sql)}::text AS at`, ([row]) => row!.at)
  )
