/** The download of a person's data. */
import { RateLimits } from "@rookery/store/internal/admission/RateLimits"
import { OAuthStore } from "@rookery/store/internal/auth/OAuthStore"
import { MediaStore } from "@rookery/store/internal/media/MediaStore"
import { NotificationPolicyStore } from "@rookery/store/internal/notifications/NotificationPolicyStore"
import { PostStore } from "@rookery/store/internal/posts/PostStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as DownloadRoutes from "./DownloadRoutes.ts"

type Stores = MediaStore | NotificationPolicyStore | OAuthStore | PostStore | RateLimits

export const make = (deps: Deps): Effect.Effect<Feature, never, Stores> =>
  Effect.gen(function*() {
    const needs = {
      ...deps,
      notificationPolicies: yield* NotificationPolicyStore,
      oauth: yield* OAuthStore,
      objects: yield* MediaStore,
      posts: yield* PostStore,
      rateLimits: yield* RateLimits
    }
    return { routes: DownloadRoutes.routes(needs), pages: (api) => DownloadRoutes.downloads(needs, api.readAlways) }
  })
