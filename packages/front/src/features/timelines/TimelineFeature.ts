/** The home timeline, public and hashtag timelines, the posts of one account, and markers. */
import { FeaturedTagStore } from "@rookery/store/hashtags/FeaturedTagStore"
import { NotificationPolicyStore } from "@rookery/store/notifications/NotificationPolicyStore"
import { SavedPostStore } from "@rookery/store/posts/SavedPostStore"
import { PublicTimelineStore } from "@rookery/store/timelines/PublicTimelineStore"
import { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as AdminPostRoutes from "../moderation/AdminPostRoutes.ts"
import type * as SearchFeature from "../search/SearchFeature.ts"
import * as AccountTimelineRoutes from "./AccountTimelineRoutes.ts"
import * as AuthorPages from "./AuthorPages.ts"
import * as CachedMarkers from "./CachedMarkers.ts"
import * as HomeCheck from "./HomeCheck.ts"
import * as HomeRoutes from "./HomeRoutes.ts"
import * as MarkerRoutes from "./MarkerRoutes.ts"
import * as PublicTimelineReads from "./PublicTimelineReads.ts"
import * as PublicTimelineRoutes from "./PublicTimelineRoutes.ts"
import * as TimelineChanges from "./TimelineChanges.ts"

export interface Shared {
  readonly authorPages: AuthorPages.AuthorPages
}

type Stores = FeaturedTagStore | NotificationPolicyStore | PublicTimelineStore | SavedPostStore | TimelineStore

export const make = (
  deps: Deps & SearchFeature.Shared
): Effect.Effect<Feature & { readonly shared: Shared }, never, Stores | Scope.Scope> =>
  Effect.gen(function*() {
    const { limits } = deps.settings
    const timelines = yield* TimelineStore
    const home = { ...deps, homePage: timelines.homePage }
    const authorPages = yield* AuthorPages.make(timelines, limits.authorPageBytes, limits.authorPageMillis)
    const markers = yield* CachedMarkers.make(deps, yield* NotificationPolicyStore)
    const needs = {
      ...home,
      followedReposts: timelines.followedReposts,
      featuredTags: yield* FeaturedTagStore,
      publicTimelines: yield* PublicTimelineStore,
      savedPosts: yield* SavedPostStore,
      authorPages,
      homeCheck: yield* HomeCheck.start(home, limits),
      publicTimelineReads: yield* PublicTimelineReads.make(deps.calls, deps.directory)
    }
    return {
      routes: [
        ...HomeRoutes.routes(needs),
        ...PublicTimelineRoutes.routes(needs),
        ...AccountTimelineRoutes.routes(needs),
        ...AdminPostRoutes.routes({ ...deps, timelines }),
        ...MarkerRoutes.routes({ notificationPolicies: markers })
      ],
      listener: [TimelineChanges.listener(needs), markers.listener],
      shared: { authorPages }
    }
  })
