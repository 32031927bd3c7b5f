/** The words of a filter, where it applies, what it does, and for how long. */
import {
  type FilterAction,
  filterActions,
  type FilterContext,
  filterContexts,
  titleMax
} from "@rookery/domain/filters/Filters"
import * as TextLength from "@rookery/domain/text/TextLength"
import type { ReactNode } from "react"
import type { Filter } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { limitedTo } from "../LimitedTo.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { focusAtOnce } from "../parts/Focus.ts"
import { say } from "../parts/Messages.tsx"
import { preferencesOf } from "../settings/Texts.ts"
import { KeptForm, Submit } from "../unsent/KeptForm.tsx"
import * as Times from "../words/Times.ts"
import { useLocale } from "../words/Words.ts"
import { changesOf, linesOf, nameOf, titleOf } from "./Keywords.ts"

/** Seconds; 0 is without end. */
const durations = [0, 3_600, 86_400, 604_800, 2_592_000] as const

interface FilterFormProps {
  /** Undefined for a new filter. */
  readonly filter?: Filter | undefined
  readonly onClose: () => void
}

/** Reads the form. Without a name, the words are the name. */
const valuesOf = (form: FormData, before: Filter | undefined) => {
  const lines = linesOf(String(form.get("words")))
  const title = String(form.get("title")).trim()
  const duration = form.get("duration")
  return {
    title: title === "" ? titleOf(lines) : TextLength.cut(title, titleMax),
    context: form.getAll("context") as Array<FilterContext>,
    filterAction: form.get("action") as FilterAction,
    keywordsAttributes: changesOf(before?.keywords ?? [], lines, form.has("whole")),
    // An empty choice leaves the end as it is.
    ...(duration === "" ? {} : { expiresIn: duration === "0" ? null : Number(duration) })
  }
}

export default function FilterForm({ filter, onClose }: FilterFormProps): ReactNode {
  const { code, words } = useLocale()
  const texts = preferencesOf(words).filters
  const api = useApi()
  const save = (form: FormData): PromiseLike<unknown> => {
    const values = valuesOf(form, filter)
    return filter === undefined ? api.v2.filters.create(values) : api.v2.filters.$select(filter.id).update(values)
  }
  const remove = (): void =>
    void api.v2.filters.$select(filter!.id).remove().then(
      onClose,
      (error: unknown) => say(explainFailure(error, words))
    )
  return (
    <KeptForm name={`filters/${filter?.id ?? "new"}`} className="dialog-body form" save={save} onSaved={onClose}>
      <div className="field">
        <label htmlFor="filter-words">{texts.words}</label>
        <textarea
          id="filter-words"
          className="input"
          name="words"
          required
          defaultValue={filter?.keywords.map(({ keyword }) => keyword).join("\n")}
          aria-describedby="filter-words-hint"
          dir="auto"
          ref={filter === undefined ? focusAtOnce : null}
        />
        <p id="filter-words-hint" className="field-hint">{texts.wordsHint}</p>
        <label className="choice">
          <input
            type="checkbox"
            name="whole"
            defaultChecked={filter?.keywords.every(({ wholeWord }) => wholeWord) ?? true}
          />
          <span>{texts.wholeWords}</span>
        </label>
      </div>
      <fieldset className="field">
        <legend>{texts.action}</legend>
        {filterActions.map((action) => (
          <label key={action} className="choice">
            <input
              type="radio"
              name="action"
              value={action}
              defaultChecked={action === (filter?.filterAction ?? "warn")}
            />
            <span>{texts.actions[action]}</span>
          </label>
        ))}
      </fieldset>
      <fieldset className="field">
        <legend>{texts.where}</legend>
        {filterContexts.map((context) => (
          <label key={context} className="choice">
            <input
              type="checkbox"
              name="context"
              value={context}
              defaultChecked={filter?.context.includes(context) ?? true}
            />
            <span>{texts.contexts[context]}</span>
          </label>
        ))}
      </fieldset>
      <div className="field">
        <label htmlFor="filter-duration">{texts.until}</label>
        <select id="filter-duration" className="input" name="duration" defaultValue={filter?.expiresAt ? "" : "0"}>
          {filter?.expiresAt && <option value="">{texts.ends(Times.full(Date.parse(filter.expiresAt), code))}</option>}
          {durations.map((seconds) => <option key={seconds} value={seconds}>{texts.durations[seconds]}</option>)}
        </select>
      </div>
      <div className="field">
        <label htmlFor="filter-title">{texts.name}</label>
        <input
          id="filter-title"
          className="input"
          name="title"
          {...limitedTo(titleMax)}
          defaultValue={filter && nameOf(filter)}
          aria-describedby="filter-title-hint"
          dir="auto"
          autoComplete="off"
        />
        <p id="filter-title-hint" className="field-hint">{texts.nameHint}</p>
      </div>
      <Submit action={words.save}>
        {filter !== undefined && (
          <button type="button" className="button button-danger" onClick={remove}>{texts.remove}</button>
        )}
      </Submit>
    </KeptForm>
  )
}
