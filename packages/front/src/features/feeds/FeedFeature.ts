/** An app's feeds for things. They are built on followed hashtags (domain/feeds/Feeds.ts). */
import { FollowedTagStore } from "@rookery/store/hashtags/FollowedTagStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as FeedRoutes from "./FeedRoutes.ts"

export const make = (deps: Deps): Effect.Effect<Feature, never, FollowedTagStore> =>
  Effect.gen(function*() {
    const needs = { ...deps, followedTags: yield* FollowedTagStore }
    return { routes: FeedRoutes.routes(needs) }
  })
