import { type ReactNode, useState } from "react"
import { useMe } from "../../auth/Accounts.ts"
import { removeWithDrafts } from "../../logIn/LogOut.ts"
import { navigate } from "../../navigation/History.ts"
import { say } from "../../parts/Messages.tsx"
import { useWords } from "../../words/Words.ts"
import { preferencesOf } from "../Texts.ts"
import { PasswordField } from "./PasswordField.tsx"
import { useConfirmed } from "./useConfirmed.ts"

/** `warning` is a further consequence. */
export const DeleteAccount = ({ warning }: { readonly warning?: string }): ReactNode => {
  const words = useWords()
  const { passwords, removal } = preferencesOf(words).account
  const me = useMe()
  const [isOpen, setOpen] = useState(false)
  const { isSending, problems, submitThen } = useConfirmed("/delete")
  const submit = submitThen(() => {
    say(removal.done)
    navigate("/")
    if (me !== undefined) removeWithDrafts(me.id)
  })
  return (
    <section className="setting">
      <h2>{removal.title}</h2>
      {!isOpen && (
        <button type="button" className="button button-danger" onClick={() => setOpen(true)}>{removal.open}</button>
      )}
      {isOpen && (
        <form className="form account-form" onSubmit={submit}>
          <p>{removal.meaning}</p>
          <p>{removal.name(`@${me?.acct ?? ""}`)}</p>
          {warning !== undefined && <p>{warning}</p>}
          <PasswordField name="password" label={passwords.current} problem={problems["password"]} />
          <div className="form-actions">
            <button type="submit" className="button button-danger-main" disabled={isSending}>{removal.confirm}</button>
            <button type="button" className="button" onClick={() => setOpen(false)}>{removal.cancel}</button>
          </div>
        </form>
      )}
    </section>
  )
}
