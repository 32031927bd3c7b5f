/**
 * Notifies people when a poll ends. One runner at a time looks for such polls; the store remembers who has been
 * notified.
 */
import * as Jobs from "@rookery/observe/Jobs"
import * as PendingWork from "@rookery/store/PendingWork"
import { PollStore } from "@rookery/store/polls/PollStore"
import { Effect } from "effect"
import * as NotificationDelivery from "../notifications/NotificationDelivery.ts"

const intervalMillis = 1_000

export const start = (runner: NotificationDelivery.NotificationSignal) =>
  Effect.gen(function*() {
    const { notifyEnded } = yield* PollStore
    const step = Effect.tap(notifyEnded, (count) => Effect.sync(() => count > 0 && NotificationDelivery.wake(runner)))
    const failure = "notifying people of ended polls failed; trying again"
    yield* Jobs.singleton(
      { name: "poll-endings", everyMillis: intervalMillis, when: PendingWork.endedPolls, failure },
      Effect.repeat(step, { while: (count) => count > 0 })
    )
  })
