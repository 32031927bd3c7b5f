/** The figures behind the staff's charts. */
import { InsightStore } from "@rookery/store/insights/InsightStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as InsightRoutes from "./InsightRoutes.ts"
import * as RemoteCounts from "./RemoteCounts.ts"

export const make = (deps: Deps, remoteCounts = RemoteCounts.none): Effect.Effect<Feature, never, InsightStore> =>
  Effect.map(InsightStore, (insights) => ({ routes: InsightRoutes.routes({ ...deps, insights, remoteCounts }) }))
