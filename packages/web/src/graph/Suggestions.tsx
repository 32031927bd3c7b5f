/** People whom the viewer may want to follow. Each says why it is there. */
import { useQuery, useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { PersonRow } from "../accounts/PersonRow.tsx"
import type { Suggestion } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { suggestionsQuery } from "../api/PeopleQueries.ts"
import { Icon } from "../parts/Icon.tsx"
import { Failed, Loading } from "../parts/States.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { FollowButton } from "../relations/FollowButton.tsx"
import { useWords, type Words } from "../words/Words.ts"

const reasonOf = ({ count, followedBy, reason }: Suggestion, { relations }: Words): string => {
  if (reason === "friends" && followedBy.length > 0) {
    return relations.familiar(followedBy.map(nameOf), count - followedBy.length)
  }
  return {
    featured: relations.featuredHere,
    friends: relations.follows,
    similar: relations.follows,
    tags: relations.sameTags,
    popular: relations.popular
  }[reason]
}

const listLength = 20
export const shortLength = 3

/** Returns the suggestions, and a function that removes one for good. */
export const useSuggestions = () => {
  const api = useApi()
  const queries = useQueryClient()
  const query = suggestionsQuery(api, listLength)
  const dismiss = (id: string): void => {
    queries.setQueryData(query.queryKey, (all) => all?.filter(({ account }) => account.id !== id))
    // If this fails, the person appears again with the next suggestions.
    api.v1.suggestions.$select(id).remove().catch(() => {})
  }
  return { ...useQuery(query), dismiss }
}

interface RowProps {
  readonly suggestion: Suggestion
  readonly onDismiss: (id: string) => void
}

export const SuggestionRow = ({ onDismiss, suggestion }: RowProps): ReactNode => {
  const words = useWords()
  const { account } = suggestion
  return (
    <PersonRow account={account} reason={reasonOf(suggestion, words)}>
      <div className="person-buttons">
        <FollowButton account={account} />
        <button
          type="button"
          className="button-icon"
          aria-label={words.relations.dismiss(nameOf(account))}
          onClick={() => onDismiss(account.id)}
        >
          <Icon name="x" />
        </button>
      </div>
    </PersonRow>
  )
}

/** The whole list, for a page. */
export const Suggestions = ({ empty }: { readonly empty: ReactNode }): ReactNode => {
  const { relations } = useWords()
  const { data, dismiss, isError, refetch } = useSuggestions()
  if (data === undefined) return isError ? <Failed onRetry={() => void refetch()} /> : <Loading />
  if (data.length === 0) return empty
  return (
    <section className="who-to-follow" aria-label={relations.suggestions}>
      {data.map((suggestion) => (
        <SuggestionRow key={suggestion.account.id} suggestion={suggestion} onDismiss={dismiss} />
      ))}
    </section>
  )
}

/** The first few, beside or above a timeline. */
export const WhoToFollow = (): ReactNode => {
  const { relations } = useWords()
  const { data = [], dismiss } = useSuggestions()
  if (data.length === 0) return null
  return (
    <section className="who-to-follow">
      <h2 className="section-title">{relations.suggestions}</h2>
      {data.slice(0, shortLength).map((suggestion) => (
        <SuggestionRow key={suggestion.account.id} suggestion={suggestion} onDismiss={dismiss} />
      ))}
      <a className="section-more" href="/people">{relations.moreSuggestions}</a>
    </section>
  )
}
