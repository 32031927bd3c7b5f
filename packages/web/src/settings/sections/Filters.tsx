/** Words that the viewer does not want to see. */
import { useQuery } from "@tanstack/react-query"
import { lazy, type ReactNode } from "react"
import type { Filter } from "../../api/Api.ts"
import { useApi } from "../../api/ApiContext.ts"
import { filtersQuery } from "../../api/PeopleQueries.ts"
import { openDialog } from "../../parts/Dialogs.tsx"
import { Icon } from "../../parts/Icon.tsx"
import { Loaded } from "../../parts/Loaded.tsx"
import { Empty } from "../../parts/States.tsx"
import { useNow } from "../../parts/Time.tsx"
import * as Times from "../../words/Times.ts"
import { useLocale, useWords } from "../../words/Words.ts"
import { preferencesOf } from "../Texts.ts"

const FilterForm = lazy(() => import("../../filters/FilterForm.tsx"))

const Row = ({ filter, onOpen }: { readonly filter: Filter; readonly onOpen: () => void }): ReactNode => {
  const { code, words } = useLocale()
  const texts = preferencesOf(words).filters
  const now = useNow()
  const end = filter.expiresAt ? Date.parse(filter.expiresAt) : undefined
  const until = end === undefined ? "" : end < now ? ` · ${texts.expired}` : ` · ${texts.ends(Times.full(end, code))}`
  return (
    <li>
      <button type="button" className="line-link" onClick={onOpen}>
        <span>
          <strong dir="auto">{filter.title}</strong>
          <span className="quiet">
            {new Intl.ListFormat(code).format(filter.context.map((one) => texts.contexts[one]))}
            {until}
          </span>
        </span>
        <Icon name="caretRight" />
      </button>
    </li>
  )
}

export default function FiltersSection(): ReactNode {
  const words = useWords()
  const texts = preferencesOf(words).filters
  const query = useQuery(filtersQuery(useApi()))
  const open = (filter?: Filter): void =>
    openDialog(filter === undefined ? texts.create : texts.edit, (close) => (
      <FilterForm filter={filter} onClose={close} />
    ))
  const create = <button type="button" className="button button-main" onClick={() => open()}>{texts.create}</button>
  return (
    <Loaded query={query}>
      {(filters) =>
        filters.length === 0
          ? (
            <Empty title={texts.empty}>
              <p>{texts.emptyHint}</p>
              {create}
            </Empty>
          )
          : (
            <>
              <ul>{filters.map((filter) => <Row key={filter.id} filter={filter} onOpen={() => open(filter)} />)}</ul>
              <p className="setting">{create}</p>
            </>
          )}
    </Loaded>
  )
}
