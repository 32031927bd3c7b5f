/** The settings of a list, for a new one and to change one. */
import { repliesPolicies, type RepliesPolicy, titleMax } from "@rookery/domain/lists/Lists"
import { useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { List } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { whenFresh } from "../api/Reloading.ts"
import { limitedTo } from "../LimitedTo.ts"
import { KeptForm, Submit } from "../unsent/KeptForm.tsx"
import { useWords } from "../words/Words.ts"
import { listsOf } from "./Texts.ts"

interface ListFormProps {
  /** Undefined for a new list. */
  readonly list?: List
  readonly onSaved: (list: List) => void
}

export default function ListForm({ list, onSaved }: ListFormProps): ReactNode {
  const words = useWords()
  const api = useApi()
  const queries = useQueryClient()
  const save = async (form: FormData): Promise<List> => {
    const settings = {
      title: String(form.get("title")).trim(),
      repliesPolicy: form.get("replies") as RepliesPolicy,
      exclusive: form.has("exclusive")
    }
    const sent = list === undefined ? api.v1.lists.create(settings) : api.v1.lists.$select(list.id).update(settings)
    const saved = await sent
    await whenFresh(queries)
    return saved
  }
  return (
    <KeptForm name={`lists/${list?.id ?? "new"}`} save={save} onSaved={onSaved}>
      <div className="field">
        <label htmlFor="list-title">{listsOf(words).name}</label>
        <input
          id="list-title"
          className="input"
          name="title"
          required
          pattern=".*\S.*"
          {...limitedTo(titleMax)}
          defaultValue={list?.title}
          placeholder={listsOf(words).namePlaceholder}
          dir="auto"
          autoComplete="off"
        />
      </div>
      <fieldset className="field">
        <legend>{listsOf(words).replies}</legend>
        {repliesPolicies.map((policy) => (
          <label key={policy} className="choice">
            <input
              type="radio"
              name="replies"
              value={policy}
              defaultChecked={policy === (list?.repliesPolicy ?? "list")}
            />
            <span>{listsOf(words).repliesPolicy[policy]}</span>
          </label>
        ))}
      </fieldset>
      <label className="switch">
        <span>
          {listsOf(words).exclusive}
          <span className="field-hint">{listsOf(words).exclusiveHint}</span>
        </span>
        <input type="checkbox" name="exclusive" defaultChecked={list?.exclusive} />
      </label>
      <Submit action={list === undefined ? listsOf(words).create : words.save} />
    </KeptForm>
  )
}
