/** Lets an admin help somebody who has lost all second factors. */
import { MastoHttpError } from "masto"
import type { ReactNode } from "react"
import { useAdmin } from "../api/Admin.ts"
import { useMe } from "../auth/Accounts.ts"
import { isAdmin } from "../auth/Roles.ts"
import { ask } from "../parts/Ask.tsx"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { useOwnAccount } from "../settings/useOwnAccount.ts"
import { useTexts } from "../words/Areas.ts"
import { secondFactor } from "../words/en/secondFactor.ts"
import { useWords } from "../words/Words.ts"

export const ResetFactors = ({ id }: { readonly id: string }): ReactNode => {
  const texts = useTexts("secondFactor", secondFactor)
  const words = useWords()
  const { setup } = words
  const call = useAdmin()
  const me = useMe()
  if (!isAdmin(useOwnAccount().data) || me?.id === id) return null
  const reset = (): void =>
    void call("POST", `accounts/${id}/reset_second_factors`).then(
      ({ data }) => {
        say(data.changed ? texts.wasReset : texts.hadNone)
      },
      (error: unknown) =>
        say(
          error instanceof MastoHttpError && error.statusCode === 403 ? setup.notForRole : explainFailure(error, words)
        )
    )
  const question = { text: texts.resetMeaning, yes: texts.reset, no: texts.cancel }
  return <button type="button" className="button" onClick={() => ask(question, reset)}>{texts.reset}</button>
}
