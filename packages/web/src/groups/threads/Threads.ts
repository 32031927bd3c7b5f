/**
 * The replies under the first posts of a group's page. They are kept beside the timeline, which so has only first
 * posts, and pages and waits like any other.
 */
import type { QueryClient } from "@tanstack/react-query"
import type { Api, Entity, Post } from "../../api/Api.ts"
import { findPost, loadedPosts, wasDeleted } from "../../api/Cache.ts"
import { type Cursor, type Page, readPage } from "../../api/Pages.ts"
import type { TimelineName } from "../../api/TimelineName.ts"
import { shortMax } from "../../timelines/Rows.ts"
import { groupOf } from "../Group.ts"

type GroupTimeline = Extract<TimelineName, { readonly kind: "group" | "list" }>

interface Summary {
  /** All replies that the reader may see. */
  readonly ids: ReadonlyArray<string>
  /** There may be more. */
  readonly isCut: boolean
}

export interface Threads {
  /** The replies that the page shows. Those of one thread have the oldest first. */
  readonly items: Array<Post>
  /** By the id of the first post. */
  readonly summaries: Readonly<Record<string, Summary>>
}

export const noThreads: Threads = { items: [], summaries: {} }
export const noReplies: Summary = { ids: [], isCut: false }

/** As many as the server sends. */
const latestMax = 2

export const threadsKey = (name: TimelineName) => ["posts", name, "threads"]

const threadsOf = (queries: QueryClient, name: TimelineName): Threads =>
  queries.getQueryData(threadsKey(name)) ?? noThreads

/** The loaded pages of one group, or of all. */
const pagesWithThreads = (queries: QueryClient, id?: string): ReadonlyArray<GroupTimeline> =>
  queries.getQueryCache().findAll({ queryKey: ["posts", { kind: "group", ...id && { id } }] })
    .flatMap(({ queryKey }) => queryKey[2] === "threads" ? [queryKey[1] as GroupTimeline] : [])

/** At the top of a short page, the reader has no place to lose. Elsewhere a new reply changes only its thread's number. */
const mayMove = (queries: QueryClient, name: TimelineName): boolean =>
  window.scrollY === 0 && (loadedPosts(queries, name)?.length ?? 0) <= shortMax

/**
 * Takes the threads of a response. `before` is what was known when its request began, so that replies which came
 * meanwhile stay. With `isOnScreen`, the replies that are shown give way only if one of them is gone.
 */
const keepThreads = (
  queries: QueryClient,
  name: TimelineName,
  read: ReadonlyArray<Entity<"GroupThread">>,
  before: Threads,
  isOnScreen: boolean
): void => {
  const known = threadsOf(queries, name)
  const summaries = { ...known.summaries }
  const holdsStill = isOnScreen && !mayMove(queries, name)
  let { items } = known
  for (const { id, latestReplies, replyIds, truncated } of read) {
    const [had, asked] = [new Set(summaries[id]?.ids), new Set(before.summaries[id]?.ids)]
    const late = [...had].filter((one) => !asked.has(one) && !replyIds.includes(one))
    const ids = [...replyIds, ...late].filter((one) => !wasDeleted({ id: one }))
    const shown = items.filter((post) => had.has(post.id))
    if (!holdsStill || !(id in summaries) || shown.some((post) => !ids.includes(post.id))) {
      const others = items.filter((post) => !had.has(post.id))
      items = [...others, ...latestReplies, ...shown.filter((post) => late.includes(post.id))]
    }
    summaries[id] = { ids, isCut: truncated }
  }
  queries.setQueryData<Threads>(threadsKey(name), { items, summaries })
}

/** Returns a page of first posts, and keeps their replies. */
export const loadThreads = async (
  api: Api,
  queries: QueryClient,
  name: GroupTimeline,
  cursor: Cursor | undefined,
  isOnScreen: boolean
): Promise<Page<Post>> => {
  const before = threadsOf(queries, name)
  const page = await readPage(api.x.groups.$select(name.id).threads.list.$raw, cursor)
  keepThreads(queries, name, page.items, before, isOnScreen)
  return { ...page, items: page.items.map(({ status }) => status) }
}

/** The same for the thread that begins with this post. */
export const loadThread = (api: Api, queries: QueryClient, name: GroupTimeline, id: string): Promise<Page<Post>> =>
  loadThreads(api, queries, name, { max_id: String(BigInt(id) + 1n), limit: "1" }, true)

/** Reads a thread again after a change of its first post. Its author may have hidden a reply. */
export const reloadThread = (api: Api, queries: QueryClient, { id }: Post): void => {
  for (const name of pagesWithThreads(queries)) {
    // After a failure, the page catches up when its stream begins again.
    if (id in threadsOf(queries, name).summaries) loadThread(api, queries, name, id).catch(() => {})
  }
}

/** Counts a new reply in its thread. One below a hidden reply finds no thread. The reader's own always shows. */
export const addToThreads = (queries: QueryClient, reply: Post, isOwn = false): void => {
  const [group, parent] = [groupOf(reply)?.id, reply.inReplyToId]
  if (group === undefined || !parent || wasDeleted(reply)) return
  for (const name of pagesWithThreads(queries, group)) {
    const { items, summaries } = threadsOf(queries, name)
    const first = parent in summaries || findPost(queries, parent)?.inReplyToId === null
      ? parent
      : Object.keys(summaries).find((id) => summaries[id]!.ids.includes(parent))
    if (first === undefined || items.some(({ id }) => id === reply.id)) continue
    const { ids, isCut } = summaries[first] ?? noReplies
    const older = isOwn ? [] : items.filter(({ id }) => ids.includes(id)).slice(0, 1 - latestMax)
    const shows = isOwn || (!ids.includes(reply.id) && mayMove(queries, name))
    queries.setQueryData<Threads>(threadsKey(name), {
      items: shows ? [...items.filter((post) => !older.includes(post)), reply] : items,
      summaries: { ...summaries, [first]: { ids: [...new Set([...ids, reply.id])], isCut } }
    })
  }
}

/** Stops counting a deleted reply. */
export const removeFromThreads = (queries: QueryClient, reply: string): void => {
  for (const name of pagesWithThreads(queries)) {
    const { items, summaries } = threadsOf(queries, name)
    for (const [first, { ids, isCut }] of Object.entries(summaries)) {
      if (!ids.includes(reply)) continue
      const left = { ids: ids.filter((id) => id !== reply), isCut }
      queries.setQueryData<Threads>(threadsKey(name), { items, summaries: { ...summaries, [first]: left } })
    }
  }
}
