/** A list of any kind as a store with subscribers. It knows when it is stale, and `LiveLists.ts` lets it read then. */
import type { Notification } from "../Api.ts"
import { isTemporary, RookeryError } from "../RookeryError.ts"
import type { Send } from "../Transport.ts"
import { pauseAfter } from "../Waiting.ts"
import type { Change } from "./Changes.ts"
import type { Health, ServerEvent } from "./Connection.ts"
import * as Posts from "./Posts.ts"
import type { Reading, Source } from "./Source.ts"

export interface ListOptions {
  /** The number of items at the start, and of those that `loadMore` adds. Default: 20, and 100 for a thread. */
  pageSize?: number
  /** The most items that the list holds. Beyond that, each new post pushes the oldest one out. Default: 800. */
  postsMax?: number
  /** Failures in a row after which the state is `failed`. Default: 30, which takes about 10 minutes. */
  reconnectsMax?: number
  /** The time after which the list is read again, for the changes that have no event. Default: 45 seconds. */
  refreshMillis?: number
}

export interface LiveOptions extends ListOptions {
  /** Called with each new notification of the user, since the same stream carries them. */
  onNotification?: (notification: Notification) => void
}

export interface ListState {
  /** `loading` lasts until the first page is there. After `failed`, call `reload` to try again. */
  readonly state: "loading" | "live" | "reconnecting" | "failed"
  /** Whether `loadMore` may find more. */
  readonly hasMore: boolean
  readonly isLoadingMore: boolean
  /** Why the connection, a read or the last `loadMore` has failed. */
  readonly error: Error | undefined
}

/** The functions need no `this`, so they can be passed to React's `useSyncExternalStore`. */
export interface LiveList<View> {
  /** Calls the listener after each change. Returns a function that unsubscribes. */
  readonly subscribe: (listener: (snapshot: View & ListState) => void) => () => void
  /** Returns the same object until something changes. So does each item in it. */
  readonly getSnapshot: () => View & ListState
  /** Adds the next page. It does not reject: a failure becomes the snapshot's `error`. */
  readonly loadMore: () => Promise<void>
  /** Reads the list again now, as after your server has changed something for the user. */
  readonly reload: () => void
}

/** A list with subscribers, as `LiveLists.ts` sees it. */
export interface Member {
  readonly options: Required<ListOptions> & LiveOptions
  readonly types: ReadonlyArray<string>
  /** Undefined until a read has succeeded. */
  readonly stream: () => string | undefined
  /** When it wants to read next, and why. A `demand` is a first read or a reload. */
  readonly due: () => { readonly at: number; readonly cause: Cause }
  readonly read: () => void
  readonly onOpen: (isResumed: boolean) => void
  /** Returns whether the list has applied the event. Otherwise the event makes it stale. */
  readonly apply: (event: ServerEvent) => boolean
  readonly onChange: (change: Change, cause: Cause) => void
  readonly publish: () => void
}

const causes = ["time", "event", "write", "demand"] as const
export type Cause = (typeof causes)[number]

export interface Host {
  readonly send: Send
  readonly health: () => Health
  readonly join: (member: Member) => void
  readonly leave: (member: Member) => void
  /** Opens a connection that is failed or pausing. */
  readonly revive: () => void
  /** Call it when `due` or `stream` may have changed. */
  readonly wake: () => void
}

/**
 * A post can be older than the stream's first cursor, and yet reach Home after the first page was read. The server
 * promises to deliver it within 5 s, or 30 s after a crash. So Home is read again after these pauses.
 */
const firstPausesMillis = [5_000, 30_000]

/** The longest pause after a read that may lack something. */
const unsettledMillis = 30_000

/** Events cause at most one read of a list in this time. */
const eventMillis = 1_000

/** A list that takes more requests than this is refreshed less often. */
const usualRequests = 5

/** Changes that are kept during one read. Beyond that, the list is read once more. */
const overtakingMax = 1_000

const isEqual = (a: unknown, b: unknown): boolean => a === b || JSON.stringify(a) === JSON.stringify(b)

/** Returns `fresh`, with the old objects for all that has not changed. */
const reusing = (old: unknown, fresh: unknown): unknown => {
  if (old === fresh || !Array.isArray(old) || !Array.isArray(fresh)) return isEqual(old, fresh) ? old : fresh
  const byId = new Map(old.map((item) => [item.id, item]))
  const items = fresh.map((item) => isEqual(byId.get(item.id), item) ? byId.get(item.id) : item)
  return items.length === old.length && items.every((item, at) => item === old[at]) ? old : items
}

