/**
 * The bounded queue of messages that one subscriber has not read. It reports when it drops messages. Only one stream
 * may read it.
 */
import { busMaybeLost, busMessages } from "@rookery/observe/Metrics"
import { type Cause, Effect, Queue, type Scope, Stream } from "effect"
import type { Delivery } from "./Bus.ts"

/** Default number of messages that may wait. Each is at most 64 kB. */
export const bufferMaxDefault = 1_024

export interface Inbox {
  readonly message: (subject: string, data: Uint8Array) => void
  readonly maybeLost: (reason: LossReason) => void
  /** Ends when the inbox's scope closes. */
  readonly deliveries: Stream.Stream<Delivery>
}

export type LossReason = "reconnect" | "gap" | "full" | "broken"

const received = busMessages.at("in")

/** With `onDelivery`, nothing is queued. */
export const make = (
  bufferMax: number,
  onDelivery?: (delivery: Delivery) => void
): Effect.Effect<Inbox, never, Scope.Scope> =>
  Effect.gen(function*() {
    const queue = yield* Queue.unbounded<Delivery, Cause.Done>()
    yield* Effect.addFinalizer(() => Queue.end(queue))
    const deliver = onDelivery ?? ((delivery: Delivery) => void Queue.offerUnsafe(queue, delivery))

    /**
     * Reports a loss. It clears the queue first, since the subscriber drops its state on `MaybeLost` and needs no
     * earlier messages.
     */
    const maybeLost = (reason: LossReason) => {
      busMaybeLost.at(reason).value++
      while (Queue.sizeUnsafe(queue) > 0) Queue.takeUnsafe(queue)
      deliver({ _tag: "MaybeLost", reason })
    }
    const message = (subject: string, data: Uint8Array) => {
      received.value++
      if (Queue.sizeUnsafe(queue) >= bufferMax) maybeLost("full")
      deliver({ _tag: "Message", subject, data })
    }
    return { message, maybeLost, deliveries: Stream.fromQueue(queue) }
  })
