/**
 * Offers the posts that wait above a timeline. The button lies over the page's title, so it moves and covers no post.
 */
import { useQueryClient } from "@tanstack/react-query"
import { type ReactNode, useEffect, useEffectEvent } from "react"
import { useApi } from "../api/ApiContext.ts"
import { isNewer } from "../api/Ids.ts"
import type { TimelineName } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { useWords } from "../words/Words.ts"
import { catchUp } from "./CatchUp.ts"
import { useParentsOfWaiting } from "./Parents.ts"
import { isForHome } from "./Rows.ts"
import { showWaiting, useWaiting } from "./Waiting.ts"

/** Returns a function that shows the waiting posts, and goes to the top. */
export const useShowWaiting = (name: TimelineName): () => void => {
  const api = useApi()
  const queries = useQueryClient()
  return () => {
    window.scrollTo({ top: 0 })
    showWaiting(queries, name)
    // The button disappears, and would take the focus with it.
    document.querySelector<HTMLElement>("main")?.focus({ preventScroll: true })
    // Makes these posts readable offline.
    void catchUp(api, queries, name)
  }
}

/** Home gets live events. These timelines ask for new posts while they are on the screen. */
const polledKinds: ReadonlySet<TimelineName["kind"]> = new Set(["list", "public", "tag"])
const pollMillis = 60_000

const usePolling = (name: TimelineName): void => {
  const api = useApi()
  const queries = useQueryClient()
  const poll = useEffectEvent(() => {
    if (!document.hidden && navigator.onLine) void catchUp(api, queries, name)
  })
  useEffect(() => {
    if (!polledKinds.has(name.kind)) return
    const timer = setInterval(() => poll(), pollMillis)
    return () => clearInterval(timer)
  }, [name.kind])
}

/**
 * Posts up to `newestRead` wait too, if the timeline opened below them. They do not count as new, and neither do the
 * reader's own.
 */
export const NewPosts = (
  { name, newestRead = "0" }: { readonly name: TimelineName; readonly newestRead: string | undefined }
): ReactNode => {
  const words = useWords()
  const me = useMe()
  const show = useShowWaiting(name)
  const { hasGap, items } = useWaiting(name)
  usePolling(name)
  useParentsOfWaiting(name.kind === "home" ? items : undefined)
  const offered = items.filter((post) => isForHome(post) && (!post.reblog || post.account.id !== me?.id))
  if (offered.length === 0) return null
  const count = offered.filter(({ account, id }) => account.id !== me?.id && isNewer(id, newestRead)).length
  const label = count === 0 ? words.newerPosts : hasGap ? words.showNew : words.newPosts(count)
  return (
    <div className="new-posts">
      <button type="button" onClick={show}>{label}</button>
    </div>
  )
}
