/** Sends the events of a shard to the streams of the people who should get them. */
import * as EventBatch from "@rookery/protocol/EventBatch"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Hydrated } from "../../read/Hydration.ts"
import type { ViewerStateByPost } from "../../read/ViewerState.ts"
import type { ViewerStates } from "../../read/ViewerStates.ts"
import * as NotificationLoader from "../notifications/NotificationLoader.ts"
import * as Notifications from "../notifications/Notifications.ts"
import * as HomeEvents from "../timelines/HomeEvents.ts"
import * as Client from "./Client.ts"
import * as Frames from "./Frames.ts"
import * as People from "./People.ts"
import * as Subscriptions from "./Subscriptions.ts"

export interface DispatchDeps extends HomeEvents.HomeEventDeps, Notifications.NotificationDeps {
  readonly people: People.People
  readonly notificationLoader: NotificationLoader.NotificationLoader
  readonly viewerStates: ViewerStates
  /** Whether the author has reposted the same post shortly before (HomeEvents.ts). */
  readonly isRepostedAgain: (item: Hydrated) => boolean
  readonly bufferMax: number
}

const noViewerStates: ViewerStateByPost = new Map()

/** People for whom viewer states are loaded at the same time. */
const viewerStatesAtOnce = 64

/** Sends a frame of the home timeline to the person's `user` streams. */
const sendTo = (deps: DispatchDeps, person: People.Person | undefined, frame: Frames.Frame): void => {
  if (person === undefined) return
  for (const client of People.clientsOf(person)) {
    if (client.wake !== undefined) client.wake()
    else if (Subscriptions.listens(client, "user")) Client.send(client, frame, "user", deps.bufferMax)
  }
}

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

/** Sends a notification once to each connection. If a connection has several matching streams, `user` comes first. */
const sendNotification = (deps: DispatchDeps, person: People.Person, frame: Frames.Frame): void => {
  for (const client of People.clientsOf(person)) {
    if (client.wake !== undefined) client.wake()
    else if (!client.mayReadNotifications) continue
    else if (Subscriptions.listens(client, "user")) Client.send(client, frame, "user", deps.bufferMax)
    else if (Subscriptions.listens(client, "user:notification")) {
      Client.send(client, frame, "user:notification", deps.bufferMax)
    }
  }
}

/**
 * Sends a status to each of the people. Those without a viewer state for it share one frame. The shard only checks who
 * follows the author at this moment; all other rules apply here.
 */
const dispatchStatus = (
  deps: DispatchDeps,
  event: EventBatch.LiveEvent,
  item: Hydrated
): Effect.Effect<void, StoreError> => {
  const isEdit = event.kind === EventBatch.kinds.edit
  const name = isEdit ? "status.update" : "update"
  let plain: Frames.Frame | undefined
  return Effect.forEach(event.people, (no) => {
    const person = deps.people.byNo.get(no)
    if (person === undefined) return Effect.void
    return Effect.flatMap(HomeEvents.isInHome(deps, person.account, item, isEdit), (isWanted) => {
      if (!isWanted) return Effect.void
      return Effect.map(
        deps.viewerStates.of(person.account, [item]),
        (viewerStates) =>
          sendTo(
            deps,
            person,
            viewerStates.size === 0
              ? plain ??= Frames.status(name, item, noViewerStates)
              : Frames.status(name, item, viewerStates)
          )
      )
    })
  }, { concurrency: viewerStatesAtOnce, discard: true })
}

const dispatchDelete = (deps: DispatchDeps, event: EventBatch.LiveEvent): void => {
  const frame = Frames.deleted(event.postId)
  for (const no of event.people) sendTo(deps, deps.people.byNo.get(no), frame)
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
        for (const notification of notifications) {
          sendNotification(deps, person, Frames.make("notification", Notifications.json(notification)))
        }
      })
    }, { concurrency: viewerStatesAtOnce, discard: true })
  })
}

/** Maximum number of notifications in one query. */
const notificationsAtOnce = 500

const isNotification = (event: EventBatch.LiveEvent): boolean => event.kind === EventBatch.kinds.notification

const dispatchPosts = (
  deps: DispatchDeps,
  events: ReadonlyArray<EventBatch.LiveEvent>
): Effect.Effect<void, StoreError> => {
  const ids = new Set<bigint>()
  for (const { kind, postId } of events) {
    if (kind !== EventBatch.kinds.update) deps.hydration.dropPost(postId)
    if (kind !== EventBatch.kinds.delete) ids.add(postId)
  }
  const wanted = [...ids]
  return Effect.flatMap(deps.hydration.posts(wanted), (items) => {
    const byId = new Map(wanted.map((id, i) => [id, items[i]]))
    return Effect.forEach(events, (event) => {
      if (event.kind === EventBatch.kinds.delete) return Effect.sync(() => dispatchDelete(deps, event))
      const item = byId.get(event.postId)
      return item === undefined || deps.isRepostedAgain(item) ? Effect.void : dispatchStatus(deps, event, item)
    }, { discard: true })
  })
}

/**
 * Sends one chunk of a shard's events, in order. Skips what cannot be loaded: clients get it when they next read the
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
      : dispatchPosts(deps, events.filter((event) => !isNotification(event)))
    return Effect.andThen(posts, Effect.forEach(parts, (part) => dispatchNotifications(deps, part), { discard: true }))
  })
