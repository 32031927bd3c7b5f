/** Loads the posts that a timeline missed. They wait above it. */
import type { QueryClient } from "@tanstack/react-query"
import type { Api, Post } from "../api/Api.ts"
import { loadedPosts } from "../api/Cache.ts"
import type { Cursor } from "../api/Pages.ts"
import { home, loadPage, pageSizeOf, type TimelineName, timelineQuery } from "../api/Queries.ts"
import { groupOf } from "../groups/Group.ts"
import { openingKey } from "./Opening.ts"
import { isForHome } from "./Rows.ts"
import { addNewestPage, addWaiting, showWaiting } from "./Waiting.ts"

const whenOpened = (queries: QueryClient) =>
  Promise.allSettled([queries.getQueryCache().find({ queryKey: openingKey })?.promise ?? Promise.resolve()])

const readNewest = async (api: Api, queries: QueryClient, name: TimelineName, cursor?: Cursor, isLate = false) => {
  if (loadedPosts(queries, name) === undefined) return
  addNewestPage(queries, name, (await loadPage(api, queries, name, cursor, true)).items, isLate)
}

/**
 * Reads the newest page of a timeline that is loaded. The address has no cursor, so this also renews the copy that the
 * service worker keeps. Returns whether it worked.
 */
export const catchUp = async (api: Api, queries: QueryClient, name: TimelineName): Promise<boolean> => {
  // Home may be opening with posts from before this call.
  await whenOpened(queries)
  return readNewest(api, queries, name).then(() => true, () => false)
}

/**
 * The same for home when its stream has begun, but it rejects after a failure. A home that has just opened asks only for
 * newer posts, which mostly are none.
 */
export const catchUpWithStream = async (
  api: Api,
  queries: QueryClient,
  when: "opening" | "reconnection" | "repetition"
): Promise<void> => {
  await whenOpened(queries)
  const id = queries.getQueryData<{ readonly newestLoaded: string | undefined }>(openingKey)?.newestLoaded
  const cursor = when === "opening" && id !== undefined ? { since_id: id } : undefined
  await readNewest(api, queries, home, cursor, when === "repetition")
}

/**
 * Brings the posts of a new followee into home. A nearly empty home loads again, so that a new person also sees earlier
 * posts.
 */
export const catchUpWithFollow = (api: Api, queries: QueryClient): void => {
  const { queryKey } = timelineQuery(api, home)
  const count = loadedPosts(queries, home)?.filter(isForHome).length ?? 0
  const isNearlyEmpty = count <= pageSizeOf(home) && queries.getQueryData(queryKey)?.pages.at(-1)?.next === undefined
  // An empty home on the screen takes waiting posts at once, without a moment of loading.
  const isEmptyOnScreen = count === 0 && location.pathname === "/"
  void (isNearlyEmpty && !isEmptyOnScreen ? queries.resetQueries({ queryKey }) : catchUp(api, queries, home))
}

const isPublicIn = (name: TimelineName, { tags, visibility }: Post): boolean =>
  visibility === "public" &&
  (name.kind === "public" ||
    (name.kind === "tag" && tags.some((tag) => tag.name.toLowerCase() === name.tag.toLowerCase())))

const belongsIn = (name: TimelineName, post: Post): boolean =>
  name.kind === "group" ? name.id === groupOf(post)?.id : isPublicIn(name, post)

/** Shows the waiting posts, and so the reader's own, at the top of the timeline on the screen. */
const showOwn = (queries: QueryClient, name: TimelineName): void => {
  window.scrollTo({ top: 0 })
  showWaiting(queries, name)
}

/**
 * Shows the reader's new post at once. `NewPosts` puts an answer under its parent, so that they keep their place.
 * For any other post, the timeline on the screen goes to its top if the post belongs there.
 */
export const addOwnPost = async (
  queries: QueryClient,
  post: Post,
  isAnswer = Boolean(post.inReplyToId)
): Promise<void> => {
  if (!isForHome(post)) return
  for (const { queryKey } of queries.getQueryCache().findAll({ queryKey: ["posts"], type: "active" })) {
    const name = queryKey[1] as TimelineName
    if (queryKey.length !== 2 || !belongsIn(name, post)) continue
    if (name.kind === "group" ? post.inReplyToId && name.asThreads : isAnswer) continue
    addWaiting(queries, name, [post])
    if (!isAnswer) showOwn(queries, name)
  }
  await whenOpened(queries)
  addWaiting(queries, home, [post])
  if (!isAnswer && queries.getQueryCache().find({ queryKey: openingKey })?.isActive() === true) showOwn(queries, home)
}
