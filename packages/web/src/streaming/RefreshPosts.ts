/** Reads loaded posts again, and changes or removes them in every list. */
import type { QueryClient } from "@tanstack/react-query"
import type { Api, Post } from "../api/Api.ts"
import { changePost, findPost, postsOf, rankings, removeIfHidden, removeIfNarrowed, removePost } from "../api/Cache.ts"
import { lacksViewerState, partialHeader } from "../api/Pages.ts"
import { writeCount } from "../api/Requests.ts"
import { staleOf } from "../api/Staleness.ts"
import { withFresh } from "../reactions/Likes.ts"
import { showRules } from "../replies/Changes.ts"
import { mayShow, parentsKey } from "../timelines/Parents.ts"

const viewerState: ReadonlySet<string> = new Set(["favourited", "reblogged", "bookmarked"])

/** The fields that a tap or a live event has set during the request. They are newer than the response. */
const changesSince = (before: Post | undefined, now: Post | undefined): Partial<Post> =>
  before === undefined || now === undefined || before === now ? {} : Object.fromEntries(
    Object.entries(now).filter(([name, value]) => viewerState.has(name) || value !== before[name as keyof Post])
  )

const show = (queries: QueryClient, post: Post): void => {
  // Only profiles know of pins.
  const { pinned: _pinned, ...fresh } = post
  showRules(queries, post)
  changePost(queries, post.id, (copy) => withFresh(copy, fresh))
  removeIfNarrowed(queries, post)
  removeIfHidden(queries, post, rankings)
  // Quotes of a hidden post stay, and say why it is hidden.
  if (!mayShow(post)) queries.setQueryData<Array<Post>>(parentsKey, (all) => all?.filter(({ id }) => id !== post.id))
}

/** A change makes a list count as fresh and clears its error, although the list may still lack new posts. */
const keepingStatus = (queries: QueryClient, change: () => void): void => {
  const lists = queries.getQueryCache().findAll({ queryKey: ["posts"] })
    .filter(({ state }) => state.isInvalidated || state.error !== null).map((list) => [list, list.state] as const)
  change()
  for (const [list, { dataUpdateCount, error, isInvalidated, status }] of lists) {
    if (list.state.dataUpdateCount > dataUpdateCount) list.setState({ error, isInvalidated, status })
  }
}

/** The loaded threads with one of these posts lack replies. */
const markThreadsStale = (queries: QueryClient, ids: ReadonlyArray<unknown>): void => {
  for (const thread of queries.getQueryCache().findAll({ queryKey: ["posts", "thread"] })) {
    const isAnswered = ids.includes(thread.queryKey[2]) || postsOf(thread).some(({ id }) => ids.includes(id))
    if (isAnswered) staleOf(queries).lists.add(thread)
  }
}

/** Takes one request. Returns the ids that stay unknown, as when their datacenter or Postgres did not answer. */
export const refreshPosts = async (
  api: Api,
  queries: QueryClient,
  entries: ReadonlyArray<Post>
): Promise<ReadonlyArray<string>> => {
  const ids = entries.map(({ id }) => id)
  const before = new Map(entries.map((entry) => (entry.reblog ?? entry).id).map((id) => [id, findPost(queries, id)]))
  const params = { id: ids, countViews: false }
  const writesBefore = writeCount()
  const { data, headers } = await api.v1.statuses.fetch.$raw(params)
  // A like that was taken back and given again leaves no trace in the copy, but the response may have the count between.
  if (lacksViewerState(headers) || writeCount() > writesBefore) return ids
  const posts = data.map((entry) => entry.reblog ?? entry)
    .map((post): Post => ({ ...post, ...changesSince(before.get(post.id), findPost(queries, post.id)) }))
  // An author's list of quotes has posts that the author may not read.
  const quotes = queries.getQueryCache().findAll({ queryKey: ["posts", "quotes"] }).flatMap(postsOf)
  const missing = ids.filter((id) => ![...data, ...quotes].some((entry) => entry.id === id))
  const answered = posts.filter(({ id, repliesCount }) => repliesCount > (before.get(id)?.repliesCount ?? Infinity))
  markThreadsStale(queries, answered.map(({ id }) => id))
  keepingStatus(queries, () => posts.forEach((post) => show(queries, post)))
  if (headers.has(partialHeader)) return missing
  keepingStatus(queries, () => missing.forEach((id) => removePost(queries, id, "unavailable")))
  return []
}
