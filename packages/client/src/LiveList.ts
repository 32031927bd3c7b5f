/** The posts of a live timeline: reads its pages, and applies its events. Call one method at a time. */
import type { Status } from "./Api.ts"
import * as PostList from "./PostList.ts"
import { RookeryError } from "./RookeryError.ts"
import * as Transport from "./Transport.ts"

/** Not the parser's own type, since the package installs without that library. */
interface ServerEvent {
  readonly event?: string | undefined
  readonly data: string
}

export interface Sizes {
  readonly pageSize: number
  readonly postsMax: number
}

export interface Feed {
  readonly name: string
  /** Whether the post of each event is requested again. A feed's stream lacks the app's ids of accounts. */
  readonly rereadsPosts: boolean
}

/** The most posts that the server puts on a page. */
const limitMax = 40

/** The most requests of one read. Filters can make pages short or empty. */
const requestsMax = 50

/** Deleted posts that are remembered. A page from another server process may have one for a moment longer. */
const deletedMax = 1_000

/**
 * A post can be older than the stream's first cursor, and yet reach the timeline after the first page was read. The
 * server promises to deliver it within 5 s, or 30 s after a crash. So the list is read again after these times.
 */
const recheckMillis = [5_000, 35_000]

/** The time until a list is read again, if a datacenter was unavailable while it was read. */
const partialRecheckMillis = 30_000

/** No event comes when an author is deleted or suspended, or blocks or removes the reader. So the list is read this often. */
const steadyRecheckMillis = 45_000

/** A long list is read less often, so that it takes at most about a tenth of a token's rate limit. */
const millisPerRequest = 9_000

/** A post from the stream stays this long although the timeline lacks it, since its delivery may still be under way. */
const arrivalMillis = 30_000

export const make = (send: Transport.Send, feed: Feed | undefined, { pageSize, postsMax }: Sizes) => {
  const route = feed === undefined ? "/api/v1/timelines/home" : "/api/x/feeds/{name}/statuses"
  const deleted = new Set<string>()
  let list = PostList.empty
  /** The times at which the list must be read again. */
  let rechecks: Array<number> = []

  /** When the stream brought each post, for recent posts. */
  const arrivals = new Map<string, number>()

  const isAlive = ({ id, reblog }: Status): boolean => !deleted.has(id) && !deleted.has(reblog?.id ?? id)

  /** Reads posts below `below`, until it has `count` of them, or has reached `downTo`. */
  const read = async (below: bigint | undefined, count: number, downTo: bigint, signal: AbortSignal) => {
    const posts: Array<Status> = []
    let floor = below
    let isPartial = false
    for (let requests = 1;; requests++) {
      const query = { limit: Math.min(count - posts.length, limitMax), max_id: floor?.toString() }
      const received = await send("get", route, { path: { name: feed?.name }, query, signal })
      signal.throwIfAborted()
      posts.push(...(received.data as Array<Status>).filter(isAlive))
      floor = BigInt(new URLSearchParams(Transport.nextQueryOf(received)).get("max_id") ?? 0)
      isPartial ||= received.headers.has("x-rookery-partial")
      if (isPartial && rechecks.length === 0) {
        rechecks.push(Date.now() + partialRecheckMillis)
      }
      if (floor <= downTo || posts.length >= count || requests === requestsMax) {
        return { posts, floor, isPartial, requests }
      }
    }
  }

  const hasMore = (): boolean => list.floor > 0n && list.posts.length < postsMax

  const remove = (id: string): void => {
    deleted.add(id)
    if (deleted.size > deletedMax) deleted.delete(deleted.values().next().value!)
    list = PostList.remove(list, id)
  }

  const replace = (post: Status): void => void (list = PostList.replace(list, post))

  return {
    posts: (): ReadonlyArray<Status> => list.posts,
    hasMore,
    remove,
    replace,
    /** Replaces the list with the timeline as it is now. The reader keeps as many posts as they have scrolled through. */
    load: async (signal: AbortSignal): Promise<void> => {
      list = await read(undefined, Math.min(Math.max(pageSize, list.posts.length), postsMax), 0n, signal)
      rechecks = recheckMillis.map((millis) => Date.now() + millis)
    },
    loadMore: async (signal: AbortSignal): Promise<void> => {
      if (!hasMore()) return
      const { floor, posts } = await read(list.floor, Math.min(pageSize, postsMax - list.posts.length), 0n, signal)
      list = PostList.add({ posts: list.posts, floor }, posts, postsMax)
    },
    /** Adds the posts that the list lacks, and removes those that have left the timeline. */
    recheckIfDue: async (signal: AbortSignal): Promise<void> => {
      const [due = Infinity, ...later] = rechecks
      if (Date.now() < due) return
      rechecks = [...later]
      try {
        for (const [id, at] of arrivals) if (Date.now() - at > arrivalMillis) arrivals.delete(id)
        const { floor, isPartial, posts, requests } = await read(undefined, postsMax, list.floor, signal)
        const present = new Set(posts.map(({ id }) => id))
        list = PostList.filter(list, ({ id }) => isPartial || BigInt(id) < floor || present.has(id) || arrivals.has(id))
        list = PostList.add(list, posts, postsMax)
        const isAwaited = list.posts.some(({ id }) => arrivals.has(id) && !present.has(id))
        if (later.length === 0) {
          const pause = isPartial ? partialRecheckMillis : isAwaited ? arrivalMillis : steadyRecheckMillis
          rechecks = [Date.now() + Math.max(pause, requests * millisPerRequest)]
        }
      } catch (error) {
        rechecks.unshift(due)
        throw error
      }
    },
    /** Ignores events of other names. */
    apply: ({ data, event }: ServerEvent): void => {
      if (event === "update") {
        const post = JSON.parse(data) as Status
        arrivals.set(post.id, Date.now())
        list = PostList.add(list, [post].filter(isAlive), postsMax)
      } else if (event === "status.update") replace(JSON.parse(data))
      else if (event === "delete") remove(data)
    },
    /** Call it after `apply`. A post that is gone stays until the event of its deletion. */
    reread: async (events: ReadonlyArray<ServerEvent>, signal: AbortSignal): Promise<void> => {
      if (feed?.rereadsPosts !== true) return
      for (const { data } of events.filter(({ event }) => event === "update" || event === "status.update")) {
        const { id } = JSON.parse(data) as Status
        try {
          replace((await send("get", "/api/v1/statuses/{id}", { path: { id }, signal })).data as Status)
        } catch (error) {
          if (!(error instanceof RookeryError) || error.status !== 404) throw error
        }
      }
    }
  }
}
