/** The section of the settings in which people read their sanctions and appeal. For locked-out people it is the only page. */
import { textMax } from "@rookery/domain/moderation/Sanctions"
import { useInfiniteQuery, useQueryClient } from "@tanstack/react-query"
import { type ReactNode, type SubmitEvent, useId, useState } from "react"
import { DeleteAccount } from "../../settings/account/DeleteAccount.tsx"
import { Download } from "../../settings/account/Download.tsx"
import "../../styles/account.css"
import { useApi } from "../../api/ApiContext.ts"
import { itemsOf } from "../../api/Pages.ts"
import { whenFresh } from "../../api/Reloading.ts"
import { limitedTo } from "../../LimitedTo.ts"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import { ListEnd } from "../../parts/LongList.tsx"
import { NextStep } from "../../parts/NextStep.tsx"
import { Empty, Failed, Loading } from "../../parts/States.tsx"
import { useTexts } from "../../words/Areas.ts"
import { sanctions } from "../../words/en/sanctions.ts"
import { useWords } from "../../words/Words.ts"
import { appeal, ownSanctionsQuery } from "./Queries.ts"
import { SanctionCard } from "./SanctionCard.tsx"

const AppealForm = ({ id }: { readonly id: string }): ReactNode => {
  const words = useWords()
  const texts = useTexts("sanctions", sanctions)
  const api = useApi()
  const queries = useQueryClient()
  const field = useId()
  const [isSending, setSending] = useState(false)
  const [problem, setProblem] = useState<string>()
  const send = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    setSending(true)
    appeal(api, id, String(new FormData(event.currentTarget).get("text")))
      .then(() => whenFresh(queries))
      .catch((error: unknown) => setProblem(explainFailure(error, words)))
      .finally(() => setSending(false))
  }
  return (
    <form className="form" onSubmit={send}>
      <div className="field">
        <label htmlFor={field}>{texts.appealLabel}</label>
        <textarea id={field} className="input" name="text" required dir="auto" {...limitedTo(textMax)} />
      </div>
      {problem !== undefined && <p className="field-error" role="alert">{problem}</p>}
      <p className="form-actions">
        <button className="button button-main" disabled={isSending}>{texts.appeal}</button>
      </p>
    </form>
  )
}

/** All items stay in the document, so that scrolling cannot drop a half-written appeal. */
export default function OwnSanctions(): ReactNode {
  const texts = useTexts("sanctions", sanctions)
  const query = useInfiniteQuery(ownSanctionsQuery(useApi()))
  if (query.data === undefined) return query.isError ? <Failed onRetry={() => void query.refetch()} /> : <Loading />
  const items = itemsOf(query.data)
  if (items.length === 0) {
    return (
      <Empty title={texts.none}>
        <NextStep to="home" />
      </Empty>
    )
  }
  return (
    <>
      {items.map((sanction) => (
        <SanctionCard key={sanction.id} sanction={sanction}>
          {sanction.active && sanction.appeal === null && <AppealForm id={sanction.id} />}
        </SanctionCard>
      ))}
      {query.hasNextPage && <ListEnd query={query} />}
      {items.some(({ action, active }) => active && (action === "suspend" || action === "disable")) && (
        <>
          <Download />
          <DeleteAccount warning={texts.addressStaysBlocked} />
        </>
      )}
    </>
  )
}
