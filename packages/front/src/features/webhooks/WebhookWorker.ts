/**
 * Sends the deliveries in the queue. Every front takes part, unless it is overloaded. Each hook has its own places, so
 * a receiver that hangs delays no other. The claims of a front that dies expire, so an event can arrive twice.
 */
import * as RateWindows from "@rookery/domain/structures/RateWindows"
import * as Webhooks from "@rookery/domain/webhooks/Webhooks"
import * as Metrics from "@rookery/observe/Metrics"
import * as QueueWorker from "@rookery/observe/QueueWorker"
import * as PendingWork from "@rookery/store/PendingWork"
import type { Delivery, Receiver } from "@rookery/store/webhooks/WebhookStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import * as WebhookDelivery from "./WebhookDelivery.ts"

type Needs = WebhookDelivery.Needs & Pick<Deps, "overload">

/** Requests under way on one front. */
export const perHook = 8
export const atOnce = perHook * Webhooks.hooksMax

const claimMillis = 60_000
/** How often an idle front looks for deliveries. */
const pollMillis = 1_000
/** Requests that end within this time share the next claim. */
const gatherMillis = 10

/** A receiver that is down refuses at once. Without this limit, its backlog would keep the front busy. */
export const failuresInRowMax = 50
const failureWindowMillis = 10_000

interface Item {
  readonly to: Receiver
  readonly delivery: Delivery
}

/** Works until the scope closes. Returns a function that tells the worker of a new delivery. */
export const start = (needs: Needs): Effect.Effect<() => void, never, Scope.Scope> => {
  const { deliveries, receivers } = needs.webhooks
  const failures = RateWindows.make(failureWindowMillis, atOnce)
  const isResting = ({ id }: Receiver): boolean => (failures.peek(String(id))?.used ?? 0) >= failuresInRowMax

  const claim = Effect.fnUntraced(function*(free: number, underWay: ReadonlyArray<Item>) {
    const hooks = needs.overload.isSaving() ? [] : yield* receivers
    const placesOf = (to: Receiver) =>
      isResting(to) ? 0 : perHook - underWay.filter((one) => one.to.id === to.id).length
    const places = new Map(hooks.filter(({ isEnabled }) => isEnabled).map((to) => [to.id, placesOf(to)]))
    const claimed = places.size === 0 ? [] : yield* deliveries.claim({ count: free, places, millis: claimMillis })
    return claimed.map((delivery): Item => ({ delivery, to: hooks.find(({ id }) => id === delivery.hook)! }))
  })

  const handle = Effect.fnUntraced(function*({ delivery, to }: Item) {
    const outcome = yield* WebhookDelivery.attempt(needs, to, delivery)
    const { reason, state, status } = outcome
    if (state === "delivered") failures.forget(String(to.id))
    else if (state !== "skipped") failures.at(String(to.id)).used++
    yield* deliveries.record(delivery, outcome)
    Metrics.webhookDeliveries.at(state === "pending" ? "retried" : state).value++
    if (state !== "failed") return
    const facts = { webhook: to.id, delivery: delivery.id, reason: reason ?? `status ${status}` }
    yield* Effect.annotateLogs(Effect.logWarning("a webhook delivery has failed for good"), facts)
  })

  return QueueWorker.start({
    name: "webhooks",
    everyMillis: pollMillis,
    when: PendingWork.webhookDeliveries,
    atOnce,
    gatherMillis,
    claim,
    handle,
    failure: "looking for webhook deliveries failed",
    itemFailure: "a webhook delivery was interrupted; trying again"
  })
}
