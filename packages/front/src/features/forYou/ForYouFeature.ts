/** The ranked timeline "For you". */
import * as Score from "@rookery/domain/forYou/Score"
import { SharedResults } from "@rookery/store/cache/SharedResults"
import { ForYouStore } from "@rookery/store/forYou/ForYouStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import type * as SearchFeature from "../search/SearchFeature.ts"
import * as CommonLists from "./CommonLists.ts"
import * as ForYouRoutes from "./ForYouRoutes.ts"
import * as TuningRoute from "./TuningRoute.ts"

export const make = (deps: Deps & SearchFeature.Shared): Effect.Effect<Feature, never, ForYouStore | SharedResults> =>
  Effect.gen(function*() {
    const forYou = deps.remotePosts.discovery.forYou(yield* ForYouStore)
    const scoring = deps.settings.forYou ?? Score.defaults
    const commonLists = yield* CommonLists.make({
      forYou,
      hydration: deps.hydration,
      searchAndTrends: deps.searchAndTrends,
      sharing: { results: yield* SharedResults, isSaving: deps.overload.isSaving },
      freshMillis: deps.settings.limits.trendsCacheMillis,
      newAccountMillis: scoring.newAccountMillis
    })
    const needs = { ...deps, commonLists, forYou, scoring }
    return { routes: [...ForYouRoutes.routes(needs), TuningRoute.route(needs)] }
  })
