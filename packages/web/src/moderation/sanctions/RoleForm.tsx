/** Changes the role of an account, for those whose role allows it. */
import * as Roles from "@rookery/domain/accounts/Roles"
import { type ReactNode, type SubmitEvent, useId, useState } from "react"
import { useAdmin } from "../../api/Admin.ts"
import { useApi } from "../../api/ApiContext.ts"
import { isMissing } from "../../api/Errors.ts"
import { useMe } from "../../auth/Accounts.ts"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import { say } from "../../parts/Messages.tsx"
import { useTexts } from "../../words/Areas.ts"
import { sanctions } from "../../words/en/sanctions.ts"
import { useWords } from "../../words/Words.ts"
import { moderationOf } from "../Texts.ts"
import { useOwnRole } from "./useOwnRole.ts"

/** Without `account`, the form asks for a username. */
export const RoleForm = (
  { account }: { readonly account?: { readonly id: string; readonly role: Roles.Role } }
): ReactNode => {
  const words = useWords()
  const texts = useTexts("sanctions", sanctions)
  const api = useApi()
  const call = useAdmin()
  const own = useOwnRole()
  const me = useMe()
  const field = useId()
  const [problem, setProblem] = useState<string>()
  const target = account !== undefined && account.id === me?.id ? "self" : account?.role ?? "none"
  const choices = Roles.all.filter((role) => Roles.mayAppoint(own, target, role) || role === account?.role)
  if (!Roles.mayAppoint(own, target, "none")) return null
  const save = async (form: FormData): Promise<void> => {
    const { id } = account ?? await api.v1.accounts.lookup({ acct: String(form.get("username")).trim() })
    await call("PUT", `accounts/${id}/role`, { role: form.get("role") })
    say(words.saved)
  }
  const submit = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    setProblem(undefined)
    save(new FormData(event.currentTarget)).catch((error: Error) =>
      setProblem(isMissing(error) ? moderationOf(words).noPeople : explainFailure(error, words))
    )
  }
  return (
    <form className="form" onSubmit={submit}>
      {account === undefined && (
        <div className="field">
          <label htmlFor={`${field}-name`}>{texts.username}</label>
          <input id={`${field}-name`} className="input" name="username" required autoCapitalize="none" dir="ltr" />
        </div>
      )}
      <div className="field">
        <label htmlFor={field}>{texts.role}</label>
        <select
          key={choices.join()}
          id={field}
          className="input"
          name="role"
          defaultValue={account?.role ?? "moderator"}
        >
          {choices.map((role) => (
            <option key={role} value={role}>{role === "none" ? texts.member : words.setup.roles[role]}</option>
          ))}
        </select>
      </div>
      {problem !== undefined && <p className="field-error" role="alert">{problem}</p>}
      <p className="form-actions">
        <button className="button">{texts.setRole}</button>
      </p>
    </form>
  )
}
