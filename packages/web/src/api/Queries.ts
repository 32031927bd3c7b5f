/**
 * What the app reads from the API, as queries of TanStack Query. The server's renderer uses the same ones, so the
 * browser starts with their results. Keys of timelines begin with `posts`, so that `Cache.ts` finds the posts in them.
 */
import { infiniteQueryOptions, type QueryClient, queryOptions } from "@tanstack/react-query"
import type { Order } from "../replies/Order.ts"
import type { Api, Post, SearchResults, Thread } from "./Api.ts"
import { isMissing } from "./Errors.ts"
import {
  type Cursor,
  dataOf,
  type MayBePartial,
  mayLackItems,
  nextOf,
  type Page,
  readObject,
  readPage
} from "./Pages.ts"
import { readRelationship } from "./Relationships.ts"
import type { TimelineName } from "./TimelineName.ts"

export type { TimelineName }

export const home = { kind: "home" } as const

/** Posts in a full page. The app looks through home and saved posts, so their pages are as large as the API allows. */
export const pageSizeOf = ({ kind }: Pick<TimelineName, "kind">): number =>
  kind === "home" || kind === "bookmarks" || kind === "favourites" ? 40 : 20

const emptyIfMissing = (error: unknown): Page<Post> => {
  if (isMissing(error)) return { items: [], next: undefined }
  throw error
}

export type WithWordForms = Pick<SearchResults, "wordForms">

/** Only a search with days sends the time zone, so that a zone that the server does not know fails no other search. */
const searchOptions = (text: string) => ({
  wordForms: true,
  ...(/(?:before|after|during)[:\uff1a]/i.test(text) &&
    { timeZone: new Intl.DateTimeFormat().resolvedOptions().timeZone })
})

const readSearch = async (
  api: Api,
  { groupId, text }: Extract<TimelineName, { readonly kind: "search" }>,
  cursor: Cursor | undefined
): Promise<Page<Post> & WithWordForms> => {
  const place = groupId === undefined ? {} : { groupId }
  let wordForms: Array<string> = []
  const page = await readPage(async (params) => {
    const { data, headers } = await api.v2.search.list.$raw({
      q: text,
      type: "statuses",
      ...searchOptions(text),
      ...place,
      ...params
    })
    wordForms = data.wordForms ?? []
    return { data: data.statuses, headers }
  }, cursor)
  return { ...page, wordForms }
}

/** Reads one page. Without a cursor, it has the newest posts. */
export const readTimeline = (api: Api, name: TimelineName, cursor: Cursor | undefined): Promise<Page<Post>> => {
  const { timelines } = api.v1
  switch (name.kind) {
    case "home":
      return readPage(timelines.home.list.$raw, cursor, pageSizeOf(name))
    case "public":
      return readPage(timelines.public.list.$raw, cursor)
    case "popular":
      return readPage(api.v1.trends.statuses.list.$raw, cursor)
    case "community":
      return readPage(api.x.trends.community.list.$raw, cursor)
    case "search":
      return readSearch(api, name, cursor ?? (name.below === "" ? undefined : { max_id: name.below }))
    case "favourites":
      return readPage(api.v1.favourites.list.$raw, cursor, pageSizeOf(name))
    case "bookmarks":
      return readPage(api.v1.bookmarks.list.$raw, cursor, pageSizeOf(name))
    case "tag":
      return readPage(timelines.tag.$select(encodeURIComponent(name.tag)).list.$raw, cursor)
    case "link":
      return readPage((params) => timelines.link.list.$raw({ url: name.url, ...params }), cursor).catch(emptyIfMissing)
    case "list":
      return readPage(timelines.list.$select(name.id).list.$raw, cursor)
    case "group":
      return readPage(api.x.groups.$select(name.id).timeline.list.$raw, cursor)
    case "account": {
      const filter = { posts: { excludeReplies: true }, replies: {}, media: { onlyMedia: true } }[name.show]
      return readPage((params) => api.v1.accounts.$select(name.id).statuses.list.$raw({ ...filter, ...params }), cursor)
    }
  }
}

/** Reads one page for the cache. The replies of a group's threads go beside it. `isOnScreen`: it was read before. */
export const loadPage = async (
  api: Api,
  queries: QueryClient,
  name: TimelineName,
  cursor: Cursor | undefined,
  isOnScreen = false
): Promise<Page<Post>> => {
  if (name.kind !== "group" || !name.asThreads) return readTimeline(api, name, cursor)
  // A first visit of another page does not need this code.
  return (await import("../groups/threads/Threads.ts")).loadThreads(api, queries, name, cursor, isOnScreen)
}

