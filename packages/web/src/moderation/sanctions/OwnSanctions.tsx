/** The section of the settings in which people read their sanctions and appeal. For locked-out people it is the only page. */
import { textMax } from "@rookery/domain/moderation/Sanctions"
import { useInfiniteQuery, useQueryClient } from "@tanstack/react-query"
import { type ReactNode, useId } from "react"
import { DeleteAccount } from "../../settings/account/DeleteAccount.tsx"
import { Download } from "../../settings/account/Download.tsx"
import "../../styles/account.css"
import { useApi } from "../../api/ApiContext.ts"
import { itemsOf } from "../../api/Pages.ts"
import { whenFresh } from "../../api/Reloading.ts"
import { limitedTo } from "../../LimitedTo.ts"
import { ListEnd } from "../../parts/LongList.tsx"
import { NextStep } from "../../parts/NextStep.tsx"
import { Empty, Failed, Loading } from "../../parts/States.tsx"
import { KeptForm, Submit } from "../../unsent/KeptForm.tsx"
import { useTexts } from "../../words/Areas.ts"
import { sanctions } from "../../words/en/sanctions.ts"
import { appeal, ownSanctionsQuery } from "./Queries.ts"
import { SanctionCard } from "./SanctionCard.tsx"

const AppealForm = ({ id }: { readonly id: string }): ReactNode => {
  const texts = useTexts("sanctions", sanctions)
  const api = useApi()
  const queries = useQueryClient()
  const field = useId()
  const send = (form: FormData): Promise<void> =>
    appeal(api, id, String(form.get("text"))).then(() => whenFresh(queries))
  return (
    <KeptForm name={`appeal/${id}`} save={send}>
      <div className="field">
        <label htmlFor={field}>{texts.appealLabel}</label>
        <textarea id={field} className="input" name="text" required dir="auto" {...limitedTo(textMax)} />
      </div>
      <Submit action={texts.appeal} />
    </KeptForm>
  )
}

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
