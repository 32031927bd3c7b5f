/** Changes a person's username, for admins. */
import { type ReactNode, type SubmitEvent, useId, useState } from "react"
import { useAdmin } from "../../api/Admin.ts"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import { say } from "../../parts/Messages.tsx"
import { useTexts } from "../../words/Areas.ts"
import { sanctions } from "../../words/en/sanctions.ts"
import { useWords } from "../../words/Words.ts"

export const RenameForm = ({ id }: { readonly id: string }): ReactNode => {
  const words = useWords()
  const texts = useTexts("sanctions", sanctions)
  const call = useAdmin()
  const field = useId()
  const [problem, setProblem] = useState<string>()
  const submit = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    setProblem(undefined)
    const form = new FormData(event.currentTarget)
    const username = String(form.get("username")).trim().replace(/^@/, "")
    call("POST", `accounts/${id}/rename`, { username, redirect: form.has("redirect") }).then(
      () => say(words.saved),
      (error: Error) => setProblem(explainFailure(error, words))
    )
  }
  return (
    <form className="form" onSubmit={submit}>
      <div className="field">
        <label htmlFor={field}>{texts.newUsername}</label>
        <input
          id={field}
          className="input"
          name="username"
          required
          autoCapitalize="none"
          autoComplete="off"
          dir="ltr"
          aria-describedby={`${field}-hint`}
        />
        <p id={`${field}-hint`} className="field-hint">{texts.renameHint}</p>
      </div>
      <label className="choice">
        <input type="checkbox" name="redirect" defaultChecked />
        <span>{texts.redirectOldNames}</span>
      </label>
      {problem !== undefined && <p className="field-error" role="alert">{problem}</p>}
      <p className="form-actions">
        <button className="button">{texts.rename}</button>
      </p>
    </form>
  )
}
