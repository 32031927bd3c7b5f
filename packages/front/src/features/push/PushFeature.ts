/** Web Push: subscriptions, and the delivery of notifications to them. */
import * as RateWindows from "@rookery/domain/structures/RateWindows"
import { NotificationStore } from "@rookery/store/notifications/NotificationStore"
import { PushStore } from "@rookery/store/push/PushStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import * as GuardedClient from "../../outgoing/GuardedClient.ts"
import type { Feature } from "../Feature.ts"
import { contactOf } from "../instance/InstanceJson.ts"
import * as PushRequest from "./PushRequest.ts"
import * as PushRoutes from "./PushRoutes.ts"
import * as PushWorker from "./PushWorker.ts"
import type { ServerKeys } from "./ServerKeys.ts"
import * as UnsubscribeUrl from "./UnsubscribeUrl.ts"

/** Most messages go to a few hosts, those of the makers of browsers and apps. */
const limits: GuardedClient.Limits = {
  millisMax: 10_000,
  redirectsMax: 0,
  perHostAtOnce: PushWorker.atOnce,
  perHostPerMinute: 6_000
}

const withoutSecret = Effect.as(
  Effect.logWarning("PUSH_TOKEN_SECRET is not set, so some apps cannot open their push messages"),
  undefined
)

export const make = (
  deps: Deps,
  serverKeys: ServerKeys
): Effect.Effect<Feature, never, NotificationStore | PushStore | Scope.Scope> =>
  Effect.gen(function*() {
    const { settings } = deps
    const needs = {
      ...deps,
      client: GuardedClient.make(settings.isCopy === true ? { standIn: () => undefined } : settings.outgoing, limits),
      makeRequest: PushRequest.make(() => contactOf(settings), (to) => UnsubscribeUrl.of(to, settings)),
      notifications: yield* NotificationStore,
      push: yield* PushStore,
      refusals: RateWindows.make(60_000, 1_000),
      serverKeys,
      // An interrupted request must not leave its interruption in the cache.
      tokenSecret: Effect.uninterruptible(yield* Effect.cached(settings.pushTokenSecret ?? withoutSecret))
    }
    return { routes: PushRoutes.routes({ ...needs, onSubscribed: yield* PushWorker.start(needs) }) }
  })
