import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useOwnAccount } from "../../api/OwnAccount.ts"
import { useMe } from "../../auth/Accounts.ts"
import { useMethods } from "../../logIn/useMethods.ts"
import { say } from "../../parts/Messages.tsx"
import { useWords } from "../../words/Words.ts"
import { preferencesOf } from "../Texts.ts"
import { PasswordField } from "./PasswordField.tsx"
import { useConfirmed } from "./useConfirmed.ts"

export const Password = (): ReactNode => {
  const { passwords } = preferencesOf(useWords()).account
  const me = useMe()
  const call = useOwnAccount()
  const { data: account } = useQuery({ queryKey: ["own account"], queryFn: () => call("GET", "") })
  const { isSending, problems, submitThen } = useConfirmed("/password")
  const submit = submitThen((form) => {
    form.reset()
    say(passwords.changed)
  })
  const use = useMethods().data?.password_use
  if (use === "linking" || use === "nothing") return null
  return (
    <section className="setting">
      <h2>{passwords.title}</h2>
      {account !== undefined && (
        <p className="quiet">
          {account.sends_mail && account.email !== null ? passwords.mailTo(account.email) : passwords.noMail}
        </p>
      )}
      <form className="form account-form" onSubmit={submit}>
        <input name="username" defaultValue={me?.acct} autoComplete="username" readOnly hidden />
        <PasswordField name="password" label={passwords.current} problem={problems["password"]} />
        <PasswordField
          name="new_password"
          label={passwords.next}
          hint={passwords.nextHint}
          isNew
          problem={problems["new_password"]}
        />
        <div>
          <button type="submit" className="button" disabled={isSending}>{passwords.change}</button>
        </div>
      </form>
    </section>
  )
}
