/** A timeline as a store with subscribers. It keeps a stream open while it has one, and resumes that by its cursor. */
import type { Notification, Status } from "./Api.ts"
import * as EventStream from "./EventStream.ts"
import * as LiveList from "./LiveList.ts"
import { isTemporary, RookeryError } from "./RookeryError.ts"
import type { Method } from "./Routes.ts"
import type { Send } from "./Transport.ts"
import { pauseAfter, sleep } from "./Waiting.ts"

export interface LiveOptions {
  /** The number of posts at the start, and of those that `loadMore` adds. Default: 20. */
  pageSize?: number
  /** The most posts that the list holds. Beyond that, each new post pushes the oldest one out. Default: 800. */
  postsMax?: number
  /** Failed connections in a row after which the state is `failed`. Default: 30, which takes about 10 minutes. */
  reconnectsMax?: number
  /** Called with each new notification of the user, since the same stream carries them. */
  onNotification?: (notification: Notification) => void
}

export interface LiveSnapshot {
  /** Newest first. A post that has not changed stays the same object. */
  readonly posts: ReadonlyArray<Status>
  /** `loading` lasts until the first page is there. After `failed`, call `reload` to try again. */
  readonly state: "loading" | "live" | "reconnecting" | "failed"
  /** Whether `loadMore` may find older posts. */
  readonly hasMore: boolean
  readonly isLoadingMore: boolean
  /** Why the connection or the last `loadMore` has failed. */
  readonly error: Error | undefined
}

/** The functions need no `this`, so they can be passed to React's `useSyncExternalStore`. */
export interface LiveTimeline {
  /** Calls the listener after each change. Returns a function that unsubscribes; the last one closes the stream. */
  readonly subscribe: (listener: (snapshot: LiveSnapshot) => void) => () => void
  /** Returns the same object until something changes. */
  readonly getSnapshot: () => LiveSnapshot
  /** Adds older posts. It does not reject: a failure becomes the snapshot's `error`. */
  readonly loadMore: () => Promise<void>
  /** Reads the timeline again, as is needed after the user has followed or blocked somebody elsewhere. */
  readonly reload: () => void
}

/** Hears of the client's successful writes. */
export type OnWrite = (method: Method, route: string, result: unknown) => void

/** The ends of the routes that change whose posts are in a timeline. No event tells of the posts that come or go. */
const relationChanges = ["follow", "unfollow", "block", "unblock", "mute", "unmute", "join", "leave"]

/** A connection that lasts this long ends a series of failures. */
const steadyMillis = 10_000

const recheckPollMillis = 1_000

/** Without this limit, a timer would overflow and fire at once. */
const pauseMillisMax = 3_600_000

const isStatus = (value: unknown): value is Status => Object.hasOwn(Object(value), "reblog" satisfies keyof Status)

const asError = (error: unknown): Error => error instanceof Error ? error : new Error(String(error))

