/** Changes posts in all loaded timelines at once, so that a like shows everywhere. */
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import type { InfiniteData, Query, QueryClient, QueryFilters } from "@tanstack/react-query"
import { contextOf, filterOf } from "../filters/Contexts.ts"
import { groupOf } from "../groups/Group.ts"
import { quotedIn } from "../quotes/Quoted.ts"
import type { Kind } from "../timelines/Kind.ts"
import type { Post, SearchResults, Thread } from "./Api.ts"
import type { Page } from "./Pages.ts"
import type { TimelineName } from "./TimelineName.ts"

/** Returns the changed post, or undefined to remove it. */
export type Change = (post: Post) => Post | undefined

type Timeline = InfiniteData<Page<Post>>

/** Everything that queries with a key `["posts", …]` hold. */
type Holder = Post | Array<Post> | Thread | SearchResults | Timeline | { readonly items: Array<Post> }

/** The entries of a query with a key `["posts", …]`. */
export const postsOf = ({ state }: Query): ReadonlyArray<Post> => {
  const holder = state.data as Holder | null | undefined
  if (!holder) return []
  if (Array.isArray(holder)) return holder
  if ("pages" in holder) return holder.pages.flatMap(({ items }) => items)
  if ("ancestors" in holder) return [...holder.ancestors, ...holder.descendants]
  if ("statuses" in holder) return holder.statuses
  return "items" in holder ? holder.items : [holder]
}

type Matches = (post: Post) => boolean

const innerOf = (post: Post): Post | undefined => post.reblog ?? quotedIn(post)

const contains = (post: Post | undefined, matches: Matches): boolean =>
  post !== undefined && (matches(post) || contains(innerOf(post), matches))

const changed = (post: Post, matches: Matches, change: Change): Post | undefined => {
  if (matches(post)) return change(post)
  const inner = innerOf(post)
  if (inner === undefined || !contains(inner, matches)) return post
  const after = changed(inner, matches, change)
  if (post.reblog) return after && { ...post, reblog: after }
  return { ...post, quote: after ? { ...post.quote!, quotedStatus: after } : { state: "deleted" } }
}

/**
 * Returns undefined if no post matches. The query then stays as it is: nothing renders again, and it does not count as
 * fresh.
 */
const changedHolder = (holder: Holder, matches: Matches, change: Change): Holder | undefined => {
  const has = (posts: Array<Post>): boolean => posts.some((post) => contains(post, matches))
  const list = (posts: Array<Post>): Array<Post> => posts.flatMap((post) => changed(post, matches, change) ?? [])
  if (Array.isArray(holder)) return has(holder) ? list(holder) : undefined
  if ("pages" in holder) {
    return holder.pages.some(({ items }) => has(items))
      ? { ...holder, pages: holder.pages.map((page) => ({ ...page, items: list(page.items) })) }
      : undefined
  }
  if ("ancestors" in holder) {
    return has(holder.ancestors) || has(holder.descendants)
      ? { ...holder, ancestors: list(holder.ancestors), descendants: list(holder.descendants) }
      : undefined
  }
  if ("statuses" in holder) return has(holder.statuses) ? { ...holder, statuses: list(holder.statuses) } : undefined
  if ("items" in holder) return has(holder.items) ? { ...holder, items: list(holder.items) } : undefined
  return has([holder]) ? changed(holder, matches, change) : undefined
}

/**
 * Changes posts in the loaded lists. An answer that is on its way would undo that, so the change is repeated when it
 * arrives. A next page always needs this, since it comes with the earlier pages as they were. Other answers may or may
 * not have the change, so they get it only if it `isIdempotent`.
 */
const changeAll = (
  queries: QueryClient,
  filters: QueryFilters,
  matches: Matches,
  change: Change,
  isIdempotent: boolean
): void => {
  for (const { promise, queryKey, state } of queries.getQueryCache().findAll(filters)) {
    const apply = (): void =>
      void queries.setQueryData<Holder | null>(queryKey, (holder) => holder && changedHolder(holder, matches, change))
    apply()
    const isMissed = state.fetchStatus === "fetching" && (isIdempotent || state.fetchMeta?.fetchMore !== undefined)
    // The query shows its own failure.
    if (isMissed) promise?.then(apply, () => {})
  }
}

