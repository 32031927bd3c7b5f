/** New posts that wait above a timeline, so that they never move what somebody reads. */
import { type QueryClient, skipToken, useQuery } from "@tanstack/react-query"
import type { Post } from "../api/Api.ts"
import { loadedPosts, startWith, wasDeleted } from "../api/Cache.ts"
import { isNewer } from "../api/Ids.ts"
import { pageSizeOf, type TimelineName } from "../api/Queries.ts"
import { awayKey } from "./Away.ts"

/** Most posts that wait. A timeline also keeps only so many when the reader returns to its top. */
const postsMax = 200

export interface Waiting {
  /** The newest first. */
  readonly items: Array<Post>
  /** Whether posts are missing between these and the timeline. */
  readonly hasGap: boolean
}

const nothing: Waiting = { items: [], hasGap: false }

const keyOf = (name: TimelineName) => ["posts", name, "waiting"]

export const waitingOf = (queries: QueryClient, name: TimelineName): Waiting =>
  queries.getQueryData(keyOf(name)) ?? nothing

const newestFirst = (a: Post, b: Post): number => isNewer(a.id, b.id) ? -1 : 1

/**
 * Adds posts that arrived, newest first. With `hasGap`, posts are missing below them. Older waiting posts then go, and
 * load again later.
 */
export const addWaiting = (
  queries: QueryClient,
  name: TimelineName,
  posts: ReadonlyArray<Post>,
  hasGap = false
): void => {
  const before = waitingOf(queries, name)
  const kept = hasGap ? before.items.filter(({ id }) => isNewer(id, posts.at(-1)!.id)) : before.items
  const byId = new Map([...posts, ...kept].map((post) => [post.id, post]))
  for (const { id } of loadedPosts(queries, name) ?? []) byId.delete(id)
  const all = [...byId.values()].filter((post) => !wasDeleted(post)).sort(newestFirst)
  queries.setQueryData<Waiting>(keyOf(name), {
    items: all.slice(0, postsMax),
    hasGap: hasGap || before.hasGap || all.length > postsMax
  })
}

/**
 * Compares the newest page of a timeline with what is loaded. The posts above that wait. With `isLate`, the timeline
 * has been behind for a while, so posts may be missing below those from the stream, or below the reader's own.
 */
export const addNewestPage = (
  queries: QueryClient,
  name: TimelineName,
  page: ReadonlyArray<Post>,
  isLate = false
): void => {
  const loaded = loadedPosts(queries, name) ?? []
  // A new reply stands below its parent, so the last post is not always the oldest.
  const boundary = isLate ? [...loaded].sort(newestFirst).at(-1) : loaded[0]
  const fresh = page.filter(({ id }) => isNewer(id, boundary?.id ?? "0"))
  const reachesKnown = (isLate ? loaded : waitingOf(queries, name).items).some(({ id }) => id === fresh.at(-1)?.id)
  addWaiting(queries, name, fresh, fresh.length === pageSizeOf(name) && !reachesKnown)
}

export const dropWaiting = (queries: QueryClient, name: TimelineName, ids: ReadonlyArray<string>): void => {
  const { hasGap, items } = waitingOf(queries, name)
  const left = items.filter(({ id }) => !ids.includes(id))
  if (left.length < items.length) queries.setQueryData<Waiting>(keyOf(name), { items: left, hasGap })
}

export const clearWaiting = (queries: QueryClient, name: TimelineName): void =>
  void queries.setQueryData(keyOf(name), nothing)

export const useWaiting = (name: TimelineName): Waiting =>
  useQuery<Waiting>({ queryKey: keyOf(name), queryFn: skipToken }).data ?? nothing

/** Puts the waiting posts at the top of the timeline, and unloads its old end. */
export const showWaiting = (queries: QueryClient, name: TimelineName): void => {
  const { hasGap, items } = waitingOf(queries, name)
  const loaded = (loadedPosts(queries, name) ?? []).filter(({ id }) => !hasGap || isNewer(id, items.at(-1)?.id ?? id))
  // The timeline may have loaded again while they waited.
  const byId = new Map([...items, ...loaded].map((post) => [post.id, post]))
  startWith(queries, name, [...byId.values()].sort(newestFirst).slice(0, postsMax))
  clearWaiting(queries, name)
  if (name.kind === "home") queries.setQueryData(awayKey, null)
}
