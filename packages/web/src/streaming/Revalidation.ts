/**
 * Reads stale posts and lists again when they are near the screen, and corrects them in place. So the cost follows what
 * the reader looks at, and not what the tab has in memory.
 */
import type { Query, QueryClient } from "@tanstack/react-query"
import type { Api, Post } from "../api/Api.ts"
import * as Backoff from "../api/Backoff.ts"
import { postsOf } from "../api/Cache.ts"
import { only, postContents } from "../api/Changes.ts"
import { busySeconds, responseOf, waitAfter } from "../api/Errors.ts"
import { isNewer } from "../api/Ids.ts"
import { markStale, staleOf } from "../api/Staleness.ts"
import { refreshNotifications } from "../notifications/RefreshList.ts"
import { addMissedReplies } from "../replies/MissedReplies.ts"
import { whenOpened } from "../timelines/CatchUp.ts"
import { refreshPosts } from "./RefreshPosts.ts"
import { entriesOf, refreshTimeline } from "./RefreshTimeline.ts"

/** The most ids that the API reads at once. */
const batchMax = 20
/** So many of the posts that wait above a timeline count as shown, since one tap shows them. */
const waitingMax = 5
/** After so many failures in a row, only scrolling or the next change causes another attempt. */
const retriesMax = 8

/** A page can show the counts of a post without the post. The rows of notifications never ask for theirs. */
const isSubject = ({ observers, queryKey }: Query): boolean =>
  queryKey[1] === "one" && observers.some(({ options }) => options.staleTime !== Infinity)

/** Returns the stale posts on the screen. Their nearest neighbours fill the batch, so that scrolling needs few. */
const nextBatch = (
  lists: ReadonlyArray<Query>,
  stale: ReadonlySet<string>,
  shown: ReadonlySet<string>,
  distanceMax = batchMax
): Array<Post> => {
  const ranked = lists.flatMap((list) => {
    const posts = postsOf(list)
    const offered = isSubject(list) || (list.queryKey[2] === "waiting" && list.getObserversCount() > 0) ? waitingMax : 0
    const places = posts.flatMap((post, i) => i < offered || shown.has((post.reblog ?? post).id) ? [i] : [])
    // The post of each notification has a query of its own. Such posts fill the rest of the batch.
    if (places.length === 0 && list.queryKey[1] !== "one") return []
    return posts.flatMap((post, i) =>
      stale.has(post.id) ? [{ post, distance: Math.min(batchMax, ...places.map((at) => Math.abs(at - i))) }] : []
    )
  }).filter(({ distance }) => distance <= distanceMax).sort((a, b) => a.distance - b.distance)
  if (ranked[0]?.distance !== 0) return []
  return [...new Map(ranked.map(({ post }) => [post.id, post])).values()].slice(0, batchMax)
}

const isThread = ({ queryKey }: Query): boolean => queryKey[1] === "thread"

const listsOf = (queries: QueryClient, ...key: ReadonlyArray<unknown>): ReadonlyArray<Query> =>
  queries.getQueryCache().findAll({ queryKey: ["posts", ...key] })

/** Makes all posts stale, but so that the screen takes one request. `shown` begins with the posts that matter most. */
export const expirePosts = (queries: QueryClient, shown: ReadonlySet<string>): void => {
  markStale(queries, only(postContents))
  const { postIds } = staleOf(queries)
  const lists = listsOf(queries)
  const first = [...shown]
  const rank = (post: Post): number => first.indexOf((post.reblog ?? post).id)
  const entries = new Map(lists.flatMap(postsOf).filter((post) => rank(post) >= 0).map((post) => [post.id, post]))
  // The batch needs room for the posts that count as shown.
  const room = batchMax - nextBatch(lists, postIds, new Set(), 0).length
  for (const { id } of [...entries.values()].sort((a, b) => rank(a) - rank(b)).slice(room)) postIds.delete(id)
}

/** The viewer has lost access to a list. Its page says so. */
const unlessRefused = (error: unknown): false => {
  if (![403, 404].includes(responseOf(error)?.status ?? 0)) throw error
  return false
}

/**
 * Returns a function that revalidates what is on the screen, one request at a time. `shownIds` returns undefined while
 * nothing should be read.
 */
