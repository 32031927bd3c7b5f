/**
 * `/api/x/stream`: home timeline and notifications from any position on, without gap or repeat, on any front. The id of
 * each event is the cursor after it. The stream reads events from the store (StreamEventStore); live events only say
 * when to read. If the content of an event is not available yet, the event is sent later.
 */
import { PostId } from "@rookery/domain/internal/ids/Ids"
import type { OwnKind } from "@rookery/domain/internal/notifications/Notification"
import type { NotificationStore } from "@rookery/store/internal/notifications/NotificationStore"
import type { PostStore } from "@rookery/store/internal/posts/PostStore"
import type { StoreError } from "@rookery/store/internal/StoreError"
import {
  streamEventKinds,
  type StreamEventPage,
  type StreamEventStore
} from "@rookery/store/internal/streaming/StreamEventStore"
import { Effect, Latch } from "effect"
import type { ServerResponse } from "node:http"
import { ApiError, badRequest } from "../../http/Errors.ts"
import type { Hydration } from "../../read/Hydration.ts"
import type { ViewerStates } from "../../read/ViewerStates.ts"
import type { Account } from "../auth/Identity.ts"
import * as Notifications from "../notifications/Notifications.ts"
import * as OwnKinds from "../notifications/OwnKinds.ts"
import * as HomeEvents from "../timelines/HomeEvents.ts"
import * as Cursor from "./Cursor.ts"
import * as Frames from "./Frames.ts"

export interface ResumableStreamDeps extends HomeEvents.HomeEventDeps {
  readonly streamEvents: StreamEventStore["Service"]
  readonly notifications: NotificationStore["Service"]
  readonly notificationSubjects: Notifications.NotificationDeps["notificationSubjects"]
  readonly posts: PostStore["Service"]
  readonly hydration: Hydration
  readonly viewerStates: ViewerStates
  readonly bufferMax: number
  /** How long a slow client may take to read its unsent data, in milliseconds. */
  readonly slowMillisMax: number
}

const pageMax = 100

/** Times between two reads, in milliseconds: at least; while transactions are open; and while no event comes. */
const restMillis = 20
const unsettledMillis = 100
const idleMillis = 5_000
/** Time until unavailable contents are requested again, in milliseconds. */
const pendingRetryMillis = 1_000

/** Returns the client's cursor, or the current position if there is none. */
export const cursorOf = (
  deps: Pick<ResumableStreamDeps, "streamEvents">,
  text: unknown
): Effect.Effect<Cursor.Cursor, ApiError | StoreError> => {
  if (text === undefined || text === "") {
    return Effect.map(deps.streamEvents.currentPosition, (position) => ({ position, pending: [] }))
  }
  const cursor = typeof text === "string" ? Cursor.decode(text) : undefined
  return cursor === undefined ? Effect.fail(badRequest("The cursor is invalid")) : Effect.succeed(cursor)
}

const gone = new ApiError({ status: 410, error: "The cursor is too old: read the timelines, and start without one" })

/** The frames of some events, and the events to send later because their content is not available yet. */
interface Shown {
  readonly frames: ReadonlyMap<Cursor.PendingEvent, Frames.Frame>
  readonly absent: ReadonlySet<Cursor.PendingEvent>
}

/**
 * Returns those of the posts without content that may still come: they have a row, or their owner does not answer. The
 * row of a remote post can expire while it waits.
 */
