/**
 * Whom a new member can follow. Suggestions come from follows, so a young server has few: its directory fills the list.
 */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { PersonRow } from "../accounts/PersonRow.tsx"
import type { Account, Api } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { useMe } from "../auth/Accounts.ts"
import { shortLength, SuggestionRow, useSuggestions } from "../graph/Suggestions.tsx"
import { NextStep } from "../parts/NextStep.tsx"
import { Empty, Failed, Loading } from "../parts/States.tsx"
import { useTexts } from "../words/Areas.ts"
import { firstSteps } from "../words/en/community/firstSteps.ts"
import { useWords } from "../words/Words.ts"

const longLength = 8

/** The server keeps its directory for a while. The newest posts also name those who have only just arrived. */
const readActivePeople = async (api: Api): Promise<ReadonlyArray<Account>> => {
  const [listed, posts] = await Promise.all([
    api.v1.directory.list({ order: "active", limit: 2 * longLength }),
    api.v1.timelines.public.list({ limit: longLength })
  ])
  const authors = posts.map(({ account }) => account).filter(({ discoverable }) => discoverable)
  return [...new Map([...listed, ...authors].map((account) => [account.id, account])).values()]
}

/** Returns at most `count` rows. They are undefined until all are known, so that the list does not jump. */
const useRows = (count: number) => {
  const api = useApi()
  const me = useMe()!
  const { data: suggested, dismiss, isError, refetch } = useSuggestions()
  const directory = useQuery({
    queryKey: ["directory"],
    queryFn: () => readActivePeople(api),
    enabled: suggested !== undefined && suggested.length < count
  })
  const shown = new Set([me.id, ...(suggested ?? []).map(({ account }) => account.id)])
  const rows = suggested === undefined || directory.isLoading ? undefined : [
    ...suggested.map((one) => <SuggestionRow key={one.account.id} suggestion={one} onDismiss={dismiss} />),
    ...(directory.data ?? []).filter(({ id }) => !shown.has(id)).map((one) => <PersonRow key={one.id} account={one} />)
  ].slice(0, count)
  return { rows, isError: isError || directory.isError, retry: () => void (isError ? refetch() : directory.refetch()) }
}

const Invite = (): ReactNode => (
  <>
    <p>{useTexts("firstSteps", firstSteps).aloneHint}</p>
    <p className="state-actions">
      <NextStep to="invite" />
      <NextStep to="write" />
    </p>
  </>
)

/** Offers to invite people, in place of `children`, while there is nobody to find. */
export const UnlessAlone = ({ children }: { readonly children: ReactNode }): ReactNode => {
  const { isError, rows } = useRows(shortLength)
  if (isError) return children
  return rows && (rows.length === 0 ? <Invite /> : children)
}

/** The list of the page that welcomes a new member, and of the page of people while there are no suggestions. */
export const FirstPeople = (): ReactNode => {
  const { relations } = useWords()
  const texts = useTexts("firstSteps", firstSteps)
  const { isError, retry, rows } = useRows(longLength)
  if (rows !== undefined && rows.length > 0) {
    return <section className="who-to-follow" aria-label={relations.suggestions}>{rows}</section>
  }
  if (isError) return <Failed onRetry={retry} />
  return rows === undefined ? <Loading /> : (
    <Empty title={texts.alone}>
      <Invite />
    </Empty>
  )
}

export const FewPeople = ({ onChoose }: { readonly onChoose: () => void }): ReactNode => {
  const { relations } = useWords()
  const { rows = [] } = useRows(shortLength)
  if (rows.length === 0) return null
  return (
    <section className="who-to-follow" onClickCapture={onChoose}>
      <h2 className="section-title">{relations.suggestions}</h2>
      {rows}
      {rows.length === shortLength && <a className="section-more" href="/people">{relations.moreSuggestions}</a>}
    </section>
  )
}
