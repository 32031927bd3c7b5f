/** Loads the frames for a page of events of `ResumableStream.ts`. */
import { PostId } from "@rookery/domain/internal/ids/Ids"
import type { OwnKind } from "@rookery/domain/internal/notifications/Notification"
import type { NotificationStore } from "@rookery/store/internal/notifications/NotificationStore"
import type { PostStore } from "@rookery/store/internal/posts/PostStore"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { streamEventKinds } from "@rookery/store/internal/streaming/StreamEventStore"
import { Effect } from "effect"
import type { Hydration } from "../../../read/Hydration.ts"
import type { ViewerStates } from "../../../read/ViewerStates.ts"
import type { Account } from "../../auth/Identity.ts"
import * as Notifications from "../../notifications/Notifications.ts"
import * as OwnKinds from "../../notifications/OwnKinds.ts"
import * as HomeEvents from "../../timelines/HomeEvents.ts"
import type * as Cursor from "../Cursor.ts"
import * as Frames from "../Frames.ts"

export interface Needs extends HomeEvents.HomeEventDeps {
  readonly notifications: NotificationStore["Service"]
  readonly notificationSubjects: Notifications.NotificationDeps["notificationSubjects"]
  readonly posts: PostStore["Service"]
  readonly hydration: Hydration
  readonly viewerStates: ViewerStates
}

/** The frames of some events, and the events to send later because their content is not available yet. */
export interface Shown {
  readonly frames: ReadonlyMap<Cursor.PendingEvent, Frames.Frame>
  readonly absent: ReadonlySet<Cursor.PendingEvent>
}

/**
 * Returns those of the posts without content that may still come: they have a row, or their owner does not answer. The
 * row of a remote post can expire while it waits.
 */
const existing = (
  deps: Needs,
  ids: ReadonlyArray<bigint>
): Effect.Effect<ReadonlySet<bigint>, StoreError> => {
  const unanswered = ids.filter(deps.hydration.isUnavailable)
  return ids.length === unanswered.length
    ? Effect.succeed(new Set(ids))
    : Effect.map(
      deps.posts.byIds(ids.map((id) => PostId.make(id))),
      (posts) => new Set<bigint>([...unanswered, ...posts.map((post) => post.id)])
    )
}

const posts = (
  deps: Needs,
  viewer: Account,
  events: ReadonlyArray<Cursor.PendingEvent>
): Effect.Effect<Shown, StoreError> =>
  Effect.gen(function*() {
    const frames = new Map<Cursor.PendingEvent, Frames.Frame>()
    const wanted = events.filter(({ kind }) => kind === streamEventKinds.update || kind === streamEventKinds.edit)
    for (const { id, kind } of wanted) if (kind === streamEventKinds.edit) deps.hydration.dropPost(id)
    const items = yield* deps.hydration.posts(wanted.map(({ id }) => id))
    const missing = wanted.filter((_, i) => items[i] === undefined)
    const stored = yield* existing(deps, missing.map(({ id }) => id))
    for (const [i, event] of wanted.entries()) {
      const item = items[i]
      if (
        item === undefined || !(yield* HomeEvents.isInHome(deps, viewer, item, event.kind === streamEventKinds.edit))
      ) continue
      const viewerStates = yield* deps.viewerStates.of(viewer, [item])
      frames.set(
        event,
        Frames.status(event.kind === streamEventKinds.edit ? "status.update" : "update", item, viewerStates)
      )
    }
    return { frames, absent: new Set(missing.filter(({ id }) => stored.has(id))) }
  })

const nothing: Shown = { frames: new Map(), absent: new Set() }

const notifications = (
  deps: Needs,
  viewer: Account,
  events: ReadonlyArray<Cursor.PendingEvent>,
  ownKinds: ReadonlyArray<OwnKind> | undefined
): Effect.Effect<Shown, StoreError> =>
  Effect.gen(function*() {
    const wanted = events.filter(({ kind }) => kind === streamEventKinds.notification)
    if (wanted.length === 0) return nothing
    const rows = yield* deps.notifications.byIds(wanted.map(({ id }) => ({ account: viewer.id, id })))
    const shown = yield* Notifications.show(deps, viewer, rows.filter(({ kind }) => OwnKinds.isWanted(kind, ownKinds)))
    const byId = new Map(shown.map((notification) => [notification.row.id, notification]))
    const left = rows.flatMap((row) =>
      byId.has(row.id) || row.object === null ? [] : [{ id: row.id, object: row.object }]
    )
    const items = yield* deps.hydration.posts(left.map(({ object }) => object))
    const missing = left.filter((_, i) => items[i] === undefined)
    const stored = yield* existing(deps, missing.map(({ object }) => object))
    const absent = new Set(missing.filter(({ object }) => stored.has(object)).map(({ id }) => id))
    return {
      frames: new Map(wanted.flatMap((event): ReadonlyArray<[Cursor.PendingEvent, Frames.Frame]> => {
        const notification = byId.get(event.id)
        return notification === undefined
          ? []
          : [[event, Frames.make("notification", Notifications.json(notification))]]
      })),
      absent: new Set(wanted.filter(({ id }) => absent.has(id)))
    }
  })

export const show = (
  deps: Needs,
  viewer: Account,
  events: ReadonlyArray<Cursor.PendingEvent>,
  withNotifications: boolean,
  ownKinds: ReadonlyArray<OwnKind> | undefined
): Effect.Effect<Shown, StoreError> =>
  Effect.gen(function*() {
    const ofPosts = yield* posts(deps, viewer, events)
    const ofNotifications = withNotifications ? yield* notifications(deps, viewer, events, ownKinds) : nothing
    const deletions = events.filter(({ kind }) => kind === streamEventKinds.delete).map((event) =>
      [event, Frames.deleted(event.id)] as const
    )
    return {
      frames: new Map([...ofPosts.frames, ...ofNotifications.frames, ...deletions]),
      absent: new Set([...ofPosts.absent, ...ofNotifications.absent])
    }
  })