/** Changes a post in every loaded list, also inside reposts and quotes. */
export const changePost = (queries: QueryClient, id: string, change: Change, isIdempotent = false): void =>
  changeAll(queries, { queryKey: ["posts"] }, (post) => post.id === id, change, isIdempotent)

/** Changes a post only in the lists with this key. */
export const changeIn = (queries: QueryClient, queryKey: ReadonlyArray<unknown>, id: string, change: Change): void =>
  changeAll(queries, { queryKey }, (post) => post.id === id, change, true)

/** Removes a post and its reposts from the timelines of these kinds. Quotes of it stay. */
export const removeFrom = (queries: QueryClient, kinds: ReadonlyArray<Kind>, id: string): void => {
  const isIt = (post: Post): boolean => (post.reblog ?? post).id === id
  const matches: Matches = (post) => isIt(post) || quotedIn(post.reblog ?? post)?.id === id
  for (const kind of kinds) {
    changeAll(queries, { queryKey: ["posts", { kind }] }, matches, (post) => isIt(post) ? undefined : post, true)
  }
}

/** Timelines that are never read again, since their order must hold still. */
export const rankings: ReadonlyArray<Kind> = ["forYou", "popular", "community", "link"]

/** Removes a post from those of these timelines in which a filter hides it now, as when its card has arrived. */
export const removeIfHidden = (
  queries: QueryClient,
  post: Post,
  kinds: ReadonlyArray<Kind> = ["home", "list", "public", "tag", "account", ...rankings]
): void => removeFrom(queries, kinds.filter((kind) => filterOf(post, contextOf(kind), ["hide"]) !== undefined), post.id)

/** Removes a post from the timelines that have only public posts, if its author has given it fewer readers. */
export const removeIfNarrowed = (queries: QueryClient, { id, visibility }: Post): void => {
  if (visibility !== "public") removeFrom(queries, ["public", "tag", "link", "popular", "community"], id)
}

/**
 * Removes the posts and reposts of a person or a group from one timeline, or from all lists. Profiles and the pages of
 * groups keep them.
 */
export const removeAuthor = (queries: QueryClient, author: string, name?: TimelineName): void =>
  changeAll(
    queries,
    {
      queryKey: name === undefined ? ["posts"] : ["posts", name],
      predicate: ({ queryKey }) => !["account", "group"].includes((queryKey[1] as Partial<TimelineName>).kind ?? "")
    },
    (post) => post.account.id === author || groupOf(post)?.id === author,
    () => undefined,
    true
  )

/** Removes the posts that match from one timeline, or from all lists. Their own pages load again. */
export const removeWhere = (queries: QueryClient, matches: Matches, name?: TimelineName): void => {
  changeAll(queries, { queryKey: name === undefined ? ["posts"] : ["posts", name] }, matches, () => undefined, false)
  if (name !== undefined) return
  void queries.resetQueries({
    queryKey: ["posts", "one"],
    predicate: ({ state }) => Boolean(state.data) && matches(state.data as Post)
  })
}

/**
 * Ids of the posts that were removed last. An answer that was already on its way must not bring them back. A post that
 * the server did not return may only be hidden, as by a block.
 */
const removed = { deleted: new Set<string>(), unavailable: new Set<string>() }
const removedMax = 1_000

export const wasDeleted = (post: Pick<Post, "id"> & Partial<Post>): boolean =>
  Object.values(removed).some((ids) => ids.has(post.id) || ids.has(post.reblog?.id ?? ""))

/** Lets hidden posts return, since a block or a ban may have ended. */
export const forgetUnavailable = (): void => removed.unavailable.clear()

/** Removes a post from every loaded list. If its own page is open, that says so. */
export const removePost = (queries: QueryClient, id: string, reason: keyof typeof removed = "deleted"): void => {
  RecentKeys.isRepeat(removed[reason], id, removedMax)
  changePost(queries, id, () => undefined, true)
  void queries.resetQueries({ queryKey: ["posts", "one", id] })
}

/** Returns the posts of a timeline. Undefined if it is not loaded. */
export const loadedPosts = (queries: QueryClient, name: TimelineName): ReadonlyArray<Post> | undefined =>
  queries.getQueryData<Timeline>(["posts", name])?.pages.flatMap(({ items }) => items)

