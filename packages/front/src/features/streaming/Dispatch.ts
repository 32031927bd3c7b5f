/** Sends live events to the streams of the people who should get them. */
import * as EventBatch from "@rookery/protocol/EventBatch"
import type { StoreError } from "@rookery/store/StoreError"
import { Array as Arr, Effect } from "effect"
import * as Client from "./Client.ts"
import * as Frames from "./Frames.ts"
import * as NotificationEvents from "./NotificationEvents.ts"
import * as People from "./People.ts"
import * as PostEvents from "./PostEvents.ts"
import * as Subscriptions from "./Subscriptions.ts"

export interface DispatchDeps extends PostEvents.PostEventDeps, NotificationEvents.Needs {}

/** Tells the `user` streams of an account that its filters changed. */
export const sendFiltersChanged = (
  { bufferMax, people }: Pick<DispatchDeps, "bufferMax" | "people">,
  account: bigint
): void => {
  const person = people.byId.get(account)
  for (const client of person === undefined ? [] : People.clientsOf(person)) {
    if (client.wake === undefined && Subscriptions.listens(client, "user")) {
      Client.send(client, Frames.filtersChanged, "user", bufferMax)
    }
  }
}

/** Maximum number of notifications in one query. */
const notificationsAtOnce = 500

const isNotification = (event: EventBatch.LiveEvent): boolean => event.kind === EventBatch.kinds.notification

/**
 * Sends events, in order for each person. Those that cannot be loaded follow later (`EventRetries.ts`), so the caller
 * must not repeat them after a failure.
 */
export const dispatch = (
  deps: DispatchDeps,
  events: ReadonlyArray<EventBatch.LiveEvent>
): Effect.Effect<void, StoreError> =>
  Effect.suspend(() => {
    const notifications = events.filter(isNotification)
    const parts = Arr.chunksOf(notifications, notificationsAtOnce).map((part) => NotificationEvents.send(deps, part))
    const posts = notifications.length === events.length
      ? Effect.void
      : PostEvents.send(deps, events.filter((event) => !isNotification(event)))
    // Each part must run, since it keeps its own events when it fails.
    return Effect.flatMap(
      Effect.forEach([posts, ...parts], Effect.exit),
      (exits) => Effect.all(exits, { discard: true })
    )
  })
