/** Knows which loaded data is stale. `Reloading.ts` and `streaming/Revalidation.ts` read it again when it is shown. */
import { type InfiniteData, partialMatchKey, type Query, type QueryClient, type QueryKey } from "@tanstack/react-query"
import { makePace } from "../streaming/Pace.ts"
import { forgetUnavailable, postsOf, rankings } from "./Cache.ts"
import { type Change, only, postContents, timelines } from "./Changes.ts"
import type { Page } from "./Pages.ts"

interface Stale {
  /** Queries whose data the next response replaces. */
  readonly queries: WeakSet<Query>
  /** Lists that are corrected in place, since a reload would move what the reader sees. */
  readonly lists: WeakSet<Query>
  readonly postIds: Set<string>
  /** Called when more has become stale. */
  readonly listeners: Set<() => void>
}

const all = new WeakMap<QueryClient, Stale>()

export const staleOf = (queries: QueryClient): Stale => {
  if (!all.has(queries)) {
    all.set(queries, { queries: new WeakSet(), lists: new WeakSet(), postIds: new Set(), listeners: new Set() })
  }
  return all.get(queries)!
}

const isAmong = (key: QueryKey, beginnings: ReadonlyArray<QueryKey>): boolean =>
  beginnings.some((beginning) => partialMatchKey(key, beginning))

const affects = (change: Change, key: QueryKey): boolean =>
  "only" in change ? isAmong(key, change.only) : !isAmong(key, change.allBut)

/** No change reloads these queries. The posts in them are still read again. */
const neverStale = [
  // Each fills a form or a page once.
  ...["opening", "source", "rescheduled", "suggested-audience", "join", "thread-summary"].map((name) => [name]),
  // No write of the app changes them, or they poll.
  ...["emoji", "preview", "push", "cluster", "cluster-way"].map((name) => [name]),
  // Their order is a ranking, which must hold still, or they are a single post.
  ...timelines(...rankings, "search"),
  ...["search", "later-replies", "one"].map((name) => ["posts", name])
]

const correctedInPlace = [
  ...timelines("home", "list", "public", "tag", "account", "group"),
  ["posts", "thread"],
  ["notified"]
]

/** They hold still on the screen, so that a person can follow one suggestion after the other. */
const reloadedAtNextVisit = [["suggestions"]]

/** Lists of any length whose rows stay usable when they are old. The next visit reads them anew. */
const collections = [
  ...timelines("bookmarks", "favourites"),
  ["admin", "log"],
  ...["followers", "following", "likes", "reposts", "blocks", "requests"].map((kind) => ["people", { kind }])
]

/** A reload takes a request for each loaded page. With more pages, a few taps would use up the rate limit. */
export const reloadedPagesMax = 3

/** The loaded pages of a collection. Empty for any other query. */
export const collectedPages = ({ queryKey, state }: Query): ReadonlyArray<Page<unknown>> =>
  isAmong(queryKey, collections) && (state.data as InfiniteData<Page<unknown>> | undefined)?.pages || []

const paces = new WeakMap<object, ReturnType<typeof makePace>>()

/**
 * With `isPaced`, as for live events, a flood of calls causes few reads of each query. Data that is not on the screen
 * costs no request.
 */
export const markStale = (queries: QueryClient, change: Change, isPaced = false): void => {
  const stale = staleOf(queries)
  const mark = (subject: object, mayWait: boolean, add: () => void): void => {
    const run = (): void => {
      add()
      for (const listener of stale.listeners) listener()
    }
    if (!isPaced || !mayWait) return run()
    if (!paces.has(subject)) paces.set(subject, makePace())
    paces.get(subject)!(run)
  }
  const cache = queries.getQueryCache()
  for (const query of cache.getAll()) {
    const key = query.queryKey
    if (!affects(change, key) || isAmong(key, neverStale) || collectedPages(query).length > reloadedPagesMax) continue
    if (isAmong(key, correctedInPlace)) {
      mark(query, query.isActive(), () => stale.lists.add(query))
      continue
    }
    query.invalidate()
    if (isAmong(key, reloadedAtNextVisit)) continue
    mark(query, query.isActive(), () => {
      // A read that is under way would undo the change. The list would ask for a cancelled next page again.
      const isReloading = query.state.data !== undefined && query.state.fetchMeta?.fetchMore === undefined
      if (isReloading && query.isActive()) void query.cancel({ revert: true })
      stale.queries.add(query)
    })
  }
  if (affects(change, ["relationship"])) forgetUnavailable()
  if (!affects(change, postContents)) return
  mark(stale, true, () => {
    // Also drops the ids of posts that have been unloaded.
    stale.postIds.clear()
    for (const { id } of cache.findAll({ queryKey: ["posts"] }).flatMap(postsOf)) stale.postIds.add(id)
  })
}

/** A list of any kind that an outage has left empty. It can load again, since nothing would move under the reader. */
const isFalselyEmpty = ({ state }: Query): boolean => {
  const { pages } = (state.data ?? {}) as { readonly pages?: ReadonlyArray<Page<unknown>> }
  return pages?.length === 1 && pages[0]!.isPartial === true && pages[0]!.items.length === 0
}

/** Call it when a gap has ended (`streaming/Gaps.ts`). Home, groups and chats catch up when their streams begin. */
export const markPostsStale = (queries: QueryClient): void => {
  void queries.invalidateQueries({ predicate: isFalselyEmpty })
  markStale(queries, only(postContents, ["posts", "thread"], ...timelines("list", "public", "tag", "account")))
}
