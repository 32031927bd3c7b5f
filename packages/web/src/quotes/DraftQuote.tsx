/** The parts of the composer that concern quotes: the post that a draft quotes, and who can quote the new post. */
import { quotePolicies } from "@rookery/domain/quotes/QuotePolicy"
import { useQuery, useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { Icon } from "../parts/Icon.tsx"
import { useTexts } from "../words/Areas.ts"
import { quotes } from "../words/en/quotes.ts"
import { useWords } from "../words/Words.ts"
import { type Draft, visibilityOfReply } from "../write/drafts/Draft.ts"
import { Parent } from "../write/Parent.tsx"
import type { PolicyChoice } from "../write/PolicyChoice.ts"
import { defaultsQuery, parentQuery } from "../write/Queries.ts"
import type { QuotePolicy } from "./Quoted.ts"

export const useQuoted = ({ quote }: Draft) =>
  useQuery({ ...parentQuery(useApi(), useQueryClient(), quote ?? ""), enabled: quote !== undefined })

/** The server makes the quote of a followers-only post followers-only. The form must say so. */
export const useQuoteVisibility = (draft: Draft): Draft => {
  const quoted: Post | undefined = useQuoted(draft).data
  return quoted?.visibility === "private"
    ? { ...draft, visibility: visibilityOfReply("private", draft.visibility ?? "private") }
    : draft
}

interface DraftQuoteProps {
  /** With the audience that the composer shows. */
  readonly draft: Draft
  /** A published post keeps its quote. */
  readonly isPublished: boolean
  readonly onChange: (changes: Partial<Draft>) => void
}

export const DraftQuote = ({ draft, isPublished, onChange }: DraftQuoteProps): ReactNode => {
  const words = useWords()
  const texts = useTexts("quotes", quotes)
  const { data, isError } = useQuoted(draft)
  return draft.quote !== undefined && (
    <div className="quote draft-quote">
      {data === undefined
        ? <p className="quiet">{isError ? words.quote.missing : words.loading}</p>
        : <Parent post={data} />}
      {!isPublished && (
        <button
          type="button"
          className="button-icon"
          aria-label={texts.remove}
          // The quoted post may be what narrows the audience.
          onClick={() => onChange({ quote: undefined, group: draft.group, visibility: draft.visibility })}
        >
          <Icon name="x" />
        </button>
      )}
    </div>
  )
}

/** Others can quote only what everybody sees. */
export const useQuoteChoice = (draft: Draft, onChange: DraftQuoteProps["onChange"]): PolicyChoice | undefined => {
  const texts = useTexts("quotes", quotes)
  const preferred = useQuery(defaultsQuery(useApi())).data?.source.quotePolicy
  if (draft.visibility !== "public" && draft.visibility !== "unlisted") return undefined
  const chosen = draft.quotePolicy ?? preferred
  const field = (
    <label className="select">
      <span className="hidden">{texts.policy}</span>
      <select
        value={chosen}
        onChange={(event) => onChange({ quotePolicy: event.target.value as QuotePolicy })}
      >
        {quotePolicies.map((policy) => <option key={policy} value={policy}>{texts.choices[policy]}</option>)}
      </select>
    </label>
  )
  return { field, summary: chosen === undefined || chosen === preferred ? undefined : texts.choices[chosen] }
}
