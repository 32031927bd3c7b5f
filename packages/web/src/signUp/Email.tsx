/** One's e-mail address, in the settings of the account. */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useOwnAccount } from "../api/OwnAccount.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { PasswordField } from "../settings/account/PasswordField.tsx"
import { useConfirmed } from "../settings/account/useConfirmed.ts"
import { KeptForm, Submit } from "../unsent/KeptForm.tsx"
import { isolated } from "../words/Grammar.ts"
import { useWords } from "../words/Words.ts"
import { TextField } from "./Parts.tsx"
import { useSignUpTexts } from "./Texts.ts"

export const Email = (): ReactNode => {
  const words = useWords()
  const { email: texts } = useSignUpTexts()
  const call = useOwnAccount()
  const { data } = useQuery({ queryKey: ["own account", "email"], queryFn: () => call("GET", "/email") })
  const { problems, save } = useConfirmed("/email", {
    ERR_BLOCKED: texts.blocked,
    ERR_INVALID: texts.invalid,
    ERR_TAKEN: texts.taken
  })
  const cancel = (): void => void call("DELETE", "/email").catch((error: unknown) => say(explainFailure(error, words)))
  return (
    <section className="setting">
      <h2>{texts.title}</h2>
      {data?.email && (
        <p>
          <bdi>{data.email}</bdi>
        </p>
      )}
      {data?.unconfirmed_email && (
        <>
          <p className="quiet">{texts.waiting(isolated(data.unconfirmed_email))}</p>
          <button type="button" className="button" onClick={cancel}>{texts.cancel}</button>
        </>
      )}
      <KeptForm name="email" className="form account-form" clears save={save} onSaved={() => say(words.saved)}>
        <TextField label={texts.next} name="email" type="email" dir="ltr" autoComplete="email" required />
        {problems["email"] !== undefined && <p className="field-error" role="alert">{problems["email"]}</p>}
        <PasswordField name="password" label={texts.password} problem={problems["password"]} />
        <Submit action={texts.change} className="button" />
      </KeptForm>
    </section>
  )
}
