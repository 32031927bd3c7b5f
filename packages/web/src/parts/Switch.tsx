/** A setting that is on or off, and is saved at once. */
import type { ReactNode } from "react"

interface SwitchProps {
  readonly label: string
  readonly hint?: string
  /** For a switch that is saved with its form. */
  readonly name?: string
  readonly isDisabled?: boolean
  readonly isOn: boolean
  readonly onChange: (isOn: boolean) => void
}

export const Switch = ({ hint, isDisabled, isOn, label, name, onChange }: SwitchProps): ReactNode => (
  <label className="switch">
    <span>{label}{hint !== undefined && <span className="field-hint">{hint}</span>}</span>
    <input
      type="checkbox"
      name={name}
      checked={isOn}
      disabled={isDisabled}
      onChange={(event) => onChange(event.target.checked)}
    />
  </label>
)
