/** What a page shows while it has nothing else: loading, empty, or failed. And what it says while it has only a part. */
import { type QueryClient, useQueryClient } from "@tanstack/react-query"
import { type ReactNode, useEffect, useState } from "react"
import { waitAfter } from "../api/Errors.ts"
import type { MayBePartial } from "../api/Pages.ts"
import { isWaiting } from "../offline/Busy.ts"
import * as Times from "../words/Times.ts"
import { useLocale, useWords } from "../words/Words.ts"

/** Nothing appears for fast answers, since a flash distracts more than a short wait. */
const quietMillis = 200

/** Shows the shape of posts until they are loaded. */
export const Loading = (): ReactNode => {
  const words = useWords()
  const [isVisible, setVisible] = useState(false)
  useEffect(() => {
    const timer = setTimeout(() => setVisible(true), quietMillis)
    return () => clearTimeout(timer)
  }, [])
  if (!isVisible) return <div className="skeleton" aria-busy="true" />
  return (
    <output className="skeleton">
      <span className="hidden">{words.loading}</span>
      {[0, 1, 2, 3].map((n) => (
        <div key={n} className="skeleton-post">
          <span />
          <div>
            <span />
            <span />
            <span />
          </div>
        </div>
      ))}
    </output>
  )
}

/** How long the server asks to wait, if it has refused a read on the screen as one too many. 0 otherwise. */
const waitSeconds = (queries: QueryClient): number =>
  Math.max(
    0,
    ...queries.getQueryCache().findAll({ type: "active" }).map(({ state }) => {
      const seconds = waitAfter(state.error)
      return seconds === undefined ? 0 : Math.ceil((seconds || 60) - (Date.now() - state.errorUpdatedAt) / 1_000)
    })
  )

/** Says that something could not be loaded, and offers another attempt. A busy server gets that without a button. */
export const Failed = (
  { message, onRetry }: { readonly message?: string | undefined; readonly onRetry: () => void }
): ReactNode => {
  const { code, words } = useLocale()
  const queries = useQueryClient()
  const seconds = waitSeconds(queries)
  if (message === undefined && isWaiting(queries)) return <output className="state">{words.busy.waiting}</output>
  return (
    <div className="state" role="alert">
      <p>{message ?? (seconds > 0 ? words.tooManyRequests(Times.after(seconds, code)) : words.notLoaded)}</p>
      <button type="button" className="button" onClick={onRetry}>{words.tryAgain}</button>
    </div>
  )
}

/** Says what would be here, and offers a first step. */
export const Empty = ({ children, title }: { readonly title: string; readonly children?: ReactNode }): ReactNode => (
  <div className="state">
    <p className="state-title">{title}</p>
    {children}
  </div>
)

/** Says that something may be missing, if one of the answers on the page was partial. */
export const PartialNote = ({ of }: { readonly of: ReadonlyArray<MayBePartial | undefined> }): ReactNode => {
  const words = useWords()
  return of.some((answer) => answer?.isPartial) && <output className="partial-note">{words.partial}</output>
}
