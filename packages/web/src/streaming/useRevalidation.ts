/** Starts a revalidation after each gap, and continues it as posts come near the screen. */
import { type QueryClient, skipToken, useQuery, useQueryClient } from "@tanstack/react-query"
import { useEffect } from "react"
import { makeApiWithoutCopies } from "../api/ApiContext.ts"
import { useMe } from "../auth/Accounts.ts"
import { isOnline } from "../offline/Network.ts"
import { screenListeners, shownIds } from "../reactions/OnScreen.ts"
import { whenOpened } from "../timelines/CatchUp.ts"
import { gapsKey } from "./Gaps.ts"
import { startRevalidation } from "./Revalidation.ts"

/** Call it when a gap has ended. It works until the returned function is called. */
export const revalidateScreen = (queries: QueryClient, token?: string): () => void => {
  let isStopped = false
  const shown = () => isStopped || document.hidden || !isOnline() ? undefined : shownIds()
  // Home may be opening with a stored copy.
  const started = whenOpened(queries).then(() => startRevalidation(makeApiWithoutCopies(token), queries, shown))
  const onScreenChange = (): void => void started.then((revalidate) => revalidate())
  screenListeners.add(onScreenChange)
  onScreenChange()
  return () => {
    isStopped = true
    screenListeners.delete(onScreenChange)
  }
}

/** Links to media that are not public are valid for at least six hours. */
const linksMillis = 3 * 3_600_000

export const useRevalidation = (): void => {
  const queries = useQueryClient()
  const { token } = useMe()!
  const { data: gaps } = useQuery<number>({ queryKey: gapsKey, queryFn: skipToken })
  // No event renews an expiring link. So posts also become stale in a tab that never has a gap.
  useEffect(() => {
    const timer = setTimeout(() => queries.setQueryData(gapsKey, (gaps ?? 0) + 1), linksMillis)
    return () => clearTimeout(timer)
  }, [gaps, queries])
  useEffect(() => gaps === undefined ? undefined : revalidateScreen(queries, token), [gaps, queries, token])
}
