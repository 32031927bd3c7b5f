/** Lets an admin confirm a new account, or have a link for a new password mailed to a member. */
import * as Roles from "@rookery/domain/accounts/Roles"
import { useQuery } from "@tanstack/react-query"
import { MastoHttpError } from "masto"
import type { ReactNode } from "react"
import { useAdmin } from "../api/Admin.ts"
import { useApi } from "../api/ApiContext.ts"
import { roleOf } from "../auth/Roles.ts"
import { adminAccountQuery } from "../moderation/sanctions/Queries.ts"
import { useOwnRole } from "../moderation/sanctions/useOwnRole.ts"
import { ask } from "../parts/Ask.tsx"
import { codeOf, explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { useWords } from "../words/Words.ts"
import { useSignUpTexts } from "./Texts.ts"

export const MemberHelp = ({ id }: { readonly id: string }): ReactNode => {
  const words = useWords()
  const { cancel, setup } = words
  const { help: texts } = useSignUpTexts()
  const call = useAdmin()
  const own = useOwnRole()
  const { data: account } = useQuery(adminAccountQuery(useApi(), id))
  if (account === undefined) return null
  const { approved, confirmed, email } = account
  const may = Roles.isAtLeast(own, "admin") && Roles.maySanction(own, roleOf(account.role)) && !account.account.group
  const run =
    (
      verb: "confirm" | "send_password_reset",
      params: object,
      done: string,
      refusals: Readonly<Record<number, string>>
    ) =>
    (): void =>
      void call("POST", `accounts/${id}/${verb}`, params).then(() => say(done), (error: unknown) => {
        const status = error instanceof MastoHttpError ? error.statusCode : 0
        const known = codeOf(error) === "sso_required" ? undefined : refusals[status]
        say(status === 403 ? setup.notForRole : known ?? explainFailure(error, words))
      })
  const confirm = run("confirm", { email }, texts.confirmed, { 409: texts.otherAddress })
  const reset = run("send_password_reset", {}, texts.linkSent, {
    409: texts.noAddress,
    422: texts.noMail,
    429: texts.tooOften
  })
  const button = (yes: string, text: string, act: () => void): ReactNode => (
    <button type="button" className="button" onClick={() => ask({ text, yes, no: cancel, isSafe: true }, act)}>
      {yes}
    </button>
  )
  if (confirmed) return may && approved && button(texts.sendLink, texts.sendLinkMeaning, reset)
  return (
    <>
      <p>{texts.waits}</p>
      {may && button(texts.confirm, texts.confirmMeaning(email), confirm)}
    </>
  )
}
