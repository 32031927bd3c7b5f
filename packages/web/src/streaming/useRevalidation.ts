/** Runs the revalidation whenever something has become stale, and as posts come near the screen. */
import { type QueryClient, useQueryClient } from "@tanstack/react-query"
import { useEffect } from "react"
import { makeApiWithoutCopies } from "../api/ApiContext.ts"
import { only } from "../api/Changes.ts"
import { keepFresh, mayRevalidate, roundListeners, whenFresh } from "../api/Reloading.ts"
import { markPostsStale, markStale } from "../api/Staleness.ts"
import { useMe } from "../auth/Accounts.ts"
import { screenListeners, shownIds } from "../reactions/OnScreen.ts"
import { markStaleAfter } from "./EventChanges.ts"
import { expirePosts, makeRevalidation } from "./Revalidation.ts"

/** No event tells of other people's votes and replies, of a block, or of an expiring link to a picture. */
const postAgeMillisMax = 60_000

/** No event tells of other moderators' work either. The log is read again only while it is on the screen. */
const moderationLog = only(["admin", "log"])

/** Works until the returned function is called. A visitor has no `token`, and their posts do not expire. */
export const revalidateScreen = (queries: QueryClient, token?: string): () => void => {
  let isStopped = false
  const shown = () => isStopped || !mayRevalidate() ? undefined : shownIds()
  const revalidate = makeRevalidation(makeApiWithoutCopies(token), queries, shown)
  const run = (): void => void revalidate()
  const expire = (): void => {
    if (document.hidden) return
    expirePosts(queries, shownIds())
    markStale(queries, moderationLog)
    run()
  }
  const timer = token === undefined ? undefined : setInterval(expire, postAgeMillisMax)
  for (const listeners of [screenListeners, roundListeners]) listeners.add(run)
  run()
  return () => {
    isStopped = true
    clearInterval(timer)
    for (const listeners of [screenListeners, roundListeners]) listeners.delete(run)
  }
}

export const useRevalidation = (): void => {
  const queries = useQueryClient()
  const { id, token } = useMe()!
  useEffect(() => keepFresh(queries, id, (event) => markStaleAfter(queries, event)), [id, queries])
  useEffect(() => revalidateScreen(queries, token), [queries, token])
}

/** Call it when a visitor returns to the tab. It works until the returned function is called. */
export const revalidateForVisitor = (queries: QueryClient): () => void => {
  markPostsStale(queries)
  markStale(queries, only(["posts", "quotes"]))
  void whenFresh(queries)
  return revalidateScreen(queries)
}
