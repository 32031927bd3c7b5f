/** Lets the owner choose the accounts that members are offered first. */
import { suggestedAccountsMax } from "@rookery/domain/instance/Options"
import { keepPreviousData, useQuery } from "@tanstack/react-query"
import { type ReactNode, useDeferredValue, useState } from "react"
import { PersonRow } from "../accounts/PersonRow.tsx"
import { useApi } from "../api/ApiContext.ts"
import { findPeopleQuery } from "../api/PeopleQueries.ts"
import { useMe } from "../auth/Accounts.ts"
import { listsOf } from "../lists/Texts.ts"
import { Loaded } from "../parts/Loaded.tsx"
import { Empty } from "../parts/States.tsx"
import { useOptions } from "../settings/useOptions.ts"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import { useWords } from "../words/Words.ts"

interface ListProps {
  readonly ids: ReadonlyArray<string>
  readonly onChange: (ids: ReadonlyArray<string>) => void
}

const Chosen = ({ ids, onChange }: ListProps): ReactNode => {
  const words = useWords()
  const { suggested: texts } = useTexts("admin", admin)
  const api = useApi()
  const me = useMe()!
  const query = useQuery({
    queryKey: ["admin", "suggested", ids],
    queryFn: async () => await api.v1.accounts.fetch({ id: ids }),
    enabled: ids.length > 0,
    placeholderData: keepPreviousData
  })
  if (ids.length === 0) {
    return (
      <Empty title={texts.none}>
        <button type="button" className="button" onClick={() => onChange([me.id])}>{texts.addMe}</button>
      </Empty>
    )
  }
  return (
    <Loaded query={query}>
      {(accounts) =>
        ids.map((id) => {
          const account = accounts.find((one) => one.id === id)
          const remove = (
            <button type="button" className="button" onClick={() => onChange(ids.filter((one) => one !== id))}>
              {listsOf(words).takeOut}
            </button>
          )
          if (account === undefined) {
            return !query.isPlaceholderData && <p key={id} className="setting setting-line">{texts.gone}{remove}</p>
          }
          const note = account.discoverable ? {} : { reason: texts.hidden }
          return <PersonRow key={id} account={account} {...note}>{remove}</PersonRow>
        })}
    </Loaded>
  )
}

const Found = ({ ids, onChange, text }: ListProps & { readonly text: string }): ReactNode => {
  const words = useWords()
  return (
    <Loaded query={useQuery(findPeopleQuery(useApi(), text))}>
      {(found) =>
        found.length === 0 ?
          <p className="list-end">{words.nothingFound(text)}</p> :
          found.map((account) => (
            <PersonRow key={account.id} account={account}>
              <button
                type="button"
                className="button"
                disabled={ids.includes(account.id)}
                onClick={() => onChange([...ids, account.id])}
              >
                {listsOf(words).add}
              </button>
            </PersonRow>
          ))}
    </Loaded>
  )
}

export default function NewMembersSection(): ReactNode {
  const words = useWords()
  const { suggested: texts } = useTexts("admin", admin)
  const { query, save } = useOptions()
  const [text, setText] = useState("")
  const wanted = useDeferredValue(text.trim())
  const [isSaving, setSaving] = useState(false)
  const change = (ids: ReadonlyArray<string>): void => {
    // A change names the whole list. A second one on its way would undo the first.
    if (isSaving) return
    setSaving(true)
    void save({ suggested_accounts: ids }).then(() => {
      setSaving(false)
      setText("")
    })
  }
  return (
    <Loaded query={query}>
      {({ suggestedAccounts: ids }) => (
        <>
          <section className="setting">
            <h2>{texts.heading}</h2>
            <p className="quiet">{texts.about}</p>
            {ids.length >= suggestedAccountsMax ? <p>{texts.full}</p> : (
              <input
                type="search"
                className="input"
                value={text}
                onChange={({ target }) => setText(target.value)}
                aria-label={listsOf(words).find}
                placeholder={listsOf(words).find}
                autoComplete="off"
              />
            )}
          </section>
          {wanted === "" ? <Chosen ids={ids} onChange={change} /> : <Found ids={ids} text={wanted} onChange={change} />}
        </>
      )}
    </Loaded>
  )
}
