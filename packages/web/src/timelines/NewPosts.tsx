/**
 * Offers the posts that wait above a timeline. The button lies in the page's header, so it moves no post. A short
 * timeline has no place to lose, and takes new posts at once. So does any, at its top, if all are the reader's own.
 */
import { skipToken, useQuery, useQueryClient } from "@tanstack/react-query"
import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from "react"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { addBelowParent } from "../api/Cache.ts"
import { isNewer } from "../api/Ids.ts"
import type { TimelineName } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { isOnline } from "../offline/Network.ts"
import { useWords } from "../words/Words.ts"
import { awayKey } from "./Away.ts"
import { catchUp, polledKinds } from "./CatchUp.ts"
import { useParentsOfWaiting } from "./Parents.ts"
import { isForHome } from "./Rows.ts"
import { addWaiting, showWaiting, useWaiting } from "./Waiting.ts"

/** Returns a function that puts the waiting posts into the timeline. */
const usePutIn = (name: TimelineName): () => void => {
  const api = useApi()
  const queries = useQueryClient()
  return () => {
    showWaiting(queries, name)
    // Makes these posts readable offline.
    void catchUp(api, queries, name)
  }
}

/** Returns a function that shows the waiting posts, and goes to the top. */
export const useShowWaiting = (name: TimelineName): () => void => {
  const putIn = usePutIn(name)
  return () => {
    window.scrollTo({ top: 0 })
    putIn()
    // The button disappears, and would take the focus with it.
    document.querySelector<HTMLElement>("main")?.focus({ preventScroll: true })
  }
}

const pollMillis = 60_000
const shortPollMillis = 15_000

const usePolling = (name: TimelineName, millis: number | undefined): void => {
  const api = useApi()
  const queries = useQueryClient()
  const poll = useEffectEvent(() => {
    if (!document.hidden && isOnline()) void catchUp(api, queries, name)
  })
  useEffect(() => {
    if (millis === undefined || !polledKinds.has(name.kind)) return
    const timer = setInterval(() => poll(), millis)
    return () => clearInterval(timer)
  }, [millis, name.kind])
}

interface NewPostsProps {
  readonly name: TimelineName
  /** `unknown` while there are few posts, and older ones are loading. */
  readonly length: "long" | "short" | "unknown"
  /** Whether the page has room for the button. */
  readonly hasButton: boolean
  /**
   * Posts up to this one wait too, if the timeline opened below them. They do not count as new, and neither do the
   * reader's own.
   */
  readonly newestRead: string | undefined
}

export const NewPosts = ({ hasButton, length, name, newestRead = "0" }: NewPostsProps): ReactNode => {
  const words = useWords()
  const me = useMe()
  const queries = useQueryClient()
  const putIn = usePutIn(name)
  const show = useShowWaiting(name)
  const { hasGap, items } = useWaiting(name)
  usePolling(name, length === "short" ? shortPollMillis : hasButton ? pollMillis : undefined)
  useParentsOfWaiting(name.kind === "home" ? items : undefined)
  // The reader's own reposts are no news, but their profile must list them.
  const isOffer = (post: Post): boolean =>
    isForHome(post) && (!post.reblog || post.account.id !== me?.id || name.kind === "account")
  const offered = items.filter(isOffer)
  // The summary of a break is about the waiting posts, and would go with them.
  const hasSummary = Boolean(useQuery({ queryKey: awayKey, queryFn: skipToken }).data) && name.kind === "home"
  const areOwn = !hasGap && offered.length > 0 && offered.every(({ account }) => account.id === me?.id)
  const mayFill = (length === "short" || areOwn) && !hasSummary
  const start = useRef<HTMLDivElement>(null)
  const [isReading, setReading] = useState(false)
  const fill = useEffectEvent((waiting: ReadonlyArray<Post>) => {
    const hasNew = waiting.some(isOffer)
    // A few posts with pictures are longer than the screen.
    const isBelowStart = hasNew && start.current!.getBoundingClientRect().top < 0
    setReading(isBelowStart)
    if (hasNew && !isBelowStart) putIn()
  })
  /** The reader's own answers go under their parents at once. Returns whether any has stopped waiting. */
  const placeOwnAnswers = useEffectEvent((waiting: ReadonlyArray<Post>): boolean => {
    const own = waiting.filter((post) => isForHome(post) && post.inReplyToId && post.account.id === me?.id)
    const placed = own.toReversed().filter((post) => addBelowParent(queries, name, post))
    if (placed.length > 0) addWaiting(queries, name, [])
    return placed.length > 0
  })
  useEffect(() => {
    if (!placeOwnAnswers(items) && mayFill) fill(items)
  }, [items, mayFill])
  const count = offered.filter(({ account, id }) => account.id !== me?.id && isNewer(id, newestRead)).length
  const label = count === 0 ? words.newerPosts : hasGap ? words.showNew : words.newPosts(count)
  const isOffered = hasButton && offered.length > 0 && length !== "unknown" && (!mayFill || isReading)
  return (
    <div ref={start} className={isOffered ? "new-posts" : undefined}>
      {isOffered && <button type="button" onClick={show}>{label}</button>}
    </div>
  )
}
