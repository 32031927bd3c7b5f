/** Repeats the reads that a busy server has refused, and knows whether the screen is out of date because of that. */
import type { Query, QueryClient } from "@tanstack/react-query"
import * as Backoff from "../api/Backoff.ts"
import { busySeconds } from "../api/Errors.ts"

const isRefused = ({ state }: Query): boolean => busySeconds(state.error) !== undefined

/** Whether a read on the screen was refused, and has nothing to show for it or for its next page. */
export const isWaiting = (queries: QueryClient): boolean =>
  queries.getQueryCache().findAll({ type: "active" }).some((query) =>
    isRefused(query) && (query.state.data === undefined || query.state.fetchMeta?.fetchMore !== undefined)
  )

const behindKey = ["behind"]

/** Notes whether home has missed posts that a busy server does not give yet. */
export const setBehind = (queries: QueryClient, isBehind: boolean): void =>
  void queries.setQueryData(behindKey, isBehind)

/** Whether something on the screen is older than it should be. */
export const showsOld = (queries: QueryClient): boolean =>
  queries.getQueryData(behindKey) === true ||
  queries.getQueryCache().findAll({ type: "active" }).some((query) =>
    isRefused(query) && query.state.data !== undefined
  )

/** Repeats each refused read while it is on the screen, until the returned function is called. */
export const repeatRefused = (queries: QueryClient): () => void => {
  const refused = new Map<Query, { readonly count: number; readonly timer: ReturnType<typeof setTimeout> }>()
  const forget = (query: Query): void => {
    clearTimeout(refused.get(query)?.timer)
    refused.delete(query)
  }
  const repeatLater = (query: Query): void => {
    const count = refused.get(query)?.count ?? 0
    forget(query)
    const repeat = (): void => {
      if (!query.isActive() || !isRefused(query)) forget(query)
      else if (document.hidden) repeatLater(query)
      // With the same `meta`, it asks for the same page. The query shows its own failure.
      else query.fetch(undefined, { ...query.state.fetchMeta && { meta: query.state.fetchMeta } }).catch(() => {})
    }
    const timer = setTimeout(repeat, Backoff.millisAfter(count, busySeconds(query.state.error)))
    refused.set(query, { count: count + 1, timer })
  }
  const stop = queries.getQueryCache().subscribe((event) => {
    if (event.type === "removed") forget(event.query)
    if (event.type !== "updated") return
    if (event.action.type === "error" && isRefused(event.query)) repeatLater(event.query)
    else if (event.action.type === "error" || (event.action.type === "success" && !event.action.manual)) {
      forget(event.query)
    }
  })
  return () => {
    stop()
    for (const query of refused.keys()) forget(query)
  }
}
