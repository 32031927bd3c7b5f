/** Apps with accounts of their own. Their tokens are part of `deps.tokens` (AppTokens.ts). */
import { AppStore } from "@rookery/store/apps/AppStore"
import { IdSource } from "@rookery/store/ids/IdSource"
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { SanctionStore } from "@rookery/store/moderation/sanctions/SanctionStore"
import { FeatureLevelStore } from "@rookery/store/releases/FeatureLevelStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as AppAccountRoutes from "./AppAccountRoutes.ts"
import * as AppGroupRoutes from "./groups/AppGroupRoutes.ts"
import * as AppMembers from "./groups/AppMembers.ts"
import * as KeyRoutes from "./KeyRoutes.ts"
import * as MessageRoutes from "./MessageRoutes.ts"
import * as AppReportRoutes from "./moderation/AppReportRoutes.ts"
import * as SuspensionRoutes from "./moderation/SuspensionRoutes.ts"

export const make = (
  deps: Deps
): Effect.Effect<
  Feature,
  never,
  AppStore | FeatureLevelStore | IdSource | ModerationStore | SanctionStore | Scope.Scope
> =>
  Effect.gen(function*() {
    const needs = {
      ...deps,
      apps: yield* AppStore,
      featureLevels: yield* FeatureLevelStore,
      ids: yield* IdSource,
      sanctions: yield* SanctionStore,
      moderation: yield* ModerationStore
    }
    deps.notificationSubjects.provide("app.message", (ids) => MessageRoutes.byIds(needs, ids))
    return {
      routes: [
        ...KeyRoutes.routes(needs),
        ...AppAccountRoutes.routes(needs),
        ...AppGroupRoutes.routes({ ...needs, setMembers: yield* AppMembers.make(needs) }),
        ...MessageRoutes.routes(needs),
        ...SuspensionRoutes.routes(needs),
        ...AppReportRoutes.routes(needs)
      ]
    }
  })
