/** Followed and featured hashtags. */
import { FeaturedTagStore } from "@rookery/store/hashtags/FeaturedTagStore"
import { FollowedTagStore } from "@rookery/store/hashtags/FollowedTagStore"
import { SavedPostStore } from "@rookery/store/posts/SavedPostStore"
import { RelationStore } from "@rookery/store/relations/RelationStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import type * as SearchFeature from "../search/SearchFeature.ts"
import * as FeaturedTagRoutes from "./FeaturedTagRoutes.ts"
import * as FollowedTagRoutes from "./FollowedTagRoutes.ts"

type Stores = FeaturedTagStore | FollowedTagStore | RelationStore | SavedPostStore

export const make = (deps: Deps & SearchFeature.Shared): Effect.Effect<Feature, never, Stores> =>
  Effect.gen(function*() {
    const needs = {
      ...deps,
      featuredTags: yield* FeaturedTagStore,
      followedTags: yield* FollowedTagStore,
      relations: yield* RelationStore,
      savedPosts: yield* SavedPostStore
    }
    return { routes: [...FeaturedTagRoutes.routes(needs), ...FollowedTagRoutes.routes(needs)] }
  })
