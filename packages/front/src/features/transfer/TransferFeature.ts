/** The download of a person's data. */
import { RateLimits } from "@rookery/store/internal/admission/RateLimits"
import { AppStore } from "@rookery/store/internal/apps/AppStore"
import { OAuthStore } from "@rookery/store/internal/auth/OAuthStore"
import { IdSource } from "@rookery/store/internal/ids/IdSource"
import { MediaStore } from "@rookery/store/internal/media/MediaStore"
import { ModerationStore } from "@rookery/store/internal/moderation/ModerationStore"
import { NotificationPolicyStore } from "@rookery/store/internal/notifications/NotificationPolicyStore"
import { PostStore } from "@rookery/store/internal/posts/PostStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as AppDownloadRoute from "./AppDownloadRoute.ts"
import * as DownloadRoutes from "./DownloadRoutes.ts"

type Stores =
  | AppStore
  | IdSource
  | MediaStore
  | ModerationStore
  | NotificationPolicyStore
  | OAuthStore
  | PostStore
  | RateLimits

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
    const forApps = { ...deps, apps: yield* AppStore, ids: yield* IdSource, moderation: yield* ModerationStore }
    const send = DownloadRoutes.makeSender(needs)
    return {
      routes: DownloadRoutes.routes(needs),
      pages: ({ readAlways }) => [
        ...DownloadRoutes.downloads(needs, readAlways, send),
        AppDownloadRoute.make(forApps, readAlways, send)
      ]
    }
  })
