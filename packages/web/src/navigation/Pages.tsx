/**
 * Shows the page of the current history entry. The last pages stay in memory, hidden, with the reader's place and
 * focus. So going back is immediate, and ends at the same line.
 */
import { useQueryClient } from "@tanstack/react-query"
import {
  Activity,
  createElement,
  type ReactNode,
  useContext,
  useEffect,
  useLayoutEffect,
  useRef,
  useState
} from "react"
import { renewSubject } from "../api/Freshness.ts"
import type { TimelineName } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { LogInFirst } from "../logIn/LogInFirst.tsx"
import { isForVisitors, useIsShutOut } from "../logIn/MembersOnly.ts"
import { Broken, BrokenDialog, Guard } from "../parts/Late.tsx"
import { Loading } from "../parts/States.tsx"
import { findRoute, loadPage, pageOf } from "../Routes.ts"
import { type Entry, leave, startPage, useDialogPage, useEntry } from "./History.ts"
import { overlays } from "./Keys.ts"
import { type Match, MatchContext } from "./Page.ts"
import { keepPlace } from "./ReadingPlace.ts"
import { VisitContext } from "./Visit.ts"

/** Maximum number of pages in memory, besides the start page. */
const pagesMax = 8

/** A link shows the newest state. Back shows the page as it was, and the first page has just been read. */
const useFreshSubject = ({ params }: Match): void => {
  const queries = useQueryClient()
  const isDone = useRef(useContext(VisitContext) === undefined)
  // Layout effects run before the page's queries decide whether to load.
  useLayoutEffect(() => {
    if (!isDone.current) renewSubject(queries, params)
    isDone.current = true
  }, [params, queries])
}

/** Loads the page's code if necessary, and shows it. */
const LoadedPage = ({ match, search }: { readonly match: Match; readonly search: string }): ReactNode => {
  const [, update] = useState(0)
  const [hasFailed, setFailed] = useState(false)
  const page = pageOf(match.route)
  const me = useMe()
  const isShutOut = useIsShutOut()
  useFreshSubject(match)
  useEffect(() => {
    if (pageOf(match.route) !== undefined || hasFailed) return
    loadPage(match.route).then(() => update((count) => count + 1), () => setFailed(true))
  }, [match.route, hasFailed])
  if ((match.route.isPersonal && me === undefined) || (isShutOut && !isForVisitors(match.route))) {
    return <LogInFirst />
  }
  const props = { params: match.params, query: new URLSearchParams(search) }
  if (page !== undefined) return <MatchContext value={match}>{createElement(page, props)}</MatchContext>
  if (!hasFailed) return <Loading />
  return match.route.isDialog === true ? <BrokenDialog onClose={leave} /> : <Broken />
}

/** `setAddress` changes the query of an entry, and keeps its key. */
const isSame = (one: Entry, other: Entry): boolean => one.key === other.key && one.search === other.search

/** Returns the entries whose pages stay in memory: the current one, and those that were shown last. */
const useRecent = (entry: Entry): ReadonlyArray<Entry> => {
  const [recent, setRecent] = useState([entry])
  const queries = useQueryClient()
  useEffect(() => {
    // Timelines are unloaded with their pages.
    const isGone = (name: Partial<TimelineName>): boolean =>
      name.visit !== undefined && !recent.some(({ key }) => key === name.visit)
    queries.removeQueries({
      queryKey: ["posts"],
      predicate: ({ queryKey }) => isGone(queryKey[1] as Partial<TimelineName>)
    })
  }, [queries, recent])
  if (isSame(recent[0]!, entry)) return recent
  const next = [entry, ...recent.filter(({ key }) => key !== entry.key)].filter((one, i) =>
    i < pagesMax || one === startPage
  )
  setRecent(next)
  return next
}

/** Browsers keep about so many history entries. */
const visitsMax = 50

/**
 * An object for each entry, the last shown at the end. The entry's place is kept under it. After its page has left memory,
 * only rows that the page renders at once are found again, as in a thread. A `LongList` has none at first.
 */
const visits = new Map<string, object>()

const visitOf = (key: string): object => {
  const visit = visits.get(key) ?? {}
  visits.delete(key)
  visits.set(key, visit)
  if (visits.size > visitsMax) visits.delete([...visits.keys()].find((one) => one !== startPage.key)!)
  return visit
}

/**
 * Restores the reader's place and the focus each time its page is shown. It stands before the page, so that the page's
 * lists find the window scrolled already when their effects run.
 */
const KeptPlace = ({ entryKey }: { readonly entryKey: string }): ReactNode => {
  const focused = useRef<Element>(null)
  useLayoutEffect(() => keepPlace(visitOf(entryKey), document.querySelector("main")!), [entryKey])
  useLayoutEffect(() => {
    const target = focused.current?.isConnected === true ? focused.current : document.querySelector("main")
    if (target instanceof HTMLElement) target.focus({ preventScroll: true })
    const note = (): void => {
      // An overlay is gone when the reader returns. The button that opened it is still there.
      if (document.activeElement?.closest(overlays) === null) focused.current = document.activeElement
    }
    document.addEventListener("focusin", note)
    return () => document.removeEventListener("focusin", note)
  }, [])
  return null
}

const isDialog = (entry: Entry): boolean => findRoute(entry.path)?.route.isDialog === true

/** Returns the entry whose page fills the main column. Below a dialog, that is the page that was there before. */
const usePageBelow = (entry: Entry): Entry => {
  const [below, setBelow] = useState(startPage)
  if (isDialog(entry)) return below
  if (!isSame(below, entry)) setBelow(entry)
  return entry
}

export const Pages = ({ missing }: { readonly missing: ReactNode }): ReactNode => {
  const current = useEntry()
  const entry = usePageBelow(current)
  const recent = useRecent(entry)
  const [firstKey] = useState(entry.key)
  useDialogPage(current, current !== entry)
  useEffect(() => {
    history.scrollRestoration = "manual"
  }, [])
  // The order must stay the same, since React would move the hidden pages in the document otherwise.
  const pages = recent.toSorted((a, b) => a.key < b.key ? -1 : 1).map(({ key, path, search }) => {
    const match = findRoute(path)
    return (
      <Activity key={key} mode={key === entry.key ? "visible" : "hidden"}>
        <KeptPlace entryKey={key} />
        <VisitContext value={key === firstKey ? undefined : key}>
          {match === undefined ? missing : (
            <Guard failed={<Broken />}>
              <LoadedPage match={match} search={search} />
            </Guard>
          )}
        </VisitContext>
      </Activity>
    )
  })
  return (
    <>
      {pages}
      {current !== entry && (
        <Guard key={current.key} failed={<BrokenDialog onClose={leave} />}>
          <LoadedPage match={findRoute(current.path)!} search={current.search} />
        </Guard>
      )}
    </>
  )
}
