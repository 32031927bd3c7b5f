/** Webhooks: the owner's routes, and the delivery of events. */
import { ModerationStore } from "@rookery/store/internal/moderation/ModerationStore"
import { StaffStore } from "@rookery/store/internal/moderation/sanctions/StaffStore"
import { WebhookStore } from "@rookery/store/internal/webhooks/WebhookStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import * as GuardedClient from "../../outgoing/GuardedClient.ts"
import type { FrontSettings } from "../../Settings.ts"
import type { Feature } from "../Feature.ts"
import * as WebhookRoutes from "./WebhookRoutes.ts"
import * as WebhookWorker from "./WebhookWorker.ts"

/** The worker limits each hook. A limit for hosts would let one hook delay another one on the same host. */
const limits: GuardedClient.Limits = {
  millisMax: 15_000,
  redirectsMax: 0,
  perHostAtOnce: WebhookWorker.atOnce,
  perHostPerMinute: Infinity
}

/** Only the owner chooses these URLs, so they have their own list of networks. DNS servers need not know `localhost`. */
const outgoingOf = ({ outgoing, webhookNetworks = [] }: FrontSettings): GuardedClient.OutgoingSettings => {
  const resolve = outgoing?.resolve ?? GuardedClient.askDns
  return {
    ...outgoing,
    allowedNetworks: webhookNetworks,
    resolve: async (name, signal) => name === "localhost" ? ["127.0.0.1", "::1"] : resolve(name, signal)
  }
}

type Stores = ModerationStore | StaffStore | WebhookStore

export const make = (deps: Deps): Effect.Effect<Feature, never, Scope.Scope | Stores> =>
  Effect.gen(function*() {
    const needs = {
      ...deps,
      client: GuardedClient.make(outgoingOf(deps.settings), limits),
      moderation: yield* ModerationStore,
      staff: yield* StaffStore,
      webhooks: yield* WebhookStore
    }
    return { routes: WebhookRoutes.routes({ ...needs, onQueued: yield* WebhookWorker.start(needs) }) }
  })
