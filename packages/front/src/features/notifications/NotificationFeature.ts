/** Notifications, their groups, and the notification policy. */
import { NotificationPolicyStore } from "@rookery/store/notifications/NotificationPolicyStore"
import { NotificationStore } from "@rookery/store/notifications/NotificationStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as NotificationGroupRoutes from "./NotificationGroupRoutes.ts"
import * as NotificationPolicyRoutes from "./NotificationPolicyRoutes.ts"
import * as NotificationPolicyV1Routes from "./NotificationPolicyV1Routes.ts"
import * as NotificationRoutes from "./NotificationRoutes.ts"
import * as SafetyRoutes from "./SafetyRoutes.ts"
import * as UnreadCounts from "./UnreadCounts.ts"

export interface Shared {
  readonly unreadCounts: UnreadCounts.UnreadCounts
}

type Stores = NotificationPolicyStore | NotificationStore

export const make = (
  deps: Deps
): Effect.Effect<Feature & { readonly shared: Shared }, never, Stores> =>
  Effect.gen(function*() {
    const unreadCounts = yield* UnreadCounts.make(deps)
    const needs = {
      ...deps,
      unreadCounts,
      notificationPolicies: yield* NotificationPolicyStore,
      notifications: yield* NotificationStore
    }
    return {
      routes: [
        ...NotificationRoutes.routes(needs),
        ...NotificationGroupRoutes.routes(needs),
        ...NotificationPolicyRoutes.routes(needs),
        ...NotificationPolicyV1Routes.routes(needs),
        ...SafetyRoutes.routes(needs)
      ],
      listener: unreadCounts.listener,
      shared: { unreadCounts }
    }
  })
