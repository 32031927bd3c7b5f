/** Notifies large audiences, one slice at a time. Only one runner does, so that it takes one connection of Postgres. */
import * as Jobs from "@rookery/observe/Jobs"
import { OutboxStore } from "@rookery/store/outbox/OutboxStore"
import * as PendingWork from "@rookery/store/PendingWork"
import { Effect } from "effect"
import * as NotificationDelivery from "./NotificationDelivery.ts"

const intervalMillis = 1_000

export const start = Effect.fnUntraced(function*(runner: NotificationDelivery.Needs) {
  const outbox = yield* OutboxStore
  const round = Effect.map(outbox.notifyNextSlice, ({ claimed, hadWork }) => {
    // A shard that does not answer must not delay the next slice.
    if (claimed) runner.runFork(NotificationDelivery.deliverMany(runner, claimed.outboxId, claimed.notifications))
    return hadWork ? Jobs.after(0) : undefined
  })
  yield* Jobs.singleton({
    name: "notification-fanouts",
    everyMillis: intervalMillis,
    when: PendingWork.notificationFanouts,
    failure: "notifying a large audience failed; trying again"
  }, round)
})
