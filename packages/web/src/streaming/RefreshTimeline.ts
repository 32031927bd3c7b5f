/** Makes a part of a loaded timeline equal to the server's, as after a follow or a change of a list. */
import type { InfiniteData, Query, QueryClient } from "@tanstack/react-query"
import type { Api, Post } from "../api/Api.ts"
import { postsOf, wasDeleted } from "../api/Cache.ts"
import { isNewer } from "../api/Ids.ts"
import type { Page } from "../api/Pages.ts"
import { loadPage, ownAccountQuery, pageSizeOf, type TimelineName } from "../api/Queries.ts"
import { loadParents } from "../timelines/Parents.ts"
import { addNewestPage, dropWaiting, waitingOf } from "../timelines/Waiting.ts"

type Timeline = InfiniteData<Page<Post>>

const nameOf = ({ queryKey }: Query): TimelineName => queryKey[1] as TimelineName

/** The posts that wait above a timeline, and the loaded ones. */
export const entriesOf = (queries: QueryClient, list: Query): ReadonlyArray<Post> => [
  ...waitingOf(queries, nameOf(list)).items,
  ...postsOf(list)
]

/** Puts each added post before the first older one. */
const withEntries = (timeline: Timeline, gone: ReadonlyArray<string>, added: ReadonlyArray<Post>): Timeline => {
  const pages = timeline.pages.map((page) => ({ ...page, items: page.items.filter(({ id }) => !gone.includes(id)) }))
  for (const post of added) {
    const isOlder = ({ id }: Post): boolean => isNewer(post.id, id)
    const { items } = pages.find((page) => page.items.some(isOlder)) ?? pages.at(-1)!
    items.splice(items.some(isOlder) ? items.findIndex(isOlder) : items.length, 0, post)
  }
  return { ...timeline, pages }
}

/**
 * Reads the page below the post `above`, or the newest page. Posts above the timeline's first wait as usual. Returns
 * the ids of the entries that are now known to be right, or undefined if the response was incomplete.
 */
export const refreshTimeline = async (
  api: Api,
  queries: QueryClient,
  list: Query,
  above: string | undefined
): Promise<ReadonlyArray<string> | undefined> => {
  const name = nameOf(list)
  const known = entriesOf(queries, list)
  const page = await loadPage(api, queries, name, above === undefined ? undefined : { max_id: above }, true)
  if (page.isPartial || page.isDegraded) {
    if (above === undefined) addNewestPage(queries, name, page.items)
    return undefined
  }
  const covered = known.filter(({ id }) =>
    (above === undefined || isNewer(above, id)) && !isNewer(page.next?.["max_id"] ?? "0", id)
  )
  // The app shows the reader's own posts before they have reached every timeline.
  const me = queries.getQueryData(ownAccountQuery(api).queryKey)?.id
  const gone = covered.filter(({ account, id }) => account.id !== me && !page.items.some((post) => post.id === id))
    .map(({ id }) => id)
  const top = postsOf(list)[0]?.id ?? "0"
  const lacking = (): ReadonlyArray<Post> => {
    const end = (list.state.data as Timeline | undefined)?.pages.at(-1)?.next?.["max_id"] ?? "0"
    const loaded = new Set(entriesOf(queries, list).map(({ id }) => id))
    return top === "0" ?
      [] :
      page.items.filter((post) =>
        isNewer(top, post.id) && !isNewer(end, post.id) && !loaded.has(post.id) && !wasDeleted(post)
      )
  }
  if (name.kind === "home") await loadParents(api, queries, lacking())
  // A next page arrives with the earlier pages as they were.
  await list.promise?.catch(() => {})
  const added = lacking()
  if (gone.length + added.length > 0) {
    queries.setQueryData<Timeline>(list.queryKey, (timeline) => timeline && withEntries(timeline, gone, added))
  }
  dropWaiting(queries, name, gone)
  if (above === undefined) addNewestPage(queries, name, page.items)
  // A timeline that had ended can go on now.
  if (top !== "0" && page.items.length === pageSizeOf(name) && page.items.at(-1)!.id === postsOf(list).at(-1)?.id) {
    const { pageParams, pages } = list.state.data as Timeline
    const last = { ...pages.at(-1)!, next: page.next }
    queries.setQueryData<Timeline>(list.queryKey, { pageParams, pages: [...pages.slice(0, -1), last] })
  }
  return covered.map(({ id }) => id)
}
