/** Finds people, hashtags and custom emoji for what somebody is typing. */
import { keepPreviousData, queryOptions, useQuery } from "@tanstack/react-query"
import { useEffect, useState } from "react"
import type { Account, Api } from "../../api/Api.ts"
import { useApi } from "../../api/ApiContext.ts"
import { customEmojiQuery } from "../../community/Queries.ts"
import type { Typed } from "./Completion.ts"

export interface Suggestion {
  /** What the text gets, without `@`, `#` or colons. */
  readonly value: string
  readonly account?: Account
  readonly emojiUrl?: string
}

const suggestionsMax = 5

/** The search waits until nobody has typed for as long. */
const pauseMillis = 120

const find = async (api: Api, { kind, text }: Pick<Typed, "kind" | "text">): Promise<ReadonlyArray<Suggestion>> => {
  if (kind === "mention") {
    const accounts = await api.v1.accounts.search.list({ q: text, limit: suggestionsMax })
    return accounts.map((account) => ({ value: account.acct, account }))
  }
  const { hashtags } = await api.v2.search.list({ q: text, type: "hashtags", limit: suggestionsMax })
  return hashtags.map(({ name }) => ({ value: name }))
}

const suggestionsQuery = (api: Api, typed: Typed | undefined) =>
  queryOptions({
    queryKey: ["suggestions", typed?.kind, typed?.text],
    queryFn: () => find(api, typed!),
    enabled: typed !== undefined,
    // A hashtag that was posted a moment ago must be offered.
    staleTime: 0,
    placeholderData: keepPreviousData
  })

const usePaused = <T>(value: T): T => {
  const [paused, setPaused] = useState(value)
  useEffect(() => {
    const timer = setTimeout(() => setPaused(value), pauseMillis)
    return () => clearTimeout(timer)
  }, [value])
  return paused
}

/** Returns those of earlier suggestions that also complete what is typed now. */
export const stillFitting = (found: ReadonlyArray<Suggestion>, { kind, text }: Typed): ReadonlyArray<Suggestion> =>
  found.filter(({ account, value }) =>
    (account === undefined) === (kind === "tag") && value.toLowerCase().startsWith(text.toLowerCase())
  )

const none: ReadonlyArray<Suggestion> = []

/** Returns nothing for a name or hashtag that is complete already. */
const useSearched = (typed: Typed | undefined): ReadonlyArray<Suggestion> => {
  const key = usePaused(typed === undefined ? undefined : `${typed.kind}:${typed.text}`)
  const asked = typed !== undefined && key !== undefined
    ? { ...typed, text: key.slice(key.indexOf(":") + 1) }
    : undefined
  const { data: found = none, isPlaceholderData } = useQuery(suggestionsQuery(useApi(), asked))
  if (typed === undefined) return none
  // Until the answer for this text is there, Enter must not choose what was found for another.
  const data = isPlaceholderData || asked?.text !== typed.text ? stillFitting(found, typed) : found
  return data.length === 1 && data[0]!.value.toLowerCase() === typed.text.toLowerCase() ? none : data
}

export const useSuggestions = (typed: Typed | undefined): ReadonlyArray<Suggestion> => {
  const isEmoji = typed?.kind === "emoji"
  const searched = useSearched(isEmoji ? undefined : typed)
  const { data: emoji = [] } = useQuery({ ...customEmojiQuery(useApi()), enabled: isEmoji })
  if (!isEmoji) return searched
  const placeIn = ({ value }: Suggestion): number => value.toLowerCase().indexOf(typed.text.toLowerCase())
  return emoji.map(({ shortcode, staticUrl }) => ({ value: shortcode, emojiUrl: staticUrl }))
    .filter((one) => placeIn(one) >= 0).sort((a, b) => placeIn(a) - placeIn(b)).slice(0, suggestionsMax)
}
