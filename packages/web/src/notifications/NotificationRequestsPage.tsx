/** People whose notifications or messages were held back, because the viewer may not know them. */
import "../styles/notifications.css"
import { useInfiniteQuery, useQueryClient } from "@tanstack/react-query"
import { type ReactNode, useContext, useState } from "react"
import { PersonRow } from "../accounts/PersonRow.tsx"
import type { Entity } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { ownAccountQuery } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { withoutFirstName } from "../conversations/Chats.ts"
import { useFilter } from "../filters/Contexts.ts"
import { MatchContext } from "../navigation/Page.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { PagedList } from "../parts/LongList.tsx"
import { say } from "../parts/Messages.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty } from "../parts/States.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { excerpt } from "../posts/PlainText.ts"
import { useWords } from "../words/Words.ts"
import { BulkActions } from "./BulkActions.tsx"
import { requestsQuery } from "./Requests.ts"
import { SafetyMode } from "./SafetyMode.tsx"
import { notifiedOf } from "./Texts.ts"

const excerptMax = 160

const Request = ({ request }: { readonly request: Entity<"NotificationRequest"> }): ReactNode => {
  const words = useWords()
  const me = useMe()!
  const api = useApi()
  const queries = useQueryClient()
  const { account, id, lastStatus, notificationsCount } = request
  const answer = (isAccepted: boolean) => (): void => {
    const target = api.v1.notifications.requests.$select(id)
    const sent = isAccepted ? target.accept() : target.dismiss()
    sent.then(() => {
      // Safety mode also holds what accepted senders write next.
      const isInSafetyMode = queries.getQueryData(ownAccountQuery(api).queryKey)?.safetyModeEndsAt !== undefined
      if (isAccepted && !isInSafetyMode) say(notifiedOf(words).accepted(nameOf(account)))
    }, (error: unknown) => say(explainFailure(error, words)))
  }
  const filter = useFilter(lastStatus)
  const text = lastStatus
    ? filter ?? (lastStatus.spoilerText || excerpt(withoutFirstName(lastStatus.content, me.acct), excerptMax))
    : notifiedOf(words).count(Number(notificationsCount))
  return (
    <PersonRow account={account} reason={text}>
      <span className="form-actions">
        <button type="button" className="button button-accent" onClick={answer(true)}>
          {notifiedOf(words).accept}
        </button>
        <button type="button" className="button" onClick={answer(false)}>{notifiedOf(words).dismiss}</button>
      </span>
    </PersonRow>
  )
}

export default function NotificationRequestsPage(): ReactNode {
  const texts = notifiedOf(useWords())
  const list = useContext(MatchContext)?.route.name === "message-requests" ? "messages" : "all"
  const query = useInfiniteQuery(requestsQuery(useApi(), list))
  const [selected, setSelected] = useState<ReadonlySet<string>>(new Set())
  const toggle = (id: string): void =>
    setSelected(new Set(selected.has(id) ? [...selected].filter((other) => other !== id) : [...selected, id]))
  return (
    <>
      <PageHeader title={list === "all" ? texts.requestsTitle : texts.messageRequests} hasBack />
      <SafetyMode />
      <BulkActions list={list} selected={selected} onSelect={setSelected} />
      <PagedList
        query={query}
        empty={
          <Empty title={list === "all" ? texts.requestsEmpty : texts.messageRequestsEmpty}>
            <p>{texts.requestsEmptyHint}</p>
            <a className="button" href="/settings/notifications">{texts.requestsSettings}</a>
          </Empty>
        }
      >
        {(request) => (
          <div key={request.id} className="request">
            <label className="request-choice">
              <input
                type="checkbox"
                aria-label={`@${request.account.acct}`}
                checked={selected.has(request.id)}
                onChange={() => toggle(request.id)}
              />
            </label>
            <Request request={request} />
          </div>
        )}
      </PagedList>
    </>
  )
}
