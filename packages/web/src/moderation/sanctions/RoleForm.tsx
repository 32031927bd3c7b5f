/** Changes the role of an account, for those whose role allows it. */
import * as Roles from "@rookery/domain/accounts/Roles"
import { type ReactNode, useId } from "react"
import { useAdmin } from "../../api/Admin.ts"
import { useApi } from "../../api/ApiContext.ts"
import { isMissing } from "../../api/Errors.ts"
import { useMe } from "../../auth/Accounts.ts"
import { say } from "../../parts/Messages.tsx"
import { KeptForm, Submit } from "../../unsent/KeptForm.tsx"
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

  const target = account !== undefined && account.id === me?.id ? "self" : account?.role ?? "none"
  const choices = Roles.all.filter((role) => Roles.mayAppoint(own, target, role) || role === account?.role)
  if (!Roles.mayAppoint(own, target, "none")) return null
  const save = async (form: FormData): Promise<void> => {
    const { id } = account ?? await api.v1.accounts.lookup({ acct: String(form.get("username")).trim() })
    await call("PUT", `accounts/${id}/role`, { role: form.get("role") })
    say(words.saved)
  }
  const explain = (error: unknown): string | undefined => isMissing(error) ? moderationOf(words).noPeople : undefined
  return (
    <KeptForm name={`role/${account?.id ?? ""}`} save={save} explain={explain}>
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
      <Submit action={texts.setRole} className="button" />
    </KeptForm>
  )
}
