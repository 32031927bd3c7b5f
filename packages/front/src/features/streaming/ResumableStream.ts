/**
 * `/api/x/stream`: home timeline and notifications from any position on, without gap or repeat, on any front. The id of
 * each event is the cursor after it. The stream reads events from the store (StreamEventStore); live events only say
 * when to read. If the content of an event is not available yet, the event is sent later.
 */
import type { OwnKind } from "@rookery/domain/notifications/Notification"
import type { StoreError } from "@rookery/store/StoreError"
import type { StreamEventPage, StreamEventStore, Unreadable } from "@rookery/store/streaming/StreamEventStore"
import { Effect, Latch } from "effect"
import type { ServerResponse } from "node:http"
import { ApiError, badRequest } from "../../http/Errors.ts"
import type { AddIds } from "../apps/ExternalIds.ts"
import type { Account } from "../auth/Identity.ts"
import * as Cursor from "./Cursor.ts"
import * as Frames from "./Frames.ts"
import * as Backoff from "./resumable/Backoff.ts"
import * as PageFrames from "./resumable/PageFrames.ts"

export interface ResumableStreamDeps extends PageFrames.Needs {
  readonly streamEvents: StreamEventStore["Service"]
  readonly bufferMax: number
  /** How long a slow client may take to read its unsent data, in milliseconds. */
  readonly slowMillisMax: number
}

const pageMax = 100

/** Times between two reads, in milliseconds: at least, and while no event comes. */
const restMillis = 20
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

const reasons: Readonly<Record<Unreadable, string>> = {
  tooOld: "The cursor is too old",
  otherDatabase: "The cursor is from before the server's database was moved or restored, or from another server"
}

const gone = (reason: Unreadable): ApiError =>
  new ApiError({ status: 410, error: `${reasons[reason]}: read the timelines, and start without one` })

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
  { absent, frames }: PageFrames.Shown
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

const withIds = Effect.fnUntraced(function*(shown: PageFrames.Shown, addIds: AddIds) {
  const frames = new Map(shown.frames)
  for (const [key, { event, payload }] of shown.frames) {
    if (event !== "delete") frames.set(key, Frames.make(event, yield* addIds(payload!)))
  }
  return { ...shown, frames }
})

export interface ResumableStream {
  /** Says that new events may exist. */
  readonly wake: () => void
  /** Fails with 410 if the cursor cannot be used. */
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
  ownKinds?: ReadonlyArray<OwnKind>,
  addIds?: AddIds
): ResumableStream => {
  const newEvents = Latch.makeUnsafe(false)
  const backoff = Backoff.make(idleMillis)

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
    const duration = Math.min(
      page.hasOpenTransactions ? backoff(page.position.transaction, performance.now()) : idleMillis,
      cursor.pending.length > 0 ? pendingRetryMillis : idleMillis
    )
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
        if (typeof page === "string") return
        const due = performance.now() - retriedAt >= pendingRetryMillis ? cursor.pending : []
        if (due.length > 0) retriedAt = performance.now()
        const shown = yield* PageFrames.show(deps, viewer, [...due, ...page.events], withNotifications, ownKinds)
        const step = buildStep(cursor, due, page, addIds === undefined ? shown : yield* withIds(shown, addIds))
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
        (page) => typeof page === "string" ? Effect.fail(gone(page)) : Effect.void
      ),
    follow
  }
}
