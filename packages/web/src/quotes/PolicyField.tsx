/** The choice of who can quote, in the settings and in a dialog. */
import { quotePolicies } from "@rookery/domain/quotes/QuotePolicy"
import type { ReactNode } from "react"
import { useTexts } from "../words/Areas.ts"
import { quotes } from "../words/en/quotes.ts"
import type { QuotePolicy } from "./Quoted.ts"

interface PolicyFieldProps {
  /** By default it speaks of new posts. */
  readonly legend?: string
  readonly value: QuotePolicy | undefined
  /** Without it, `value` is only the first choice, and the form has the last one as `quote-policy`. */
  readonly onChange?: (policy: QuotePolicy) => void
}

export const PolicyField = ({ legend, onChange, value }: PolicyFieldProps): ReactNode => {
  const texts = useTexts("quotes", quotes)
  return (
    <fieldset className="field">
      <legend>{legend ?? texts.newPosts}</legend>
      {quotePolicies.map((policy) => (
        <label key={policy} className="choice">
          <input
            type="radio"
            name="quote-policy"
            value={policy}
            {...(onChange === undefined
              ? { defaultChecked: value === policy }
              : { checked: value === policy, onChange: () => onChange(policy) })}
          />
          <span>{texts.policies[policy]}</span>
        </label>
      ))}
    </fieldset>
  )
}
