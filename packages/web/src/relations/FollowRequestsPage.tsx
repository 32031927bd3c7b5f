/** People who ask to follow the viewer. */
import { useInfiniteQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { PersonRow } from "../accounts/PersonRow.tsx"
import { useApi } from "../api/ApiContext.ts"
import { PagedList } from "../parts/LongList.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty } from "../parts/States.tsx"
import { preferencesOf } from "../settings/Texts.ts"
import { useWords } from "../words/Words.ts"
import { peopleQuery } from "./PeopleLists.ts"
import { RequestButtons } from "./RequestButtons.tsx"

export default function FollowRequestsPage(): ReactNode {
  const { relations } = useWords()
  const preferences = preferencesOf(useWords())
  const query = useInfiniteQuery(peopleQuery(useApi(), { kind: "requests" }))
  return (
    <>
      <PageHeader title={relations.requests} hasBack />
      <PagedList
        query={query}
        empty={
          <Empty title={relations.noRequests}>
            <p>{relations.noRequestsHint}</p>
            <a className="button" href="/settings/privacy">{preferences.privacy.title}</a>
          </Empty>
        }
      >
        {(person) => (
          <PersonRow key={person.id} account={person}>
            <RequestButtons account={person} />
          </PersonRow>
        )}
      </PagedList>
    </>
  )
}
