/** A form in a dialog that changes how one logs in. */
import { type ReactNode, useState } from "react"
import { Refused } from "../api/OwnAccount.ts"
import { PasswordField } from "../settings/account/PasswordField.tsx"
import { preferencesOf } from "../settings/Texts.ts"
import { KeptForm, Submit } from "../unsent/KeptForm.tsx"
import { useTexts } from "../words/Areas.ts"
import { secondFactor } from "../words/en/secondFactor.ts"
import { useWords } from "../words/Words.ts"

export type Fields = Readonly<Record<string, FormDataEntryValue>>

interface Props {
  /** The text of the button. */
  readonly action: string
  /** As in `KeptForm`, for a step with a field that is no secret. */
  readonly name?: string
  readonly asksPassword?: boolean
  readonly onSubmit: (fields: Fields) => Promise<unknown>
  readonly children?: ReactNode
}

const isAbout = (field: string, error: unknown): boolean => error instanceof Refused && field in error.details

export const StepForm = ({ action, asksPassword = true, children, name = "log-in", onSubmit }: Props): ReactNode => {
  const words = useWords()
  const { passwords } = preferencesOf(words).account
  const texts = useTexts("secondFactor", secondFactor)
  const [wrongPassword, setWrongPassword] = useState<string>()
  const save = (fields: FormData): Promise<unknown> => {
    setWrongPassword(undefined)
    return onSubmit(Object.fromEntries(fields)).catch((error: unknown) => {
      if (!isAbout("password", error)) throw error
      setWrongPassword(passwords.wrong)
      return false
    })
  }
  const explain = (error: unknown): string | undefined => isAbout("otp", error) ? texts.wrongCode : undefined
  return (
    <KeptForm name={name} className="dialog-body form" save={save} explain={explain}>
      {children}
      {asksPassword && <PasswordField name="password" label={passwords.current} problem={wrongPassword} />}
      <Submit action={action} />
    </KeptForm>
  )
}
