/** An app's feeds for things. They are built on followed hashtags (domain/feeds/Feeds.ts). */
import { FollowedTagStore } from "@rookery/store/hashtags/FollowedTagStore"
import { FeatureLevelStore } from "@rookery/store/releases/FeatureLevelStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as FeedRoutes from "./FeedRoutes.ts"

export const make = (deps: Deps): Effect.Effect<Feature, never, FeatureLevelStore | FollowedTagStore> =>
  Effect.gen(function*() {
    const needs = { ...deps, followedTags: yield* FollowedTagStore, featureLevels: yield* FeatureLevelStore }
    return { routes: FeedRoutes.routes(needs) }
  })