/** Adds a post at the top of a timeline, if that is on the screen. */
export const addNewest = (queries: QueryClient, name: TimelineName, post: Post): void =>
  void queries.setQueriesData<Timeline>(
    { queryKey: ["posts", name], type: "active" },
    (timeline) =>
      timeline &&
      {
        ...timeline,
        pages: timeline.pages.map((page, i) => i === 0 ? { ...page, items: [post, ...page.items] } : page)
      }
  )

/**
 * Puts a reply into a timeline that shows its parent, behind an entry of that conversation, which so keeps its place.
 * The parent may stand there only above another reply. Returns whether it was added.
 */
export const addBelowParent = (queries: QueryClient, name: TimelineName, reply: Post): boolean => {
  const leadsToParent = (post: Post | undefined): boolean =>
    post !== undefined && (post.id === reply.inReplyToId ||
      (Boolean(post.inReplyToId) && leadsToParent(findPost(queries, post.inReplyToId!))))
  const posts = loadedPosts(queries, name) ?? []
  const entry = posts.find((post) => (post.reblog ?? post).id === reply.inReplyToId) ?? posts.find(leadsToParent)
  if (entry === undefined || posts.some(({ id }) => id === reply.id)) return false
  const add = (page: Page<Post>) => ({
    ...page,
    items: page.items.flatMap((one) => one === entry ? [one, reply] : one)
  })
  queries.setQueryData<Timeline>(["posts", name], (timeline) => ({ ...timeline!, pages: timeline!.pages.map(add) }))
  return true
}

const added = new Set<string>()
const addedMax = 1_000

/** Ids of the replies that were last written here, or that came live. */
export const addedReplies: ReadonlySet<string> = added

/** Adds a reply to all loaded threads that show the post which it answers. */
export const addReply = (queries: QueryClient, reply: Post): void => {
  if (!reply.inReplyToId) return
  RecentKeys.isRepeat(added, reply.id, addedMax)
  for (const [key, thread] of queries.getQueriesData<Thread>({ queryKey: ["posts", "thread"] })) {
    if (thread === undefined) continue
    const id = key[2]
    const later = { queryKey: ["posts", "later-replies", id] }
    const pages = queries.getQueriesData<Timeline>(later).flatMap(([, data]) => data?.pages ?? [])
    const shown = new Set([id, ...[thread.descendants, ...pages.map(({ items }) => items)].flat().map((one) => one.id)])
    if (shown.has(reply.id) || !shown.has(reply.inReplyToId)) continue
    queries.setQueryData<Thread>(key, { ...thread, descendants: [...thread.descendants, reply] })
    // In a long thread, the first page will not have it when it loads again.
    queries.setQueriesData<Timeline>(later, (data) =>
      data && {
        ...data,
        pages: data.pages.map((page, i) => i > 0 || !page.next ? page : { ...page, items: [...page.items, reply] })
      })
  }
}

/** Finds a post in any loaded list. */
export const findPost = (queries: QueryClient, id: string): Post | undefined => {
  let found: Post | undefined
  const note = (post: Post): Post => found = post
  // The change leaves every post as it is.
  for (const [, holder] of queries.getQueriesData<Holder | null>({ queryKey: ["posts"] })) {
    if (holder) changedHolder(holder, (post) => post.id === id, note)
    if (found !== undefined) return found
  }
  return undefined
}

/** Replaces the posts in a response, at any depth, by their loaded copies. */
export const withLoadedPosts = (queries: QueryClient, data: unknown): unknown => {
  if (Array.isArray(data)) return data.map((item) => withLoadedPosts(queries, item))
  if (typeof data !== "object" || data === null) return data
  const known = (data as Partial<Post>).favouritesCount !== undefined && findPost(queries, (data as Post).id)
  return known
    ? { ...data, ...known }
    : Object.fromEntries(Object.entries(data).map(([name, value]) => [name, withLoadedPosts(queries, value)]))
}

/** Replaces the posts of a timeline. Older ones load from the last of them on, so nothing is missing. */
export const startWith = (queries: QueryClient, name: TimelineName, posts: Array<Post>, isPartial?: true): void => {
  const queryKey = ["posts", name]
  const last = posts.at(-1)
  // A page that is loading would bring the earlier posts back.
  void queries.cancelQueries({ queryKey, exact: true })
  queries.setQueryData<Timeline>(queryKey, {
    pages: [{ items: posts, next: last && { max_id: last.id }, ...isPartial && { isPartial } }],
    pageParams: [undefined]
  })
}
