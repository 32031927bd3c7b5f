/** Checks whether an upgrade is complete. */
import * as FeatureLevels from "@rookery/domain/releases/FeatureLevels"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as LevelReport from "../admin/LevelReport.ts"
import { ok, skipped, warning } from "./Check.ts"

export const featureLevel = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const [isMigrated] = yield* sql`SELECT WHERE to_regclass('lease_levels') IS NOT NULL`
  const own = FeatureLevels.describe(FeatureLevels.current)
  if (isMigrated === undefined) return skipped(`this program has ${own}; the database is not migrated yet`)
  const laggards = LevelReport.laggards(yield* LevelReport.read)
  return laggards.length === 0 ? ok(own) : warning(
    `this program has ${own}, but ${laggards.join(", ")}`,
    "finish the upgrade: what they do not understand stays off until then"
  )
})
