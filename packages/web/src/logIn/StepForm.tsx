/** A form in a dialog that changes how one logs in. */
import { type ReactNode, type SubmitEvent, useState } from "react"
import { Refused } from "../api/OwnAccount.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { PasswordField } from "../settings/account/PasswordField.tsx"
import { preferencesOf } from "../settings/Texts.ts"
import { useTexts } from "../words/Areas.ts"
import { secondFactor } from "../words/en/secondFactor.ts"
import { useWords } from "../words/Words.ts"

export type Fields = Readonly<Record<string, FormDataEntryValue>>

interface Props {
  /** The text of the button. */
  readonly action: string
  readonly asksPassword?: boolean
  readonly onSubmit: (fields: Fields) => Promise<unknown>
  readonly children?: ReactNode
}

interface Problems {
  readonly password?: string
  readonly other?: string
}

export const StepForm = ({ action, asksPassword = true, children, onSubmit }: Props): ReactNode => {
  const words = useWords()
  const { passwords } = preferencesOf(words).account
  const texts = useTexts("secondFactor", secondFactor)
  const [problems, setProblems] = useState<Problems>({})
  const [isSending, setSending] = useState(false)
  const problemsOf = (error: unknown): Problems => {
    if (!(error instanceof Refused)) return { other: explainFailure(error, words) }
    if ("password" in error.details) return { password: passwords.wrong }
    return { other: "otp" in error.details ? texts.wrongCode : explainFailure(error, words) }
  }
  const submit = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    setSending(true)
    setProblems({})
    onSubmit(Object.fromEntries(new FormData(event.currentTarget)))
      .catch((error: unknown) => setProblems(problemsOf(error)))
      .finally(() => setSending(false))
  }
  return (
    <form className="dialog-body form" onSubmit={submit}>
      {children}
      {asksPassword && <PasswordField name="password" label={passwords.current} problem={problems.password} />}
      {problems.other !== undefined && <p className="field-error" role="alert">{problems.other}</p>}
      <p className="form-actions">
        <button className="button button-main" disabled={isSending}>{action}</button>
      </p>
    </form>
  )
}
