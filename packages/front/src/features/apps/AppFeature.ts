/** Apps with accounts of their own. Their tokens are part of `deps.tokens` (AppTokens.ts). */
import { AppStore } from "@rookery/store/apps/AppStore"
import { IdSource } from "@rookery/store/ids/IdSource"
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as AppAccountRoutes from "./AppAccountRoutes.ts"
import * as KeyRoutes from "./KeyRoutes.ts"
import * as MessageRoutes from "./MessageRoutes.ts"

export const make = (
  deps: Deps
): Effect.Effect<Feature, never, AppStore | IdSource | ModerationStore> =>
  Effect.gen(function*() {
    const needs = { ...deps, apps: yield* AppStore, ids: yield* IdSource, moderation: yield* ModerationStore }
    deps.notificationSubjects.provide("app.message", (ids) => MessageRoutes.byIds(needs, ids))
    return {
      routes: [
        ...KeyRoutes.routes(needs),
        ...AppAccountRoutes.routes(needs),
        ...MessageRoutes.routes(needs)
      ]
    }
  })