const existing = (
  deps: ResumableStreamDeps,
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
  deps: ResumableStreamDeps,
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
  deps: ResumableStreamDeps,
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

const show = (
  deps: ResumableStreamDeps,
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

/** Returns a line that moves the client's cursor without an event. */
const idLine = (cursor: Cursor.Cursor): string => `id: ${Cursor.encode(cursor)}\n\n`

const eventOf = (cursor: Cursor.Cursor, frame: Frames.Frame | undefined): string =>
  frame === undefined ? "" : `id: ${Cursor.encode(cursor)}\n${Frames.serverSent(frame).toString("utf8")}`

interface Step {
  readonly text: string
  readonly cursor: Cursor.Cursor
  /** Whether so many events are pending that the rest of the page must wait. */
  readonly isHeld: boolean
}

/**
 * Returns the events of a page as text, after those pending events (`due`) that are available now. Events that the
 * reader may not see, and events of deleted posts, only move the cursor.
 */
const buildStep = (
  from: Cursor.Cursor,
  due: ReadonlyArray<Cursor.PendingEvent>,
  page: StreamEventPage,
  { absent, frames }: Shown
): Step => {
  let { pending, position } = from
  let text = ""
  for (const one of due) {
    if (absent.has(one)) continue
    pending = pending.filter((other) => other !== one)
    text += eventOf({ position, pending }, frames.get(one))
  }
  for (const event of page.events) {
    if (absent.has(event)) {
      if (pending.length >= Cursor.pendingMax) {
        return { text: text + idLine({ position, pending }), cursor: { position, pending }, isHeld: true }
      }
      pending = [...pending, { kind: event.kind, id: event.id }]
    }
    position = event.position
    text += eventOf({ position, pending }, frames.get(event))
  }
  const cursor = { position: page.position, pending }
  return { text: text + idLine(cursor), cursor, isHeld: false }
}

export interface ResumableStream {
  /** Says that new events may exist. */
  readonly wake: () => void
  /** Fails with 410 if the cursor is too old. */
  readonly check: (from: Cursor.Cursor) => Effect.Effect<void, ApiError | StoreError>
  /** Sends all events after the cursor, for as long as the client keeps up. */
  readonly follow: (from: Cursor.Cursor) => Effect.Effect<void, StoreError>
}

const drained = (response: ServerResponse): Effect.Effect<void> =>
  Effect.callback((resume) => {
    const onDrain = () => resume(Effect.void)
    response.once("drain", onDrain)
    return Effect.sync(() => response.off("drain", onDrain))
  })

export const make = (
  deps: ResumableStreamDeps,
  viewer: Account,
  response: ServerResponse,
  withNotifications: boolean,
  ownKinds?: ReadonlyArray<OwnKind>
): ResumableStream => {
  const newEvents = Latch.makeUnsafe(false)

  /** Writes to the client. Returns false if it did not read in time. It gets the rest when it reconnects. */
  const write = (text: string): Effect.Effect<boolean> =>
    Effect.suspend(() => {
      response.write(text)
      if (response.writableLength <= deps.bufferMax) return Effect.succeed(true)
      return Effect.timeoutOrElse(Effect.as(drained(response), true), {
        duration: deps.slowMillisMax,
        orElse: () => Effect.sync(() => {
          response.destroy()
          return false
        })
      })
    })

  const pause = (page: StreamEventPage, { cursor, isHeld }: Step): Effect.Effect<void> => {
    if (page.more && !isHeld) return Effect.void
    const duration = page.hasOpenTransactions
      ? unsettledMillis
      : cursor.pending.length > 0
      ? pendingRetryMillis
      : idleMillis
    const wait = Effect.timeoutOrElse(newEvents.await, { duration, orElse: () => Effect.void })
    return Effect.andThen(wait, Effect.sleep(isHeld ? pendingRetryMillis : restMillis))
  }

  const follow = (from: Cursor.Cursor): Effect.Effect<void, StoreError> =>
    Effect.gen(function*() {
      let cursor = from
      let sentPosition = from.position
      let retriedAt = Number.NEGATIVE_INFINITY
      // Send the cursor first. A client that leaves before the first event can then resume too.
      if (!(yield* write(idLine(from)))) return
      while (true) {
        yield* newEvents.close
        const page = yield* deps.streamEvents.after(viewer.id, cursor.position, pageMax)
        if (page === undefined) return
        const due = performance.now() - retriedAt >= pendingRetryMillis ? cursor.pending : []
        if (due.length > 0) retriedAt = performance.now()
        const step = buildStep(
          cursor,
          due,
          page,
          yield* show(deps, viewer, [...due, ...page.events], withNotifications, ownKinds)
        )
        // Without events, send the new position only now and then. It keeps the cursor of a quiet stream from growing
        // too old.
        const hasChanged = page.events.length > 0 || step.cursor.pending.length !== cursor.pending.length
        cursor = step.cursor
        if (hasChanged || cursor.position.millis - sentPosition.millis > idleMillis) {
          sentPosition = cursor.position
          if (!(yield* write(step.text))) return
        }
        yield* pause(page, step)
      }
    })

  return {
    wake: () => void newEvents.openUnsafe(),
    check: (from) =>
      Effect.flatMap(
        deps.streamEvents.after(viewer.id, from.position, 1),
        (page) => page === undefined ? Effect.fail(gone) : Effect.void
      ),
    follow
  }
}
