/** Checks whether an upgrade, or the addition of a cell, is complete. */
import * as FeatureLevels from "@rookery/domain/releases/FeatureLevels"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as LevelReport from "../admin/LevelReport.ts"
import * as TopologyReport from "../admin/TopologyReport.ts"
import { ok, skipped, warning } from "./Check.ts"

const isMigrated = SqlClient.SqlClient.use((sql) =>
  Effect.map(sql`SELECT WHERE to_regclass('lease_levels') IS NOT NULL`, (rows) => rows.length > 0)
)

export const featureLevel = Effect.gen(function*() {
  const own = FeatureLevels.describe(FeatureLevels.current)
  if (!(yield* isMigrated)) return skipped(`this program has ${own}; the database is not migrated yet`)
  const laggards = LevelReport.laggards(yield* LevelReport.read)
  return laggards.length === 0 ? ok(own) : warning(
    `this program has ${own}, but ${laggards.join(", ")}`,
    "finish the upgrade: what they do not understand stays off until then"
  )
})

export const staleProcesses = Effect.gen(function*() {
  if (!(yield* isMigrated)) return skipped("the database is not migrated yet")
  const problem = yield* TopologyReport.read
  return problem === undefined ? ok("all running processes have it") : warning(problem.text, problem.advice)
})
