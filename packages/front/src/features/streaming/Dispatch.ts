/** Sends live events to the streams of the people who should get them. */
import type { NotificationKind } from "@rookery/domain/internal/notifications/Notification"
import * as EventBatch from "@rookery/protocol/internal/EventBatch"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Effect } from "effect"
import * as NotificationLoader from "../notifications/NotificationLoader.ts"
import * as Notifications from "../notifications/Notifications.ts"
import * as OwnKinds from "../notifications/OwnKinds.ts"
import * as Client from "./Client.ts"
import * as Frames from "./Frames.ts"
import * as People from "./People.ts"
import * as PostEvents from "./PostEvents.ts"
import * as Subscriptions from "./Subscriptions.ts"

export interface DispatchDeps extends PostEvents.PostEventDeps, Notifications.NotificationDeps {
  readonly notificationLoader: NotificationLoader.NotificationLoader
}

/** People for whom viewer states are loaded at the same time. */
const viewerStatesAtOnce = 256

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

const wants = (client: Client.Client, kind: NotificationKind): boolean =>
  client.mayReadNotifications &&
  (OwnKinds.isWanted(kind, client.ownKinds) || OwnKinds.isWanted(kind, client.subscribedKinds))

/** Sends a notification once to each connection. If a connection has several matching streams, `user` comes first. */
const sendNotification = (
  deps: DispatchDeps,
  person: People.Person,
  notification: Notifications.VisibleNotification
): void => {
  const frame = Frames.make("notification", Notifications.json(notification))
  for (const client of People.clientsOf(person)) {
    if (client.wake !== undefined) client.wake()
    else if (!wants(client, notification.row.kind)) continue
    else if (Subscriptions.listens(client, "user")) Client.send(client, frame, "user", deps.bufferMax)
    else if (Subscriptions.listens(client, "user:notification")) {
      Client.send(client, frame, "user:notification", deps.bufferMax)
    }
  }
}

/** Sends notifications to the people who are connected here, as their rules allow. */
const dispatchNotifications = (
  deps: DispatchDeps,
  events: ReadonlyArray<EventBatch.LiveEvent>
): Effect.Effect<void, StoreError> => {
  const pairs = events.flatMap(({ people, postId }) =>
    people.flatMap((no) => {
      const person = deps.people.byNo.get(no)
      return person === undefined ? [] : [{ person, account: person.account.id, id: postId }]
    })
  )
  if (pairs.length === 0) return Effect.void
  return Effect.flatMap(NotificationLoader.loadAll(deps.notificationLoader, pairs), (rows) => {
    // The notification must show the counters after the like, repost or edit. The invalidation of the cached post may
    // arrive later than this.
    for (const { object } of rows) if (object !== null) deps.hydration.dropPost(object)
    const byAccount = Map.groupBy(rows, (row) => row.account)
    const people = new Set(pairs.map(({ person }) => person))
    return Effect.forEach(people, (person) => {
      const own = (byAccount.get(person.account.id) ?? []).toSorted((a, b) => a.id < b.id ? -1 : 1)
      return Effect.map(Notifications.show(deps, person.account, own), (notifications) => {
        for (const notification of notifications) sendNotification(deps, person, notification)
      })
    }, { concurrency: viewerStatesAtOnce, discard: true })
  })
}

/** Maximum number of notifications in one query. */
const notificationsAtOnce = 500

const isNotification = (event: EventBatch.LiveEvent): boolean => event.kind === EventBatch.kinds.notification

/**
 * Sends events, in order for each person. Skips what cannot be loaded: clients get it when they next read the
 * timeline or list.
 */
export const dispatch = (
  deps: DispatchDeps,
  events: ReadonlyArray<EventBatch.LiveEvent>
): Effect.Effect<void, StoreError> =>
  Effect.suspend(() => {
    const notifications = events.filter(isNotification)
    const parts = Array.from(
      { length: Math.ceil(notifications.length / notificationsAtOnce) },
      (_, i) => notifications.slice(i * notificationsAtOnce, (i + 1) * notificationsAtOnce)
    )
    const posts = notifications.length === events.length
      ? Effect.void
      : PostEvents.send(deps, events.filter((event) => !isNotification(event)))
    return Effect.andThen(posts, Effect.forEach(parts, (part) => dispatchNotifications(deps, part), { discard: true }))
  })
