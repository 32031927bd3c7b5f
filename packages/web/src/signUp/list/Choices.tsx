/** What an admin decides about a whole list: the meaning of its columns, and the groups for everybody. */
import { type Meaning, meanings } from "@rookery/domain/signUp/list/Headings"
import type { Column } from "@rookery/domain/signUp/list/PeopleList"
import { useInfiniteQuery, useQuery } from "@tanstack/react-query"
import { type ReactNode, useId, useState } from "react"
import { useApi } from "../../api/ApiContext.ts"
import { directoryQuery } from "../../groups/DirectoryQueries.ts"
import { moderates } from "../../groups/Group.ts"
import { myGroupsQuery } from "../../groups/Queries.ts"
import { SearchField } from "../../groups/SearchField.tsx"
import { nameOf } from "../../posts/Addresses.ts"
import { useSignUpTexts } from "../Texts.ts"

interface ColumnProps {
  readonly columns: ReadonlyArray<Column>
  readonly onChange: (chosen: ReadonlyArray<Meaning>) => void
}

/** Empty columns, of which exports have dozens, are not shown. */
export const ColumnChoices = ({ columns, onChange }: ColumnProps): ReactNode => {
  const { list: texts } = useSignUpTexts()
  const id = useId()
  // Only one column has the addresses.
  const choose = (place: number, next: Meaning): void =>
    onChange(
      columns.map(({ meaning }, at) => at === place ? next : next === "email" && meaning === next ? "ignored" : meaning)
    )
  const shown = columns.map((column, at) => ({ ...column, at })).filter(({ example }) => example !== "")
  return shown.length > 0 && (
    <fieldset className="field">
      <legend>{texts.columns}</legend>
      <div className="invitee-columns">
        {shown.map(({ at, example, heading, meaning }) => (
          <div key={at}>
            <label htmlFor={`${id}-${at}`}>
              <bdi>{heading || texts.column(at + 1)}</bdi>
            </label>
            <select
              id={`${id}-${at}`}
              className="input"
              value={meaning}
              onChange={({ target }) => choose(at, target.value as Meaning)}
            >
              {meanings.map((one) => <option key={one} value={one}>{texts.meanings[one]}</option>)}
            </select>
            <span className="field-hint">
              <bdi>{example}</bdi>
            </span>
          </div>
        ))}
      </div>
    </fieldset>
  )
}

export interface ChosenGroup {
  readonly id: string
  readonly name: string
  readonly username: string
}

interface GroupProps {
  readonly chosen: ReadonlyArray<ChosenGroup>
  readonly onChange: (chosen: ReadonlyArray<ChosenGroup>) => void
}

/** A search finds the others. */
const offeredMax = 6

/** An admin may invite to any group. Their own come first. */
export const GroupChoices = ({ chosen, onChange }: GroupProps): ReactNode => {
  const { list: texts } = useSignUpTexts()
  const api = useApi()
  const [search, setSearch] = useState("")
  const own = (useQuery(myGroupsQuery(api)).data ?? []).filter((group) => search === "" && moderates(group))
  const found = useInfiniteQuery(directoryQuery(api, search.trim(), true)).data?.pages[0]?.items ?? []
  const all = [...own, ...found.filter((group) => !group.suspended && own.every(({ id }) => id !== group.id))]
  const offered = all.slice(0, offeredMax).map((one) => ({ id: one.id, name: nameOf(one), username: one.username }))
  const shown = [...offered, ...chosen.filter((group) => offered.every(({ id }) => id !== group.id))]
  return (shown.length > 0 || search !== "") && (
    <fieldset className="field">
      <legend>{texts.groupsForAll}</legend>
      {(all.length > offeredMax || search !== "") && (
        <SearchField label={texts.findGroup} value={search} onChange={setSearch} />
      )}
      <div className="invitee-columns">
        {shown.map((group) => (
          <label key={group.id} className="choice">
            <input
              type="checkbox"
              checked={chosen.some(({ id }) => id === group.id)}
              onChange={({ target }) =>
                onChange(target.checked ? [...chosen, group] : chosen.filter(({ id }) => id !== group.id))}
            />
            <span dir="auto">
              {group.name} <bdi className="field-hint">@{group.username}</bdi>
            </span>
          </label>
        ))}
      </div>
    </fieldset>
  )
}
