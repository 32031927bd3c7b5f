/** Changes a person's username, for admins. */
import { type ReactNode, useId } from "react"
import { useAdmin } from "../../api/Admin.ts"
import { say } from "../../parts/Messages.tsx"
import { KeptForm, Submit } from "../../unsent/KeptForm.tsx"
import { useTexts } from "../../words/Areas.ts"
import { sanctions } from "../../words/en/sanctions.ts"
import { useWords } from "../../words/Words.ts"

export const RenameForm = ({ id }: { readonly id: string }): ReactNode => {
  const words = useWords()
  const texts = useTexts("sanctions", sanctions)
  const call = useAdmin()
  const field = useId()
  const submit = (form: FormData): Promise<unknown> => {
    const username = String(form.get("username")).trim().replace(/^@/, "")
    return call("POST", `accounts/${id}/rename`, { username, redirect: form.has("redirect") })
  }
  return (
    <KeptForm name={`accounts/${id}/rename`} save={submit} onSaved={() => say(words.saved)}>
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
      <Submit action={texts.rename} className="button" />
    </KeptForm>
  )
}
