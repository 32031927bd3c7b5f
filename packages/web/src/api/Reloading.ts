/** Reads the stale queries that are on the screen again, after writes of this tab and of the account's other tabs. */
import type { Query, QueryClient } from "@tanstack/react-query"
import { isOnline, onNetworkChange } from "../offline/Network.ts"
import { causes, type Live, type Write } from "./Causes.ts"
import { type Change, postContents } from "./Changes.ts"
import { isComplete } from "./Pages.ts"
import { isRateLimitNear, isWriting } from "./Requests.ts"
import { collectedPages, markStale, staleOf } from "./Staleness.ts"
import { changeOf } from "./WriteChanges.ts"

/** Changes within this time share their reads. The writer can also leave the page of what it has deleted. */
const gatherMillis = 100

/** Near the rate limit, a query whose last reload found nothing new waits so long. The person's own requests go first. */
const restMillis = 15_000

const unchangedAt = new WeakMap<Query, number>()

const isResting = (query: Query): boolean =>
  isRateLimitNear() && Date.now() - (unchangedAt.get(query) ?? 0) < restMillis

const staleOnScreen = (queries: QueryClient): ReadonlyArray<Query> =>
  queries.getQueryCache().findAll({ type: "active", predicate: (query) => staleOf(queries).queries.has(query) })

/** Never fails: the query shows its own failure. */
const reload = async (queries: QueryClient, query: Query): Promise<void> => {
  // A first read may lack the change, but something may wait for it. Any later read is replaced.
  if (query.state.data === undefined) await query.promise?.catch(() => {})
  const before = query.state.data
  const wasComplete = before !== undefined && isComplete(collectedPages(query))
  if (query.isActive() && staleOf(queries).queries.delete(query)) {
    await queries.refetchQueries({ type: "active", predicate: (one) => one === query })
    // An outage must not take rows off the screen.
    if (wasComplete && !isComplete(collectedPages(query))) query.setState({ data: before })
  } else await query.promise?.catch(() => {})
  unchangedAt.set(query, query.state.data === before ? Date.now() : 0)
}

const canRead = (): boolean => !document.hidden && isOnline()

/**
 * Resolves when the queries on the screen show the writes so far. No write needs this call, but a form can use it to
 * stay busy until then.
 */
export const whenFresh = async (queries: QueryClient): Promise<void> => {
  if (!canRead()) return
  const due = (): ReadonlyArray<Query> => staleOnScreen(queries).filter((query) => !isResting(query))
  // A group says whether the viewer may still read the rest of its page. The page needs a moment to follow.
  const groups = queries.getQueryCache().findAll({ queryKey: ["groups", "one"], type: "active" })
    .filter((query) => query.state.fetchStatus === "fetching" || due().includes(query))
  if (groups.length > 0) {
    await Promise.all(groups.map((query) => reload(queries, query)))
    await new Promise((resolve) => setTimeout(resolve, gatherMillis))
  }
  await Promise.all(due().map((query) => reload(queries, query)))
}

let runningRounds = 0

/** Whether posts may be read again now. Queries go first, since their results can take a list off the screen. */
export const mayRevalidate = (): boolean => canRead() && !isWriting() && runningRounds === 0

/** Each is called when `mayRevalidate` may have become true. */
export const roundListeners = new Set<() => void>()

/** Works until the returned function is called. `onEvent` marks what a live event makes stale. */
export const keepFresh = (
  queries: QueryClient,
  account: string,
  onEvent: (event: Live) => void
): () => void => {
  const stale = staleOf(queries)
  let timer: ReturnType<typeof setTimeout> | undefined
  let retryTimer: typeof timer
  const run = async (): Promise<void> => {
    timer = undefined
    clearTimeout(retryTimer)
    if (!canRead()) return
    if (isWriting() || staleOnScreen(queries).some(isResting)) retryTimer = setTimeout(schedule, restMillis)
    if (isWriting()) return
    runningRounds++
    await whenFresh(queries)
    runningRounds--
    for (const listener of roundListeners) listener()
  }
  const schedule = (): void => void (timer ??= setTimeout(() => void run(), gatherMillis))

  const channel = new BroadcastChannel(`writes-${account}`)
  const onWrite = (write: Write): void => {
    // Reads may have waited for this write.
    schedule()
    const change = changeOf(write)
    if (change === null) return
    markStale(queries, change)
    // The other tabs lack what the writer has changed in its own copies of posts.
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- A channel has no target.
    channel.postMessage("only" in change ? { only: [...change.only, postContents] } : change)
  }
  channel.addEventListener("message", ({ data }) => markStale(queries, data as Change, true))
  stale.listeners.add(schedule)
  causes.onCause = (cause) => typeof cause === "object" && "path" in cause ? onWrite(cause) : onEvent(cause)
  causes.waiting.splice(0).forEach(causes.onCause)
  schedule()
  window.addEventListener("visibilitychange", schedule)
  const stopNetwork = onNetworkChange(schedule)
  const stopCache = queries.getQueryCache().subscribe((event) => {
    const query = event.query as Query
    if (event.type === "observerAdded" && (stale.queries.has(query) || stale.lists.has(query))) schedule()
    if (event.type === "updated" && event.action.type === "fetch" && event.action.meta?.fetchMore === undefined) {
      stale.queries.delete(query)
    }
  })
  return () => {
    stopCache()
    stopNetwork()
    window.removeEventListener("visibilitychange", schedule)
    stale.listeners.delete(schedule)
    causes.onCause = undefined
    channel.close()
    clearTimeout(timer)
    clearTimeout(retryTimer)
  }
}
