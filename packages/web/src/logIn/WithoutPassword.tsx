/** Stands in for the field of the current password, if the account has none or must use single sign-on. */
import type { ReactNode } from "react"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { useTexts } from "../words/Areas.ts"
import { secondFactor } from "../words/en/secondFactor.ts"
import { useWords } from "../words/Words.ts"
import { isLinked, type Methods } from "./useMethods.ts"
import { useProvider } from "./useProvider.ts"

interface Props {
  readonly state: Methods
  /** Whether the server has just refused the form for lack of a confirmation. */
  readonly isRefused: boolean
}

export const WithoutPassword = ({ isRefused, state }: Props): ReactNode => {
  const texts = useTexts("secondFactor", secondFactor)
  const words = useWords()
  const openProvider = useProvider()
  if (state.confirmed && !isRefused) return <p className="quiet">{texts.confirmed}</p>
  const provider = isLinked(state) ? state.provider : null
  const hint = state.has_password ? texts.requirement.confirmFirst : texts.confirmFirst
  return (
    <div className="field">
      <p className={isRefused ? "field-error" : "quiet"} role={isRefused ? "alert" : undefined}>
        {provider === null ? texts.needsPassword : hint}
      </p>
      {provider !== null && (
        <div>
          <button
            type="button"
            className="button"
            onClick={() => void openProvider("confirm").catch((error: unknown) => say(explainFailure(error, words)))}
          >
            {texts.confirmWith(provider.name)}
          </button>
        </div>
      )}
    </div>
  )
}
