/** Reports, and what moderators do about them. */
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as AdminAccountRoutes from "./AdminAccountRoutes.ts"
import * as AdminReportRoutes from "./AdminReportRoutes.ts"
import * as ReportRoutes from "./ReportRoutes.ts"

export const make = (deps: Deps): Effect.Effect<Feature, never, ModerationStore> =>
  Effect.gen(function*() {
    const needs = { ...deps, moderation: yield* ModerationStore }
    return {
      routes: [...ReportRoutes.routes(needs), ...AdminReportRoutes.routes(needs), ...AdminAccountRoutes.routes(needs)]
    }
  })
