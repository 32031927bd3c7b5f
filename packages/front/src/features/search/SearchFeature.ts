/** Search for accounts, hashtags and posts. Its cached results also serve trends, the directory and suggestions. */
import { SharedResults } from "@rookery/store/cache/SharedResults"
import { FeaturedTagStore } from "@rookery/store/hashtags/FeaturedTagStore"
import { SearchStore } from "@rookery/store/search/SearchStore"
import { PublicTimelineStore } from "@rookery/store/timelines/PublicTimelineStore"
import { TrendStore } from "@rookery/store/trends/TrendStore"
import { Effect } from "effect"
import * as FairQueue from "../../admission/FairQueue.ts"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as PostSearch from "./PostSearch.ts"
import * as SearchAndTrends from "./SearchAndTrends.ts"
import * as SearchRoutes from "./SearchRoutes.ts"

export interface Shared {
  readonly searchAndTrends: SearchAndTrends.SearchAndTrends
}

type Stores = FeaturedTagStore | PublicTimelineStore | SearchStore | SharedResults | TrendStore

export const make = (deps: Deps): Effect.Effect<Feature & { readonly shared: Shared }, never, Stores> =>
  Effect.gen(function*() {
    const { limits, publicUrl } = deps.settings
    const { discovery } = deps.remotePosts
    const search = discovery.search(yield* SearchStore)
    const searchAndTrends = yield* SearchAndTrends.make(
      {
        accounts: discovery.accounts(deps.accounts),
        search,
        publicTimelines: yield* PublicTimelineStore,
        trends: yield* TrendStore
      },
      publicUrl,
      limits,
      { results: yield* SharedResults, isSaving: deps.overload.isSaving },
      discovery.tagUsage
    )
    const needs = {
      ...deps,
      featuredTags: yield* FeaturedTagStore,
      search,
      searchAndTrends,
      postSearch: PostSearch.make(
        search,
        deps.reader,
        limits.searchMillisMax,
        () => performance.now(),
        deps.hydration.isUnavailable
      ),
      // Searches of posts queue by account. Each occupies a connection and a core of Postgres for up to seconds.
      searches: FairQueue.make(limits.searches)
    }
    return { routes: SearchRoutes.routes(needs), shared: { searchAndTrends } }
  })
