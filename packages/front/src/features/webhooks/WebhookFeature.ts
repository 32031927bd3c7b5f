/** Webhooks: the owner's routes, and the delivery of events. */
import { AppStore } from "@rookery/store/apps/AppStore"
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { StaffStore } from "@rookery/store/moderation/sanctions/StaffStore"
import { NotificationStore } from "@rookery/store/notifications/NotificationStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { WebhookStore } from "@rookery/store/webhooks/WebhookStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import * as GuardedClient from "../../outgoing/GuardedClient.ts"
import * as OwnersHosts from "../../outgoing/OwnersHosts.ts"
import type { Feature } from "../Feature.ts"
import * as AllDeliveries from "./AllDeliveries.ts"
import * as WebhookRoutes from "./WebhookRoutes.ts"
import * as WebhookWorker from "./WebhookWorker.ts"

/** The worker limits each hook. A limit for hosts would let one hook delay another one on the same host. */
const limits: GuardedClient.Limits = {
  millisMax: 15_000,
  redirectsMax: 0,
  perHostAtOnce: WebhookWorker.atOnce,
  perHostPerMinute: Infinity
}

type Stores = AppStore | ModerationStore | NotificationStore | PostStore | StaffStore | WebhookStore

export const make = (deps: Deps): Effect.Effect<Feature, never, Scope.Scope | Stores> =>
  Effect.gen(function*() {
    const needs = {
      ...deps,
      apps: yield* AppStore,
      client: GuardedClient.make(OwnersHosts.outgoingOf(deps.settings), limits),
      moderation: yield* ModerationStore,
      notifications: yield* NotificationStore,
      posts: yield* PostStore,
      staff: yield* StaffStore,
      webhooks: yield* WebhookStore
    }
    const onQueued = yield* WebhookWorker.start(needs)
    const webhooks = yield* AllDeliveries.widen(needs.webhooks, onQueued)
    return { routes: WebhookRoutes.routes({ ...needs, webhooks, onQueued }) }
  })
