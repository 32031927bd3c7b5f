/** Trending hashtags and posts. */
import { ForYouStore } from "@rookery/store/forYou/ForYouStore"
import { FeaturedTagStore } from "@rookery/store/hashtags/FeaturedTagStore"
import { TrendReviewStore } from "@rookery/store/trends/TrendReviewStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import type * as SearchFeature from "../search/SearchFeature.ts"
import * as TrendReviewRoutes from "./TrendReviewRoutes.ts"
import * as TrendRoutes from "./TrendRoutes.ts"

export const make = (
  deps: Deps & SearchFeature.Shared
): Effect.Effect<Feature, never, FeaturedTagStore | ForYouStore | TrendReviewStore> =>
  Effect.gen(function*() {
    const needs = {
      ...deps,
      featuredTags: yield* FeaturedTagStore,
      forYou: yield* ForYouStore,
      reviews: yield* TrendReviewStore
    }
    return { routes: [...TrendRoutes.routes(needs), ...TrendReviewRoutes.routes(needs)] }
  })
