/** Asks how far to narrow the audience of published posts. Nothing is chosen at first, since there is no undo. */
import { type Target, targets } from "@rookery/domain/posts/NarrowingTargets"
import { type ReactNode, type SubmitEvent, useState } from "react"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { useWords } from "../words/Words.ts"
import { useAudienceTexts, useReaders } from "./Texts.ts"
import type { Visibility } from "./Visibility.ts"

/** Empty for messages and comments, which keep their audience. */
export const narrowerThan = (visibility: Visibility): ReadonlyArray<Target> => {
  const at = ["public", ...targets].indexOf(visibility)
  return at < 0 ? [] : targets.slice(at)
}

interface NarrowFormProps {
  readonly from: Visibility
  readonly hint: string
  readonly onNarrow: (to: Target, fields: FormData) => Promise<void>
  readonly onClose: () => void
  /** Further fields, which depend on the choice. */
  readonly children?: (chosen: Target) => ReactNode
}

export const NarrowForm = ({ children, from, hint, onClose, onNarrow }: NarrowFormProps): ReactNode => {
  const words = useWords()
  const texts = useAudienceTexts()
  const readers = useReaders()
  const [chosen, setChosen] = useState<Target>()
  const [state, setState] = useState<{ readonly isBusy?: true; readonly problem?: string }>({})
  const submit = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    if (chosen === undefined) return
    setState({ isBusy: true })
    onNarrow(chosen, new FormData(event.currentTarget))
      .then(onClose, (error: unknown) => setState({ problem: explainFailure(error, words) }))
  }
  return (
    <form className="dialog-body" onSubmit={submit}>
      <fieldset className="field">
        <legend className="hidden">{words.write.visibility}</legend>
        {narrowerThan(from).map((one) => (
          <label key={one} className="choice">
            <input type="radio" name="visibility" checked={one === chosen} onChange={() => setChosen(one)} />
            <span>
              {words.visibility[one]}
              <span className="field-hint">{readers[one]}</span>
            </span>
          </label>
        ))}
      </fieldset>
      {chosen !== undefined && children?.(chosen)}
      <p className="quiet">{hint}</p>
      <p>
        <strong>{texts.noUndo}</strong>
      </p>
      {state.problem !== undefined && <p className="problem" role="alert">{state.problem}</p>}
      <p className="form-actions">
        <button className="button button-destroy" disabled={chosen === undefined || state.isBusy}>{texts.limit}</button>
        <button type="button" className="button" onClick={onClose}>{words.cancel}</button>
      </p>
    </form>
  )
}
