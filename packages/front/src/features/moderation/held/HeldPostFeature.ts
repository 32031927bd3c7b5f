/** The keyword rules in memory, and the posts that they hold. */
import * as Keywords from "@rookery/domain/moderation/Keywords"
import type { HeldPostStore } from "@rookery/store/moderation/held/HeldPostStore"
import { KeywordStore } from "@rookery/store/moderation/reports/KeywordStore"
import { Effect, type Scope } from "effect"
import type { Watched } from "../../../cache/WatchedTables.ts"
import type { Deps } from "../../../Deps.ts"
import type { Feature } from "../../Feature.ts"
import * as HeldPostRoutes from "./HeldPostRoutes.ts"
import * as HeldQueue from "./HeldQueue.ts"
import type { Judges } from "./Screening.ts"

export interface Shared {
  readonly heldQueue: HeldQueue.HeldQueue
  readonly keywordRules: Watched<Judges>
}

const judgesOf = (rules: ReadonlyArray<Keywords.Rule>): Judges => ({
  beforePublishing: Keywords.beforePublishing(rules),
  afterPublishing: Keywords.afterPublishing(rules)
})

export const make = (
  deps: Deps
): Effect.Effect<Feature & { readonly shared: Shared }, never, HeldPostStore | KeywordStore | Scope.Scope> =>
  Effect.gen(function*() {
    const shared: Shared = {
      heldQueue: yield* HeldQueue.make(deps),
      keywordRules: yield* deps.tables.watch(["keyword_rules"], Effect.map((yield* KeywordStore).all, judgesOf))
    }
    return { routes: HeldPostRoutes.routes({ ...deps, ...shared }), shared }
  })
