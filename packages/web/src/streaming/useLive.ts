/**
 * Receives new posts, edits, deletions, reactions, messages and notifications while the page is visible. All of them use one
 * connection.
 */
import { type QueryClient, skipToken, useQuery, useQueryClient } from "@tanstack/react-query"
import { useEffect } from "react"
import { makeApiWithoutCopies } from "../api/ApiContext.ts"
import { addReply, changePost, removeIfHidden, removeIfNarrowed, removePost, withLoadedPosts } from "../api/Cache.ts"
import { type LiveEvent, report } from "../api/Causes.ts"
import { busySeconds } from "../api/Errors.ts"
import { showNotified } from "../api/Freshness.ts"
import { home } from "../api/Queries.ts"
import { setBehind } from "../offline/Busy.ts"
import { onNewWorker } from "../offline/Copies.ts"
import { isOnline, onNetworkChange } from "../offline/Network.ts"
import { reactionsOf, withCounts } from "../reactions/Likes.ts"
import { showRules } from "../replies/Changes.ts"
import { breakMillis } from "../timelines/Away.ts"
import { catchUp, catchUpWithStream, whenOpened } from "../timelines/CatchUp.ts"
import { reopenHome } from "../timelines/Opening.ts"
import { addWaiting } from "../timelines/Waiting.ts"
import { gap } from "./Gaps.ts"
import { catchUpLater, listen } from "./Stream.ts"

const receive = (queries: QueryClient, event: LiveEvent): void => {
  report(event)
  if (event.event === "update") {
    addWaiting(queries, home, [event.payload])
    addReply(queries, event.payload)
  } else if (event.event === "status.update") {
    const post = event.payload
    showRules(queries, post)
    changePost(queries, post.id, (before) => ({
      ...before,
      ...post,
      reactions: reactionsOf(withCounts(before, reactionsOf(post))),
      favourited: before.favourited,
      reblogged: before.reblogged,
      bookmarked: before.bookmarked
    }))
    removeIfHidden(queries, post)
    removeIfNarrowed(queries, post)
  } else if (event.event === "status.reactions") {
    const { favouritesCount, reactions, statusId } = event.payload
    changePost(queries, statusId, (post) => withCounts({ ...post, favouritesCount }, reactions))
  } else if (event.event === "delete") {
    removePost(queries, event.payload)
  } else if (event.event === "notification") {
    const { payload } = event
    showNotified(queries, payload)
    if (payload.type === "mention" && payload.status) addReply(queries, payload.status)
  }
}

/** What was read before the stream began may lack an event. A read that is under way would not start again. */
const reloadInbox = (queries: QueryClient): void => {
  for (const queryKey of [["notifications"], ["posts", "messages"]]) {
    void queries.cancelQueries({ queryKey }).then(() => queries.invalidateQueries({ queryKey }))
  }
}

const begunKey = ["live"]

/** After so long without a connection, the app reads without it. */
const beginMillisMax = 2_000

/** A first connection that takes longer leaves a gap after the first reads. */
const connectMillisMax = 10_000

/** A server may pass its health check, and still not give home. After so long, the app says that home is old. */
const catchUpMillisMax = 2_000

/**
 * Whether the stream has begun, or is late. What it keeps current loads again when it begins, so a reader that can wait
 * for this saves a request.
 */
export const useHasBegun = (): boolean => useQuery({ queryKey: begunKey, queryFn: skipToken }).data === true

/** Works until the returned function is called. */
export const startLive = (queries: QueryClient, token: string): () => void => {
  // A network that returns can still lose a request. An old copy would then pass for the news.
  const api = makeApiWithoutCopies(token)
  let stop: (() => void) | undefined
  let hiddenAt = Infinity
  const begin = (): void => void queries.setQueryData(begunKey, true)
  const timer = setTimeout(begin, isOnline() && !document.hidden ? beginMillisMax : 0)
  let isStart = isOnline()
  const startedAt = Date.now()
  /** Whether home has not caught up since the server was out of reach. */
  let hadOutage = false
  /** Whether home has not caught up since a stored copy, a partial response or a failed attempt. */
  let isLate = false
  // Home may be opening with a stored copy.
  const endGap = (): void => void whenOpened(queries).then(() => report("gap ended"))
  const loadMissed = (isRepeated: boolean): Promise<boolean> => {
    isStart &&= !gap.isOpen && Date.now() - startedAt < connectMillisMax
    if (!isRepeated && isStart) reloadInbox(queries)
    else if (!isRepeated) report("reconnected")
    if (isRepeated ? gap.isOpen && !gap.isDegraded : !isStart) endGap()
    isLate ||= isRepeated || gap.isOpen
    gap.isOpen = false
    const loading = catchUpWithStream(api, queries, isLate ? "late" : isStart ? "opening" : "reconnection")
    isStart = false
    begin()
    const late = setTimeout(() => hadOutage && setBehind(queries, true), catchUpMillisMax)
    loading.finally(() => clearTimeout(late)).then((isPartial) => {
      if (gap.isDegraded) endGap()
      hadOutage = gap.isDegraded = false
      isLate = isPartial
      setBehind(queries, false)
    }, (error) => {
      isLate = true
      setBehind(queries, hadOutage || busySeconds(error) !== undefined)
    })
    return loading
  }
  const checkLogin = (): void => report("refused")
  const update = (): void => {
    hadOutage ||= !isOnline()
    isStart &&= !hadOutage && !document.hidden
    stop?.()
    stop = document.hidden || !isOnline()
      ? undefined
      : listen(token, loadMissed, (event) => receive(queries, event), isStart ? undefined : beginMillisMax, checkLogin)
    // The socket may never open.
    if (isLate || gap.isOpen) catchUpLater(0)
    // The reader may have used another device during a break.
    if (stop !== undefined && Date.now() - hiddenAt >= breakMillis) reopenHome(queries)
    hiddenAt = document.hidden ? Math.min(hiddenAt, Date.now()) : Infinity
  }
  gap.onCopy = (seconds) => {
    hadOutage = true
    setBehind(queries, true)
    catchUpLater(seconds)
  }
  gap.withLoadedPosts = (data) => withLoadedPosts(queries, data)
  update()
  const ending = new AbortController()
  const { signal } = ending
  window.addEventListener("visibilitychange", update, { signal })
  signal.addEventListener("abort", onNetworkChange(update))
  // A new service worker has no copy of what loaded before it.
  onNewWorker(() => {
    report("new worker")
    void catchUp(api, queries, home)
  }, signal)
  return () => {
    stop?.()
    clearTimeout(timer)
    gap.onCopy = gap.withLoadedPosts = undefined
    ending.abort()
  }
}

export const useLive = (token: string): void => {
  const queries = useQueryClient()
  useEffect(() => startLive(queries, token), [queries, token])
}