export const makeRevalidation = (
  api: Api,
  queries: QueryClient,
  shownIds: () => ReadonlySet<string> | undefined
): () => Promise<void> => {
  const stale = staleOf(queries)
  /** The ids of a stale timeline's entries that no response has covered yet. */
  const unchecked = new WeakMap<Query, Set<string>>()
  let isBusy = false
  let failures = 0

  /** Each unfolded branch is a thread of its own. */
  const isInView = (thread: Query, shown: ReadonlySet<string>): boolean => {
    const root = thread.queryKey[2] as string
    return shown.has(root) ||
      [thread, ...listsOf(queries, "later-replies", root)].flatMap(postsOf).some(({ id }) =>
        shown.has(id) && isNewer(id, root)
      )
  }

  /** Reads the page that has `entry`, or the newest page. Returns whether the response was incomplete. */
  const checkTimeline = async (list: Query, entry?: Post): Promise<boolean> => {
    const ids = entriesOf(queries, list).map(({ id }) => id)
    if (entry === undefined) unchecked.set(list, new Set(ids))
    const newer = entry && ids.filter((id) => isNewer(id, entry.id)).sort((a, b) => isNewer(a, b) ? 1 : -1)
    const above = entry && (newer![0] ?? String(BigInt(entry.id) + 1n))
    const checked = await refreshTimeline(api, queries, list, above)
    for (const id of [...checked ?? [], ...entry ? [entry.id] : []]) unchecked.get(list)!.delete(id)
    return checked === undefined
  }

  /** The next read of a list on the screen. It returns whether its response was incomplete. */
  const nextRead = (list: Query, shown: ReadonlySet<string>): (() => Promise<boolean>) | undefined => {
    if (list.state.data === undefined) return undefined
    if (!stale.lists.has(list)) {
      const ids = unchecked.get(list)
      const entry = ids && postsOf(list).find((post) => ids.has(post.id) && shown.has((post.reblog ?? post).id))
      return entry && (() => checkTimeline(list, entry))
    }
    if (list.queryKey[0] === "notified") return () => refreshNotifications(api, queries, list)
    if (!isThread(list)) return () => checkTimeline(list)
    return isInView(list, shown) ? () => addMissedReplies(api, queries, list.queryKey) : undefined
  }

  /** Returns false if nothing on the screen is stale. Adds the post ids and lists without a full response to `unknown`. */
  const step = async (unknown: Set<string | Query>): Promise<boolean> => {
    const shown = shownIds()
    if (shown === undefined) return false
    const batch = nextBatch(listsOf(queries), stale.postIds, shown)
    if (batch.length > 0) {
      // A change during the request makes them stale again.
      for (const { id } of batch) {
        stale.postIds.delete(id)
        unknown.add(id)
      }
      const left = await refreshPosts(api, queries, batch)
      for (const { id } of batch) if (!left.includes(id)) unknown.delete(id)
      return true
    }
    for (const list of queries.getQueryCache().findAll({ type: "active" })) {
      const read = unknown.has(list) ? undefined : nextRead(list, shown)
      if (read === undefined) continue
      stale.lists.delete(list)
      unknown.add(list)
      // An opening replaces all posts of home.
      await whenOpened(queries)
      const isIncomplete = await read().catch((error: unknown) => (unchecked.delete(list), unlessRefused(error)))
      if (!isIncomplete) unknown.delete(list)
      return true
    }
    return false
  }

  const pause = (error?: unknown): void =>
    void setTimeout(() => {
      isBusy = false
      if (failures <= retriesMax) void revalidate()
    }, Backoff.millisAfter(failures++, busySeconds(error) ?? waitAfter(error)))

  const revalidate = async (): Promise<void> => {
    if (isBusy) return
    isBusy = true
    const unknown = new Set<string | Query>()
    try {
      while (await step(unknown));
      if (unknown.size > 0) return pause()
      failures = 0
      isBusy = false
    } catch (error) {
      pause(error)
    } finally {
      for (const one of unknown) {
        if (typeof one === "string") stale.postIds.add(one)
        else stale.lists.add(one)
      }
    }
  }
  return revalidate
}
