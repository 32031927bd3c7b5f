/** Search for people, posts and hashtags. Before a search, the page shows what is popular. */
import { useQuery } from "@tanstack/react-query"
import { type ReactNode, type SubmitEvent, useEffect, useRef } from "react"
import { PersonRow } from "../accounts/PersonRow.tsx"
import { useApi } from "../api/ApiContext.ts"
import { searchQuery } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { WhoToFollow } from "../graph/Suggestions.tsx"
import { navigate } from "../navigation/History.ts"
import type { PageProps } from "../navigation/Page.ts"
import { NextStep } from "../parts/NextStep.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty, Failed, Loading, PartialNote } from "../parts/States.tsx"
import { logInPath } from "../posts/Addresses.ts"
import { PostView } from "../posts/PostView.tsx"
import { Popular } from "../timelines/Popular.tsx"
import { Trends } from "../trends/Trends.tsx"
import { useWords } from "../words/Words.ts"
import { IfReadable } from "./IfReadable.tsx"
import { Marked, SearchTimeline } from "./Marked.tsx"
import { SearchTips } from "./SearchTips.tsx"

const Results = ({ text }: { readonly text: string }): ReactNode => {
  const words = useWords()
  const { data, isError, refetch } = useQuery(searchQuery(useApi(), text))
  if (data === undefined) return isError ? <Failed onRetry={() => void refetch()} /> : <Loading />
  const { accounts, hashtags, moreBelow, statuses } = data
  const empty = accounts.length + hashtags.length + statuses.length === 0 && !data.isPartial && (
    <Empty title={words.nothingFound(text)}>
      <NextStep to="explore" />
    </Empty>
  )
  return (
    <>
      <PartialNote of={[data]} />
      {accounts.length > 0 && (
        <section>
          <h2 className="section-title">{words.people}</h2>
          {accounts.map((account) => <PersonRow key={account.id} account={account} />)}
        </section>
      )}
      {hashtags.length > 0 && (
        <section>
          <h2 className="section-title">{words.hashtags}</h2>
          <ul className="tag-list">
            {hashtags.map(({ name }) => (
              <li key={name}>
                <a href={`/tags/${encodeURIComponent(name)}`} dir="auto">#{name}</a>
              </li>
            ))}
          </ul>
        </section>
      )}
      {statuses.length > 0 && (
        <section>
          <h2 className="section-title">{words.posts}</h2>
          <Marked query={text} pages={[data]}>
            {statuses.map((post) => <PostView key={post.id} post={post} />)}
          </Marked>
        </section>
      )}
      {moreBelow === undefined ? empty : (
        <SearchTimeline
          name={{ kind: "search", text, below: moreBelow }}
          hasPartialNote={!data.isPartial}
          empty={empty}
        />
      )}
    </>
  )
}

export default function SearchPage({ query }: PageProps): ReactNode {
  const words = useWords()
  const text = (query.get("q") ?? "").trim()
  const me = useMe()
  const field = useRef<HTMLInputElement>(null)
  useEffect(() => {
    // On a phone, the keyboard would cover the trends.
    if (text === "" && !matchMedia("(pointer: coarse)").matches) field.current!.focus({ preventScroll: true })
  }, [text])
  const search = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const q = String(new FormData(event.currentTarget).get("q"))
    navigate(`/search?${new URLSearchParams({ q })}`, { replace: text !== "" })
  }
  return (
    <>
      <PageHeader title={words.search} />
      <search>
        <form className="search-form" action="/search" onSubmit={search}>
          <input
            ref={field}
            type="search"
            name="q"
            className="input"
            defaultValue={text}
            aria-label={words.searchFor}
            placeholder={words.searchFor}
          />
        </form>
      </search>
      {me === undefined
        ? (
          <p className="search-tips">
            <a href={logInPath(`/search?${query}`)}>{words.logInToSearch}</a>
          </p>
        )
        : <SearchTips />}
      {text === ""
        ? (
          <>
            <Trends />
            {me !== undefined && <WhoToFollow />}
            <Popular />
          </>
        )
        : (
          <IfReadable query={text}>
            <Results text={text} />
          </IfReadable>
        )}
    </>
  )
}
