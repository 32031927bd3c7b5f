/** Narrowing the audience of published posts. */
import { PastLimitStore } from "@rookery/store/posts/audience/PastLimitStore"
import { FeatureLevelStore } from "@rookery/store/releases/FeatureLevelStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as AudienceRoutes from "./AudienceRoutes.ts"

export const make = (deps: Deps): Effect.Effect<Feature, never, FeatureLevelStore | PastLimitStore> =>
  Effect.gen(function*() {
    const stores = { featureLevels: yield* FeatureLevelStore, pastLimits: yield* PastLimitStore }
    return { routes: AudienceRoutes.routes({ ...deps, ...stores }) }
  })
