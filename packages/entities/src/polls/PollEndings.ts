/**
 * Notifies people when a poll ends. One runner at a time looks for such polls; the store remembers who has been
 * notified.
 */
import { PollStore } from "@rookery/store/polls/PollStore"
import { Effect, Schedule } from "effect"
import { Sharding } from "effect/cluster"
import * as NotificationDelivery from "../notifications/NotificationDelivery.ts"

const intervalMillis = 1_000

export const start = (runner: NotificationDelivery.NotificationSignal) =>
  Effect.gen(function*() {
    const { notifyEnded } = yield* PollStore
    const sharding = yield* Sharding.Sharding
    const step = Effect.tap(notifyEnded, (count) => Effect.sync(() => count > 0 && NotificationDelivery.wake(runner)))
    const round = Effect.repeat(step, { while: (count) => count > 0 }).pipe(
      Effect.catchCause((cause) => Effect.logWarning("notifying people of ended polls failed; trying again", cause)),
      Effect.repeat(Schedule.spaced(intervalMillis)),
      Effect.asVoid
    )
    yield* sharding.registerSingleton("poll-endings", round)
  })
