/** Loads the posts that a timeline missed. They wait above it. */
import type { QueryClient } from "@tanstack/react-query"
import type { Api, Post } from "../api/Api.ts"
import { loadedPosts } from "../api/Cache.ts"
import { type Cursor, type Page, readPage } from "../api/Pages.ts"
import { home, loadPage, type TimelineName } from "../api/Queries.ts"
import { gap } from "../streaming/Gaps.ts"
import { openingKey, runningOpening } from "./Opening.ts"
import { addNewestPage } from "./Waiting.ts"

/** Home and groups get live events. These timelines ask for new posts while they are on the screen. */
export const polledKinds: ReadonlySet<TimelineName["kind"]> = new Set(["list", "public", "tag"])

/** Waits until home has opened or failed to. An opening replaces all posts of home, so changes must come after it. */
export const whenOpened = async (queries: QueryClient): Promise<void> => {
  const opening = runningOpening(queries)
  await opening?.catch(() => {})
  if (runningOpening(queries) !== opening) await whenOpened(queries)
}

/** Returns the page. Reads nothing if the timeline is not loaded. */
const readNewest = async (
  api: Api,
  queries: QueryClient,
  name: TimelineName,
  cursor?: Cursor,
  isLate = false
): Promise<Page<Post> | undefined> => {
  if (loadedPosts(queries, name) === undefined) return undefined
  const page = await loadPage(api, queries, name, cursor, true)
  addNewestPage(queries, name, page.items, isLate)
  return page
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
 * The same for home when its stream has begun, but it rejects after a failure, or if the response lacks the viewer's
 * state. Returns whether home is partial. A home that has just opened asks only for newer posts, which mostly are none.
 */
export const catchUpWithStream = async (
  api: Api,
  queries: QueryClient,
  when: "opening" | "reconnection" | "late"
): Promise<boolean> => {
  await whenOpened(queries)
  const id = queries.getQueryData<{ readonly newestLoaded: string | undefined }>(openingKey)?.newestLoaded
  const cursor = when === "opening" && id !== undefined ? { since_id: id } : undefined
  // Even a tab without home must find out whether Postgres is back.
  const page = await readNewest(api, queries, home, cursor, when === "late") ??
    (gap.isDegraded ? await readPage(api.v1.timelines.home.list.$raw, undefined, 1) : undefined)
  if (page?.isDegraded) throw new Error("home has not caught up")
  return page?.isPartial === true
}
