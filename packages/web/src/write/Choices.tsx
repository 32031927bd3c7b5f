/** Who can see a post, in which language it is, and when it appears. */
import type { ReactNode } from "react"
import { useNow } from "../parts/Time.tsx"
import { useLocale, useWords } from "../words/Words.ts"
import type { Visibility } from "./drafts/Draft.ts"
import { isTooSoon, localTime } from "./drafts/Schedule.ts"
import { languagesFor } from "./Languages.ts"

const visibilities: ReadonlyArray<Visibility> = ["public", "unlisted", "private", "direct"]

interface VisibilityChoiceProps {
  readonly value: Visibility
  /** A published post keeps its visibility. */
  readonly isFixed: boolean
  readonly onChange: (visibility: Visibility) => void
}

export const VisibilityChoice = ({ isFixed, onChange, value }: VisibilityChoiceProps): ReactNode => {
  const { words } = useLocale()
  return (
    <label className="select">
      <span className="hidden">{words.write.visibility}</span>
      <select value={value} disabled={isFixed} onChange={(event) => onChange(event.target.value as Visibility)}>
        {visibilities.map((one) => <option key={one} value={one}>{words.visibility[one]}</option>)}
      </select>
    </label>
  )
}

export const LanguageChoice = (
  { onChange, value }: { readonly value: string; readonly onChange: (language: string) => void }
): ReactNode => {
  const { code, words } = useLocale()
  return (
    <label className="select">
      <span className="hidden">{words.write.language}</span>
      <select value={value} onChange={(event) => onChange(event.target.value)}>
        {languagesFor(code, [value, ...navigator.languages]).map((one) => (
          <option key={one.code} value={one.code}>{one.name}</option>
        ))}
      </select>
    </label>
  )
}

export const TimeField = (
  { onChange, value }: { readonly value: string; readonly onChange: (time: string) => void }
): ReactNode => {
  const words = useWords().write
  const now = useNow()
  return (
    <label className="field time-field">
      <span>{words.addTime}</span>
      <input
        type="datetime-local"
        className="input"
        required
        value={value}
        min={localTime(now)}
        onChange={(event) => onChange(event.target.value)}
      />
      {isTooSoon(value, now) && <span className="problem">{words.tooSoon}</span>}
    </label>
  )
}