/** A timeline never loads itself again: new posts wait until the reader asks for them. */
export const timelineQuery = (api: Api, name: TimelineName) =>
  infiniteQueryOptions({
    queryKey: ["posts", name],
    queryFn: ({ client, pageParam }) => loadPage(api, client, name, pageParam),
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next,
    staleTime: Infinity,
    structuralSharing: false
  })

export const postQuery = (api: Api, id: string) =>
  queryOptions({
    queryKey: ["posts", "one", id],
    queryFn: async () => dataOf(await api.v1.statuses.$select(id).fetch.$raw())
  })

/** Replies in one page. A short one has room for the leading ones. All that are loaded are in the document. */
export const repliesPageSizes = { short: 60, usual: 200 }

/** Which replies a page of a thread lacks. */
type Gaps = Pick<Thread, "hasHiddenReplies" | "truncated">

export const readThread = async (api: Api, id: string, pageSize: number, params: Cursor) => {
  const answer = await api.v1.statuses.$select(id).context.fetch.$raw({ pageSize, ...params })
  const thread: Thread & MayBePartial = await readObject(Promise.resolve(answer))
  return { ...thread, next: nextOf(answer.headers.get("link")) }
}

/** The posts above a post, and the first page of its replies. */
export const threadQuery = (api: Api, id: string, withHidden = false, order?: Order) =>
  queryOptions({
    queryKey: ["posts", "thread", id, ...withHidden ? ["with hidden"] : [], ...order ? [order] : []],
    queryFn: () =>
      readThread(api, id, order === undefined ? repliesPageSizes.usual : repliesPageSizes.short, {
        ...withHidden && { with_hidden: "true" },
        ...order === "top" && { order, alternate: "true" }
      }),
    // Back must not change the order under the reader.
    ...order === "top" && { staleTime: Infinity }
  })

/** The replies from `next` on. The first page needs no request. It has only those that the viewer writes meanwhile. */
export const laterRepliesQuery = (api: Api, id: string, next: Cursor | undefined) => {
  const first: Page<Post> & Gaps = { items: [], next }
  return infiniteQueryOptions({
    queryKey: ["posts", "later-replies", id, next],
    queryFn: async ({ pageParam }): Promise<typeof first> => {
      if (pageParam === undefined) return first
      const { ancestors: _ancestors, descendants, ...page } = await readThread(
        api,
        id,
        repliesPageSizes.usual,
        pageParam
      )
      return { ...page, items: descendants }
    },
    initialData: { pages: [first], pageParams: [undefined] },
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next,
    staleTime: Infinity,
    structuralSharing: false
  })
}

export const pinnedQuery = (api: Api, id: string) =>
  queryOptions({
    queryKey: ["posts", "pinned", id],
    queryFn: async () => dataOf(await api.v1.accounts.$select(id).statuses.list.$raw({ pinned: true }))
  })

export const accountQuery = (api: Api, acct: string) =>
  queryOptions({
    queryKey: ["account", acct.toLowerCase()],
    queryFn: () => api.v1.accounts.lookup({ acct }),
    refetchOnWindowFocus: true
  })

/** The viewer's own account, with what only they see of it. */
export const ownAccountQuery = (api: Api) =>
  queryOptions({ queryKey: ["own-account"], queryFn: () => api.v1.accounts.verifyCredentials() })

export const instanceQuery = (api: Api) =>
  queryOptions({ queryKey: ["instance"], queryFn: () => api.v2.instance.fetch(), staleTime: 600_000 })

export const trendingTagsQuery = (api: Api) =>
  queryOptions({
    queryKey: ["trends", "tags"],
    queryFn: async () => await api.v1.trends.tags.list({ limit: 5 }),
    staleTime: 60_000
  })

export const relationshipQuery = (api: Api, id: string) =>
  queryOptions({ queryKey: ["relationship", id], queryFn: () => readRelationship(api, id) })

/** People, posts and hashtags that match a text. */
export const searchQuery = (api: Api, text: string) =>
  queryOptions({
    queryKey: ["posts", "search", text],
    queryFn: async () => {
      const limit = pageSizeOf({ kind: "search" })
      const answer = await api.v2.search.list.$raw({ q: text, limit, ...searchOptions(text) })
      const found = await readObject(Promise.resolve(answer))
      const last = found.statuses.at(-1)?.id
      const reached = nextOf(answer.headers.get("link"))?.["max_id"] ?? last
      // A search that ran out of time has a short or empty page, and a link that leads past its last post.
      const rest: { readonly moreBelow?: string } =
        reached !== undefined && (reached !== last || found.statuses.length === limit) ? { moreBelow: reached } : {}
      return { ...found, ...rest, ...mayLackItems(answer.headers) && { isPartial: true as const } }
    },
    enabled: text !== ""
  })
