/** The download of a person's data. */
import { RateLimits } from "@rookery/store/admission/RateLimits"
import { AppStore } from "@rookery/store/apps/AppStore"
import { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { IdSource } from "@rookery/store/ids/IdSource"
import { MediaStore } from "@rookery/store/media/MediaStore"
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { NotificationPolicyStore } from "@rookery/store/notifications/NotificationPolicyStore"
import { PostStore } from "@rookery/store/posts/PostStore"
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
