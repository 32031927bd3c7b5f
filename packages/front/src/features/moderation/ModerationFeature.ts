/** What moderators do to accounts and posts. */
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { FeatureLevelStore } from "@rookery/store/releases/FeatureLevelStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as AdminAccountRoutes from "./AdminAccountRoutes.ts"
import * as RenameRoutes from "./RenameRoutes.ts"

export const make = (deps: Deps): Effect.Effect<Feature, never, FeatureLevelStore | ModerationStore | Scope.Scope> =>
  Effect.gen(function*() {
    const needs = { ...deps, levels: yield* FeatureLevelStore, moderation: yield* ModerationStore }
    return {
      routes: [...AdminAccountRoutes.routes(needs), ...yield* RenameRoutes.routes(needs)]
    }
  })
