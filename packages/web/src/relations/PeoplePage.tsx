/** Who follows a person, or whom they follow. */
import { useInfiniteQuery, useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { PersonRow } from "../accounts/PersonRow.tsx"
import type { Account } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { isMissing } from "../api/Errors.ts"
import { accountQuery } from "../api/Queries.ts"
import { Missing } from "../navigation/MissingPage.tsx"
import type { PageProps } from "../navigation/Page.ts"
import { PagedList } from "../parts/LongList.tsx"
import { NextStep } from "../parts/NextStep.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty, Failed, Loading } from "../parts/States.tsx"
import { nameOf, pathOfAccount } from "../posts/Addresses.ts"
import { useWords } from "../words/Words.ts"
import { peopleQuery } from "./PeopleLists.ts"

type Kind = "followers" | "following"

const List = ({ account, kind }: { readonly account: Account; readonly kind: Kind }): ReactNode => {
  const words = useWords()
  const texts = words.relations
  const query = useInfiniteQuery(peopleQuery(useApi(), { kind, id: account.id }))
  const name = nameOf(account)
  // The API has no separate answer for hidden lists, but the counters tell.
  const count = kind === "followers" ? account.followersCount : account.followingCount
  const title = count > 0
    ? texts.hidden(name)
    : kind === "followers"
    ? texts.noFollowers(name)
    : texts.noFollowing(name)
  return (
    <PagedList
      query={query}
      empty={
        <Empty title={title}>
          <NextStep to="people" />
        </Empty>
      }
    >
      {(person) => <PersonRow key={person.id} account={person} />}
    </PagedList>
  )
}

/** Makes the page for one of the two lists. */
export const makePeoplePage = (kind: Kind) =>
  function PeoplePage({ params }: PageProps): ReactNode {
    const words = useWords()
    const { data: account, error, refetch } = useQuery(accountQuery(useApi(), params["name"]!))
    if (isMissing(error)) return <Missing />
    if (account === undefined) return error === null ? <Loading /> : <Failed onRetry={() => void refetch()} />
    const path = pathOfAccount(account)
    const tab = (name: Kind, label: string) => (
      <a href={`${path}/${name}`} aria-current={name === kind ? "page" : undefined}>{label}</a>
    )
    return (
      <>
        <PageHeader title={nameOf(account)} hasBack />
        <nav className="tabs" aria-label={nameOf(account)}>
          {tab("following", words.followingCount(account.followingCount))}
          {tab("followers", words.followers(account.followersCount))}
        </nav>
        <List key={account.id} account={account} kind={kind} />
      </>
    )
  }