export const make = <Data, View>(host: Host, source: Source<Data, View>, given: LiveOptions): LiveList<View> => {
  const { pageSize = 20, postsMax = 800, reconnectsMax = 30, refreshMillis = 45_000 } = given
  for (const [name, value] of Object.entries({ pageSize, postsMax, refreshMillis })) {
    if (!Number.isInteger(value) || value < 1) throw new RangeError(`${name} must be a whole number above 0`)
  }
  const listeners = new Set<{ readonly listener: (snapshot: View & ListState) => void }>()
  /** Undefined before the first read, and while the server refuses the list. */
  let data: Data | undefined
  /** Ends all work for the current subscribers. Undefined while there are none. */
  let session: AbortController | undefined
  /** When the next read is due, and its most urgent cause. Undefined if nothing has happened since the last read began. */
  let stale: { readonly at: number; readonly cause: Cause } | undefined
  let [readAt, refreshAt, failures] = [0, Infinity, 0]
  let firstPauses: Array<number> = []
  /** Whether the list has not been read since it had no subscriber, or no connection. */
  let isBehind = true
  let [readError, moreError]: Array<Error | undefined> = []
  /** The changes since the running read began. They are applied again to its result. */
  let overtaking: Array<(data: Data) => Data> | undefined
  let lastRead: Promise<unknown> = Promise.resolve()
  let isReading = false
  let loadingMore: Promise<void> | undefined

  const stateNow = (): Omit<ListState, "hasMore"> => {
    const health: Health = session === undefined ? { state: "reconnecting" } : host.health()
    const hasFailed = health.state === "failed" ||
      (failures > 0 && (!isTemporary(readError) || failures > reconnectsMax))
    const isLive = health.state === "live" && !isBehind && failures === 0
    return {
      state: hasFailed ? "failed" : data === undefined ? "loading" : isLive ? "live" : "reconnecting",
      isLoadingMore: loadingMore !== undefined,
      error: health.error ?? readError ?? moreError
    }
  }

  let snapshot = { ...source.viewOf(source.empty, postsMax), ...stateNow() }

  const publish = (): void => {
    const old: Record<string, unknown> = snapshot
    const view = Object.entries(source.viewOf(data ?? source.empty, postsMax))
    const next = { ...Object.fromEntries(view.map(([key, value]) => [key, reusing(old[key], value)])), ...stateNow() }
    if (Object.entries(next).every(([key, value]) => value === old[key])) return
    snapshot = next as typeof snapshot
    // In a task of its own, the error of a listener is reported as uncaught, and does not end the stream.
    for (const one of listeners) queueMicrotask(() => listeners.has(one) && one.listener(snapshot))
  }

  const markStale = (cause: Cause): void => {
    if (stale !== undefined && causes.indexOf(stale.cause) >= causes.indexOf(cause)) return
    const at = cause === "write" || cause === "demand" ? Date.now() : Math.max(Date.now(), readAt + eventMillis)
    stale = { at: Math.min(stale?.at ?? at, at), cause }
  }

  const change = (update: (data: Data) => Data): void => {
    if (overtaking !== undefined && overtaking.push(update) > overtakingMax) {
      overtaking.shift()
      markStale("event")
    }
    if (data !== undefined) data = update(data)
    publish()
  }

  /** Runs one read at a time. Returns the pause until the next refresh. */
  const inTurn = (way: "read" | "readMore", signal: AbortSignal, isAfterWrite = false): Promise<number> => {
    const turn = lastRead.then(async () => {
      if (way === "readMore" && !source.viewOf(data ?? source.empty, postsMax).hasMore) return 0
      let [requests, isDegraded] = [0, false]
      const get: Reading["get"] = async (route, sent) => {
        requests++
        const received = await host.send("get", route, { ...sent, signal })
        reading.isPartial ||= received.headers.has("x-rookery-partial")
        isDegraded ||= received.headers.get("x-rookery-degraded")?.includes("database") === true
        return received
      }
      const reading: Reading = { get, pageSize, itemsMax: postsMax, isAfterWrite, isPartial: false, isUnsettled: false }
      const changes: NonNullable<typeof overtaking> = overtaking = []
      const fresh = await source[way](data ?? source.empty, reading).finally(() => overtaking = undefined)
      signal.throwIfAborted()
      // A degraded response lacks what the reader has liked, so it must not replace loaded posts.
      if (!isDegraded || data === undefined || way === "readMore") {
        data = changes.reduce<Data>((all, update) => update(all), fresh)
      }
      const isUnsure = isDegraded || reading.isPartial || reading.isUnsettled
      return Math.min(refreshMillis, isUnsure ? unsettledMillis : Infinity) * Math.max(1, requests / usualRequests)
    })
    lastRead = Promise.allSettled([turn])
    return turn
  }

  const read = async (signal: AbortSignal): Promise<void> => {
    const isAfterWrite = stale?.cause === "write" || stale?.cause === "demand"
    ;[stale, isReading] = [undefined, true]
    try {
      const pause = await inTurn("read", signal, isAfterWrite)
      refreshAt = Date.now() + Math.min(pause, firstPauses.shift() ?? Infinity)
      ;[failures, readError, isBehind] = [0, undefined, false]
    } catch (error) {
      if (signal.aborted) return
      readError = error instanceof Error ? error : new Error(String(error))
      refreshAt = Date.now() + (isTemporary(error) ? pauseAfter(failures + 1, error) : refreshMillis)
      failures++
      // The post is gone, or the reader has left the group. A new list would show nothing either.
      if (error instanceof RookeryError && [403, 404].includes(error.status)) data = undefined
    } finally {
      ;[readAt, isReading] = [Date.now(), false]
      publish()
      host.wake()
    }
  }

  const stream = (): string | undefined => data && source.streamOf(data)
  /** Home's events count from the start of its first read. The stream of another list opens after that read. */
  const isHome = source.streamOf(source.empty) === "home"

  const member: Member = {
    options: { ...given, pageSize, postsMax, reconnectsMax, refreshMillis },
    types: source.types ?? [],
    stream,
    due: () => {
      if (isReading) return { at: Infinity, cause: "time" }
      // Events must not shorten the pause that an overloaded server has asked for.
      const isWaiting = (stale?.cause === "event" || stale?.cause === "time") && isTemporary(readError)
      return stale === undefined || isWaiting ? { at: refreshAt, cause: "time" } : stale
    },
    read: () => void (session && read(session.signal)),
    onOpen: (isResumed) => {
      if (isHome && isResumed) return
      if (isHome) firstPauses = [...firstPausesMillis]
      isBehind ||= snapshot.state !== "live"
      markStale(isBehind ? "demand" : "event")
    },
    apply: (event) => {
      // During its first read, a list does not know which of the watched streams is its own.
      if (data === undefined && isReading && !isHome && event.stream !== "home") markStale("event")
      if (event.stream !== (isHome ? "home" : stream())) return false
      const update = source.changeOf?.(event, data ?? source.empty, postsMax)
      if (update === undefined) markStale("event")
      else change(update)
      return update !== undefined
    },
    onChange: ({ all, deleted, patch, posts = [], refreshes, streams = [] }, cause) => {
      if (patch !== undefined) change((old) => Posts.change(old, patch.id, patch.update))
      if (deleted !== undefined) member.apply({ stream: stream() ?? "", name: "delete", data: deleted })
      // A read that is under way may bring one of the posts as it was before.
      const showsPost = posts.length > 0 && (overtaking !== undefined || Posts.showsAny(data, posts))
      if (all || showsPost || streams.includes(source.streamOf(data ?? source.empty) ?? "")) markStale(cause)
      else if (refreshes) markStale("time")
    },
    publish
  }

  return {
    getSnapshot: () => snapshot,
    subscribe: (listener) => {
      const one = { listener }
      if (listeners.add(one).size === 1) {
        session = new AbortController()
        markStale("demand")
        host.join(member)
      }
      return () => {
        if (!listeners.delete(one) || listeners.size > 0) return
        session?.abort()
        ;[session, isBehind] = [undefined, true]
        host.leave(member)
        publish()
      }
    },
    loadMore: () => {
      if (session === undefined || loadingMore !== undefined) return loadingMore ?? Promise.resolve()
      const { signal } = session
      moreError = undefined
      loadingMore = inTurn("readMore", signal)
        .then(() => {}, (error) => void (moreError = signal.aborted ? undefined : error))
        .finally(() => {
          loadingMore = undefined
          publish()
        })
      publish()
      return loadingMore
    },
    reload: () => {
      markStale("demand")
      if (session !== undefined) host.revive()
    }
  }
}
