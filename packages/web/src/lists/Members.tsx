/** The people in a list: search to add some, and remove them. */
import { useInfiniteQuery, useQuery } from "@tanstack/react-query"
import { type ReactNode, useDeferredValue, useState } from "react"
import { PersonRow } from "../accounts/PersonRow.tsx"
import type { Account } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { findPeopleQuery } from "../api/PeopleQueries.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { PagedList } from "../parts/LongList.tsx"
import { say } from "../parts/Messages.tsx"
import { Empty } from "../parts/States.tsx"
import { peopleQuery } from "../relations/PeopleLists.ts"
import { useWords } from "../words/Words.ts"
import { listsOf } from "./Texts.ts"

/** Returns a function that adds somebody to the list, or removes them. */
const useSetMember = (list: string) => {
  const words = useWords()
  const api = useApi()
  return (account: Account, isMember: boolean): void => {
    const members = api.v1.lists.$select(list).accounts
    const ids = { accountIds: [account.id] }
    const sent = isMember ? members.create(ids) : members.remove(ids)
    sent.catch((error: unknown) => say(explainFailure(error, words)))
  }
}

const Found = (
  { list, members, text }: { readonly list: string; readonly members: ReadonlySet<string>; readonly text: string }
): ReactNode => {
  const words = useWords()
  const setMember = useSetMember(list)
  const { data = [], isSuccess } = useQuery(findPeopleQuery(useApi(), text))
  if (text === "") return null
  if (isSuccess && data.length === 0) return <p className="list-end">{words.nothingFound(text)}</p>
  return data.map((account) => (
    <PersonRow key={account.id} account={account}>
      <button
        type="button"
        className="button"
        disabled={members.has(account.id)}
        onClick={() => setMember(account, true)}
      >
        {listsOf(words).add}
      </button>
    </PersonRow>
  ))
}

export const Members = ({ list }: { readonly list: string }): ReactNode => {
  const words = useWords()
  const [text, setText] = useState("")
  const deferred = useDeferredValue(text.trim())
  const query = useInfiniteQuery(peopleQuery(useApi(), { kind: "members", id: list }))
  const setMember = useSetMember(list)
  const members = new Set(query.data?.pages.flatMap(({ items }) => items.map(({ id }) => id)))
  return (
    <>
      <search className="search-form">
        <input
          type="search"
          className="input"
          value={text}
          onChange={(event) => setText(event.target.value)}
          aria-label={listsOf(words).find}
          placeholder={listsOf(words).find}
          autoComplete="off"
        />
      </search>
      {text.trim() === ""
        ? (
          <PagedList query={query} empty={<Empty title={listsOf(words).noMembers} />}>
            {(account) => (
              <PersonRow key={account.id} account={account}>
                <button type="button" className="button" onClick={() => setMember(account, false)}>
                  {listsOf(words).takeOut}
                </button>
              </PersonRow>
            )}
          </PagedList>
        )
        : <Found list={list} members={members} text={deferred} />}
    </>
  )
}
