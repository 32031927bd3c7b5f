/** Sends notifications to the streams of the people who are connected here, as their rules allow. */
import type { NotificationKind } from "@rookery/domain/notifications/Notification"
import type * as EventBatch from "@rookery/protocol/EventBatch"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import * as NotificationLoader from "../notifications/NotificationLoader.ts"
import * as Notifications from "../notifications/Notifications.ts"
import * as OwnKinds from "../notifications/OwnKinds.ts"
import type { UnreadCounts } from "../notifications/UnreadCounts.ts"
import { versionsOf } from "./channels/VersionGuard.ts"
import * as Client from "./Client.ts"
import * as EventRetries from "./EventRetries.ts"
import * as Frames from "./Frames.ts"
import * as People from "./People.ts"
import * as Subscriptions from "./Subscriptions.ts"

export interface Needs extends Notifications.NotificationDeps {
  readonly notificationLoader: NotificationLoader.NotificationLoader
  readonly people: People.People
  readonly retries: EventRetries.EventRetries
  readonly unreadCounts: Pick<UnreadCounts, "outdate">
  readonly bufferMax: number
}

interface Delivery extends NotificationLoader.Pair {
  readonly person: People.Person
}

/** People for whom viewer states are loaded at the same time. */
const peopleAtOnce = 256

const streams = ["user", "user:notification"]

/** A connection gets a notification once, on the first of its matching streams. */
export const streamOf = (client: Client.Client): string | undefined =>
  client.mayReadNotifications ? streams.find((stream) => Subscriptions.listens(client, stream)) : undefined

const wants = (client: Client.Client, kind: NotificationKind): boolean =>
  OwnKinds.isWanted(kind, client.ownKinds) || OwnKinds.isWanted(kind, client.subscribedKinds)

const sendTo = (
  { bufferMax }: Needs,
  clients: ReadonlyArray<Client.Client>,
  notification: Notifications.VisibleNotification
): void => {
  const frame = Frames.make("notification", Notifications.json(notification))
  for (const client of clients) {
    const stream = streamOf(client)
    if (client.wake !== undefined) client.wake()
    else if (stream !== undefined && wants(client, notification.row.kind)) Client.send(client, frame, stream, bufferMax)
  }
}

const sendLate = Effect.fnUntraced(function*(
  deps: Needs,
  delivery: Delivery,
  { claim, clients }: EventRetries.Attempt
): Effect.fn.Return<EventRetries.Outcome, StoreError> {
  const row = yield* deps.notificationLoader.request(delivery)
  if (row === undefined) return "done"
  const post = row.object ?? undefined
  if (post !== undefined) {
    const [item] = yield* deps.hydration.posts([post])
    if (item === undefined) return EventRetries.ofMissing(deps.hydration, post)
  }
  yield* deps.unreadCounts.outdate([delivery.account])
  const [notification] = yield* Notifications.show(deps, delivery.person.account, [row])
  if (notification === undefined) return post === undefined ? "done" : EventRetries.ofMissing(deps.hydration, post)
  const versions = versionsOf(notification.item)
  sendTo(deps, clients.filter((client) => claim(client, post, versions)), notification)
  return "done"
})

const keep = (deps: Needs, delivery: Delivery): void =>
  deps.retries.keep(
    `notification ${delivery.id}`,
    People.clientsOf(delivery.person).filter((client) => streamOf(client) !== undefined),
    (attempt) => sendLate(deps, delivery, attempt)
  )

/** Removes from `unsent` the notifications that need no retry. */
const sendAll = Effect.fnUntraced(function*(deps: Needs, unsent: Map<bigint, Delivery>) {
  if (unsent.size === 0) return
  const pairs = [...unsent.values()]
  // Whoever has got a notification must get a count that has it, at any front.
  const [rows] = yield* Effect.all([
    NotificationLoader.loadAll(deps.notificationLoader, pairs),
    deps.unreadCounts.outdate([...new Set(pairs.map(({ account }) => account))])
  ], { concurrency: 2 })
  const stored = new Set(rows.map(({ id }) => id))
  for (const id of unsent.keys()) if (!stored.has(id)) unsent.delete(id)
  // The notification must show the counters after the like, repost or edit. The invalidation of the cached post may
  // arrive later than this.
  for (const { object } of rows) if (object !== null) deps.hydration.dropPost(object)
  const admit = deps.retries.beginLoad()
  const byPerson = Map.groupBy(rows.toSorted((a, b) => a.id < b.id ? -1 : 1), ({ id }) => unsent.get(id)!.person)
  yield* Effect.forEach(
    byPerson,
    ([person, own]) =>
      Effect.map(Notifications.show(deps, person.account, own), (notifications) => {
        const current = notifications.filter(({ item }) => admit(versionsOf(item)))
        for (const notification of current) {
          sendTo(deps, People.clientsOf(person), notification)
          unsent.delete(notification.row.id)
        }
        // The others are hidden, unless their post is unavailable or outdated. The retry finds out.
        const mayFollow = deps.hydration.hasRemotePosts || current.length < notifications.length
        for (const { id, object } of own) if (object === null || !mayFollow) unsent.delete(id)
      }),
    { concurrency: peopleAtOnce, discard: true }
  )
})

/** Notifications that cannot be sent now are kept for a retry, also if the effect fails. */
export const send = (deps: Needs, events: ReadonlyArray<EventBatch.LiveEvent>): Effect.Effect<void, StoreError> =>
  Effect.suspend(() => {
    const unsent = new Map<bigint, Delivery>()
    // A notification has one recipient.
    for (const { people: [no], postId: id } of events) {
      const person = no === undefined ? undefined : deps.people.byNo.get(no)
      if (person !== undefined) unsent.set(id, { person, account: person.account.id, id })
    }
    return Effect.ensuring(sendAll(deps, unsent), Effect.sync(() => unsent.forEach((one) => keep(deps, one))))
  })