/** `feed` is undefined for Home. */
export const make = (send: Send, watchers: Set<OnWrite>, feed: LiveList.Feed | undefined, options: LiveOptions) => {
  const { onNotification, pageSize = 20, postsMax = 800, reconnectsMax = 30 } = options
  for (const [name, value] of Object.entries({ pageSize, postsMax })) {
    if (!Number.isInteger(value) || value < 1) throw new RangeError(`${name} must be a whole number above 0`)
  }
  const list = LiveList.make(send, feed, { pageSize, postsMax })
  const listeners = new Set<{ readonly listener: (snapshot: LiveSnapshot) => void }>()
  let snapshot: LiveSnapshot = { posts: [], state: "loading", hasMore: false, isLoadingMore: false, error: undefined }
  /** The list has all events up to here. Without a cursor, the next connection loads the list. */
  let cursor: string | undefined
  /** Whether the next connection must load the list although it has a cursor, which is kept for notifications. */
  let isStale = false
  /** Ends all work for the current subscribers. Undefined while there are none. */
  let session: AbortController | undefined
  let lastStep: Promise<unknown> = Promise.resolve()
  let loadingMore: Promise<void> | undefined

  const publish = (changes?: Partial<LiveSnapshot>): void => {
    const next = { ...snapshot, posts: list.posts(), hasMore: list.hasMore(), ...changes }
    if (Object.entries(next).every(([key, value]) => value === snapshot[key as keyof LiveSnapshot])) return
    snapshot = next
    // In a task of its own, the error of a listener is reported as uncaught, and does not end the stream.
    for (const one of listeners) queueMicrotask(() => listeners.has(one) && one.listener(snapshot))
  }

  /** Serializes changes of the list. An edit or a deletion must wait for a page that may contain its post. */
  const inTurn = (signal: AbortSignal, change: (signal: AbortSignal) => unknown): Promise<void> => {
    const step = lastStep.then(async () => {
      signal.throwIfAborted()
      await change(signal)
    })
    lastStep = Promise.allSettled([step])
    return step
  }

  const follow = async (next: () => Promise<EventStream.Batch>, signal: AbortSignal): Promise<never> => {
    while (true) {
      const batch = await next()
      await inTurn(signal, async () => {
        for (const one of batch.events) {
          if (one.event === "notification") queueMicrotask(() => onNotification?.(JSON.parse(one.data)))
          else list.apply(one)
        }
        cursor = batch.cursor ?? cursor
        await list.reread(batch.events, signal)
        publish()
      })
    }
  }

  const recheck = async (signal: AbortSignal): Promise<never> => {
    while (true) {
      await sleep(recheckPollMillis, signal)
      await inTurn(signal, list.recheckIfDue)
      publish()
    }
  }

  /** Opens the stream before it reads the list, so that nothing falls between the two. */
  const connect = async (signal: AbortSignal, onLive: () => void): Promise<never> => {
    const [route, query] = feed === undefined
      ? ["/api/x/stream", { cursor }]
      : ["/api/v1/streaming/feed", { feed: feed.name }]
    const { data } = await send("get", route, { query, signal, retries: 0 })
    const next = EventStream.readerOf(data as Response, signal)
    if (cursor === undefined || isStale) await inTurn(signal, list.load)
    signal.throwIfAborted()
    isStale = false
    onLive()
    publish({ state: "live", error: undefined })
    return Promise.race([follow(next, signal), recheck(signal)])
  }

  const stayConnected = async (signal: AbortSignal): Promise<void> => {
    for (let failures = 1;; failures++) {
      const connection = new AbortController()
      const end = (): void => connection.abort()
      let liveSince = Infinity
      signal.addEventListener("abort", end)
      const error: unknown = await connect(connection.signal, () => liveSince = Date.now()).catch((cause) => cause)
      signal.removeEventListener("abort", end)
      end()
      signal.throwIfAborted()
      if (Date.now() - liveSince >= steadyMillis) failures = 1
      const hasLostCursor = cursor !== undefined && error instanceof RookeryError && error.status === 410
      if (hasLostCursor) cursor = undefined
      else if (!isTemporary(error) || failures > reconnectsMax) throw error
      // Each token's expiry closes the stream. That is a failure only if the next connection fails too.
      if (failures > 1 || !EventStream.wasClosed(error)) {
        const state = snapshot.state === "loading" ? "loading" : "reconnecting"
        publish({ state, error: hasLostCursor ? undefined : error })
      }
      await sleep(Math.min(pauseAfter(failures, error), pauseMillisMax), signal)
    }
  }

  const start = (): void => {
    session?.abort()
    const { signal } = session = new AbortController()
    if (snapshot.state === "failed") publish({ state: snapshot.posts.length === 0 ? "loading" : "reconnecting" })
    stayConnected(signal).catch((error) => signal.aborted || publish({ state: "failed", error: asError(error) }))
  }

  const reload = (): void => {
    isStale = true
    if (session !== undefined) start()
  }

  /** Likes and bookmarks have no events, so the list takes them from the responses. */
  const onWrite: OnWrite = (method, route, result) => {
    if (isStatus(result)) {
      if (method === "delete" && route === "/api/v1/statuses/{id}") list.remove(result.id)
      else list.replace(result.reblog ?? result)
      publish()
    } else if (relationChanges.includes(route.slice(route.lastIndexOf("/") + 1))) reload()
  }

  const onOnline = (): void => void (snapshot.state !== "live" && start())

  const stop = (): void => {
    session?.abort()
    session = undefined
    watchers.delete(onWrite)
    globalThis.removeEventListener?.("online", onOnline)
    // The list hears of no writes until it has a subscriber again, so that must load it.
    cursor = undefined
    if (snapshot.state === "live") publish({ state: "reconnecting" })
  }

  const timeline: LiveTimeline = {
    getSnapshot: () => snapshot,
    subscribe: (listener) => {
      const one = { listener }
      if (listeners.add(one).size === 1) {
        watchers.add(onWrite)
        globalThis.addEventListener?.("online", onOnline)
        start()
      }
      return () => void (listeners.delete(one) && listeners.size === 0 && stop())
    },
    loadMore: () => {
      if (session === undefined || loadingMore !== undefined) return loadingMore ?? Promise.resolve()
      const { signal } = session
      publish({ isLoadingMore: true, ...snapshot.state === "live" && { error: undefined } })
      return loadingMore = inTurn(signal, list.loadMore)
        .catch((error) => void (signal.aborted || publish({ error: asError(error) })))
        .finally(() => {
          loadingMore = undefined
          publish({ isLoadingMore: false })
        })
    },
    reload
  }
  return timeline
}
