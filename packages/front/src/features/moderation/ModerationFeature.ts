/** What moderators do to accounts and posts. */
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as AdminAccountRoutes from "./AdminAccountRoutes.ts"
import * as RenameRoutes from "./RenameRoutes.ts"

export const make = (deps: Deps): Effect.Effect<Feature, never, ModerationStore | Scope.Scope> =>
  Effect.gen(function*() {
    const needs = { ...deps, moderation: yield* ModerationStore }
    return {
      routes: [...AdminAccountRoutes.routes(needs), ...yield* RenameRoutes.routes(needs)]
    }
  })
