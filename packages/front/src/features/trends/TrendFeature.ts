/** Trending hashtags and posts. */
import { FeaturedTagStore } from "@rookery/store/hashtags/FeaturedTagStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import type * as SearchFeature from "../search/SearchFeature.ts"
import * as TrendRoutes from "./TrendRoutes.ts"

export const make = (deps: Deps & SearchFeature.Shared): Effect.Effect<Feature, never, FeaturedTagStore> =>
  Effect.gen(function*() {
    return { routes: TrendRoutes.routes({ ...deps, featuredTags: yield* FeaturedTagStore }) }
  })
