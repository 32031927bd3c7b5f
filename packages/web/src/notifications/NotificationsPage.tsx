/** What others did: answers, likes, reposts, follows. */
import "../styles/notifications.css"
import { useInfiniteQuery, useQuery, useQueryClient } from "@tanstack/react-query"
import { type ReactNode, useContext, useEffect, useState } from "react"
import { useApi } from "../api/ApiContext.ts"
import { isNewer } from "../api/Ids.ts"
import {
  notificationPolicyQuery,
  notificationsQuery,
  readMarkerQuery,
  saveReadMarker,
  type Show,
  shows
} from "../api/NotificationQueries.ts"
import type { PageProps } from "../navigation/Page.ts"
import { VisitContext } from "../navigation/Visit.ts"
import { Icon } from "../parts/Icon.tsx"
import { PagedList } from "../parts/LongList.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty, Failed, Loading } from "../parts/States.tsx"
import { useWords } from "../words/Words.ts"
import type { GroupPages } from "./Groups.ts"
import { NotificationRow } from "./NotificationRow.tsx"
import { polled } from "./Requests.ts"
import { ActiveSafetyMode } from "./SafetyMode.tsx"
import { notifiedOf } from "./Texts.ts"
import { useFresh } from "./useFresh.ts"

/** Links to notifications that the policy holds back. */
const Requests = (): ReactNode => {
  const words = useWords()
  const { data: policy } = useQuery({ ...notificationPolicyQuery(useApi()), ...polled })
  const count = policy?.summary.pendingRequestsCount ?? 0
  if (count === 0) return null
  return (
    <a className="line-link" href="/notifications/requests">
      <span>
        <strong>{notifiedOf(words).requestsTitle}</strong>
        <span className="quiet">{notifiedOf(words).requestsWaiting(count)}</span>
      </span>
      <Icon name="caretRight" />
    </a>
  )
}

/** Tells the server how far the person has read, so that other devices know it too. */
const useReadMarker = (list: GroupPages, show: Show): void => {
  const api = useApi()
  const queries = useQueryClient()
  const newest = list.pages[0]?.items[0]?.newestId
  useEffect(() => {
    // Other tabs of the page show only a part, so newer notifications may still be unread.
    if (show !== "all" || newest === undefined) return
    // An older id is sent too, since it corrects a marker that another app has saved too high.
    if (newest === queries.getQueryData(readMarkerQuery(api).queryKey)) return
    // After a failure, the next visit sets the marker.
    saveReadMarker(api, queries, newest).catch(() => {})
  }, [api, newest, queries, show])
}

/** The stored pages keep them, since the marker must pass them too. */
const withoutChatLines = (list: GroupPages): GroupPages => ({
  ...list,
  pages: list.pages.map((page) => ({ ...page, items: page.items.filter(({ isChatLine }) => !isChatLine) }))
})

const Loaded = (
  { list, marker, show }: { readonly list: GroupPages; readonly marker: string; readonly show: Show }
): ReactNode => {
  const words = useWords()
  const query = useInfiniteQuery({
    ...notificationsQuery(useApi(), show, useContext(VisitContext)),
    select: withoutChatLines
  })
  // What was unread when the page opened stays marked while it is open.
  const [readUntil] = useState(marker)
  const [count, showAll] = useFresh(show, list)
  useReadMarker(list, show)
  const toTop = (): void => {
    showAll()
    window.scrollTo({ top: 0 })
    // The button disappears, and would take the focus with it.
    document.querySelector<HTMLElement>("main")?.focus({ preventScroll: true })
  }
  return (
    <>
      {count > 0 && (
        <div className="new-posts">
          <button type="button" onClick={toTop}>{notifiedOf(words).fresh}</button>
        </div>
      )}
      <PagedList
        query={query}
        empty={
          <Empty title={notifiedOf(words).emptyTitle}>
            <p>{notifiedOf(words).empty[show]}</p>
            <a className="button" href="/write">{notifiedOf(words).firstPost}</a>
          </Empty>
        }
      >
        {(group) => <NotificationRow key={group.id} group={group} isUnread={isNewer(group.newestId, readUntil)} />}
      </PagedList>
    </>
  )
}

const List = ({ show }: { readonly show: Show }): ReactNode => {
  const api = useApi()
  const list = useInfiniteQuery(notificationsQuery(api, show, useContext(VisitContext)))
  const marker = useQuery(readMarkerQuery(api))
  if (list.data !== undefined && marker.data !== undefined) {
    return <Loaded list={list.data} marker={marker.data} show={show} />
  }
  const retry = (): void => void Promise.all([list.refetch(), marker.refetch()])
  return list.isError || marker.isError ? <Failed onRetry={retry} /> : <Loading />
}

export default function NotificationsPage({ query }: PageProps): ReactNode {
  const words = useWords()
  const asked = query.get("show")
  const show = shows.find((one) => one === asked) ?? "all"
  return (
    <>
      <PageHeader title={words.notifications}>
        <a
          className="button-icon"
          href="/settings/notifications"
          aria-label={notifiedOf(words).requestsSettings}
          title={notifiedOf(words).requestsSettings}
        >
          <Icon name="gear" />
        </a>
      </PageHeader>
      <nav className="tabs" aria-label={words.notifications}>
        {shows.map((one) => (
          <a
            key={one}
            href={one === "all" ? "/notifications" : `/notifications?show=${one}`}
            aria-current={one === show ? "page" : undefined}
          >
            {notifiedOf(words).show[one]}
          </a>
        ))}
      </nav>
      <ActiveSafetyMode />
      <Requests />
      <List key={show} show={show} />
    </>
  )
}
