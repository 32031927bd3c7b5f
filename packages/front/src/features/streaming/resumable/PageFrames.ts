/** Loads the frames for a page of events of `ResumableStream.ts`. */
import { PostId } from "@rookery/domain/ids/Ids"
import type { OwnKind } from "@rookery/domain/notifications/Notification"
import type { NotificationStore } from "@rookery/store/notifications/NotificationStore"
import type { PostStore } from "@rookery/store/posts/PostStore"
import type { StoreError } from "@rookery/store/StoreError"
import { streamEventKinds } from "@rookery/store/streaming/StreamEventStore"
import { Effect } from "effect"
import type { Hydrated, Hydration } from "../../../read/Hydration.ts"
import type { ViewerStates } from "../../../read/ViewerStates.ts"
import type { Account } from "../../auth/Identity.ts"
import * as Notifications from "../../notifications/Notifications.ts"
import * as OwnKinds from "../../notifications/OwnKinds.ts"
import type { UnreadCounts } from "../../notifications/UnreadCounts.ts"
import * as HomeEvents from "../../timelines/HomeEvents.ts"
import { versionsOf } from "../channels/VersionGuard.ts"
import type * as Cursor from "../Cursor.ts"
import * as Frames from "../Frames.ts"

export interface Needs extends HomeEvents.HomeEventDeps {
  readonly notifications: NotificationStore["Service"]
  readonly notificationSubjects: Notifications.NotificationDeps["notificationSubjects"]
  readonly posts: PostStore["Service"]
  readonly hydration: Hydration
  readonly unreadCounts: Pick<UnreadCounts, "outdate">
  readonly viewerStates: ViewerStates
}

/** The frames of some events, and the events to send later because their content is not available yet. */
export interface Shown {
  readonly frames: ReadonlyMap<Cursor.PendingEvent, Frames.Frame>
  readonly absent: ReadonlySet<Cursor.PendingEvent>
}

interface Batch extends Shown {
  /** The posts in the frames, as they were first loaded. */
  readonly loaded: ReadonlyArray<Hydrated | undefined>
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
): Effect.Effect<Batch, StoreError> =>
  Effect.gen(function*() {
    const frames = new Map<Cursor.PendingEvent, Frames.Frame>()
    const wanted = events.filter(({ kind }) => kind === streamEventKinds.update || kind === streamEventKinds.edit)
    // The store can report a change before the cache's invalidation arrives.
    for (const { id, kind } of events) {
      if (kind === streamEventKinds.edit || kind === streamEventKinds.delete) deps.hydration.dropPost(id)
    }
    const items = yield* deps.hydration.posts(wanted.map(({ id }) => id))
    const missing = wanted.filter((_, i) => items[i] === undefined)
    const stored = yield* existing(deps, missing.map(({ id }) => id))
    const quoted = yield* deps.hydration.posts(items.flatMap((item) => (item?.inner ?? item)?.rendered.quoteOf ?? []))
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
    return { frames, absent: new Set(missing.filter(({ id }) => stored.has(id))), loaded: [...items, ...quoted] }
  })

const nothing: Batch = { frames: new Map(), absent: new Set(), loaded: [] }

const notifications = (
  deps: Needs,
  viewer: Account,
  events: ReadonlyArray<Cursor.PendingEvent>,
  ownKinds: ReadonlyArray<OwnKind> | undefined
): Effect.Effect<Batch, StoreError> =>
  Effect.gen(function*() {
    const wanted = events.filter(({ kind }) => kind === streamEventKinds.notification)
    if (wanted.length === 0) return nothing
    yield* deps.unreadCounts.outdate([viewer.id])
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
      absent: new Set(wanted.filter(({ id }) => absent.has(id))),
      loaded: shown.map(({ item }) => item)
    }
  })

const merge = (batches: ReadonlyArray<Batch>): Batch => ({
  frames: new Map(batches.flatMap(({ frames }) => [...frames])),
  absent: new Set(batches.flatMap(({ absent }) => [...absent])),
  loaded: batches.flatMap(({ loaded }) => loaded)
})

const loadBatch = (
  deps: Needs,
  viewer: Account,
  events: ReadonlyArray<Cursor.PendingEvent>,
  withNotifications: boolean,
  ownKinds: ReadonlyArray<OwnKind> | undefined
): Effect.Effect<Batch, StoreError> =>
  Effect.gen(function*() {
    const ofPosts = yield* posts(deps, viewer, events)
    const ofNotifications = withNotifications ? yield* notifications(deps, viewer, events, ownKinds) : nothing
    const deletions = events.filter(({ kind }) => kind === streamEventKinds.delete).map((event) =>
      [event, Frames.deleted(event.id)] as const
    )
    return merge([ofPosts, ofNotifications, { ...nothing, frames: new Map(deletions) }])
  })

const isCurrent = ({ hydration }: Needs, { loaded }: Batch): Effect.Effect<boolean, StoreError> => {
  const versions = [...new Set(loaded)].flatMap(versionsOf)
  return Effect.map(
    hydration.posts(versions.map(({ id }) => id)),
    (items) => versions.every(({ version }, i) => items[i]?.rendered.post.version === version)
  )
}

/**
 * A batch loads posts, quoted posts and notifications at different moments. If a post changes meanwhile, an older text
 * could follow a newer text (I6), so the events are loaded again, one by one and in order.
 */
export const show = Effect.fnUntraced(function*(
  deps: Needs,
  viewer: Account,
  events: ReadonlyArray<Cursor.PendingEvent>,
  withNotifications: boolean,
  ownKinds: ReadonlyArray<OwnKind> | undefined
): Effect.fn.Return<Shown, StoreError> {
  const load = (some: typeof events) => loadBatch(deps, viewer, some, withNotifications, ownKinds)
  const batch = yield* load(events)
  if (batch.frames.size < 2 || (yield* isCurrent(deps, batch))) return batch
  const singles = yield* Effect.forEach(events.filter((event) => batch.frames.has(event)), (event) => load([event]))
  return merge([{ ...nothing, absent: batch.absent }, ...singles])
})
