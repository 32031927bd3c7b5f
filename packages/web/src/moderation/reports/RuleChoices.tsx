/** The rules that a report cites. */
import type { ReactNode } from "react"
import { useTexts } from "../../words/Areas.ts"
import { reports } from "../../words/en/reports.ts"

interface RuleChoicesProps {
  readonly rules: ReadonlyArray<{ readonly id: string; readonly text: string }>
  readonly chosen: ReadonlyArray<string>
  readonly onChange: (chosen: ReadonlyArray<string>) => void
}

/** Its form cannot be sent until one is chosen. */
export const RuleChoices = ({ chosen, onChange, rules }: RuleChoicesProps): ReactNode => (
  <fieldset className="field">
    <legend>{useTexts("reports", reports).whichRules}</legend>
    {rules.map(({ id, text }) => (
      <label key={id} className="choice">
        <input
          type="checkbox"
          name="rule"
          value={id}
          required={chosen.length === 0}
          checked={chosen.includes(id)}
          onChange={({ target }) => onChange(target.checked ? [...chosen, id] : chosen.filter((one) => one !== id))}
        />
        <span dir="auto">{text}</span>
      </label>
    ))}
  </fieldset>
)
