/** Who can see a post, in which language it is, and when it appears. */
import type { ReactNode } from "react"
import { isId } from "../api/Ids.ts"
import type { Visibility } from "../audience/Visibility.ts"
import type { Audience } from "../groups/Audience.tsx"
import { useGroupTexts } from "../groups/Texts.ts"
import { useNow } from "../parts/Time.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { useLocale, useWords } from "../words/Words.ts"
import { type Draft, withComment } from "./drafts/Draft.ts"
import { localTime } from "./drafts/Schedule.ts"
import { languagesFor } from "./Languages.ts"

interface VisibilityChoiceProps {
  readonly draft: Draft
  readonly audience: Audience
  /** A published post keeps its visibility. */
  readonly isFixed: boolean
  readonly onChange: (changes: Pick<Draft, "group" | "visibility">) => void
}

/** The choices are visibilities, and ids of groups. */
export const VisibilityChoice = ({ audience, draft, isFixed, onChange }: VisibilityChoiceProps): ReactNode => {
  const { words } = useLocale()
  const texts = useGroupTexts()
  const { groups, isGone } = audience
  // A comment that is published, or whose parent no longer takes comments.
  const visibilities = draft.visibility === "comment" ? withComment : audience.visibilities
  const choose = (value: string): void =>
    onChange(
      isId(value) ? { group: value, visibility: undefined } : { group: undefined, visibility: value as Visibility }
    )
  const isUnknown = draft.group !== undefined && audience.group === undefined
  return (
    <label className="select">
      <span>{words.write.visibility}</span>
      <select
        value={draft.group ?? draft.visibility}
        disabled={isFixed || (visibilities.length === 0 && groups.length <= 1)}
        onChange={(event) => choose(event.target.value)}
      >
        {visibilities.map((one) => <option key={one} value={one}>{words.visibility[one]}</option>)}
        {isUnknown && <option value={draft.group}>{isGone ? texts.goneName : "…"}</option>}
        {groups.length > 0 && (
          <optgroup label={words.group.title}>
            {groups.map((group) => <option key={group.id} value={group.id}>{nameOf(group)}</option>)}
          </optgroup>
        )}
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
      <span>{words.write.language}</span>
      <select value={value} onChange={(event) => onChange(event.target.value)}>
        {languagesFor(code, [value, ...navigator.languages]).map((one) => (
          <option key={one.code} value={one.code}>{one.name}</option>
        ))}
      </select>
    </label>
  )
}

export const TimeField = (
  { isTooSoon, onChange, value }: {
    readonly value: string
    readonly isTooSoon: boolean
    readonly onChange: (time: string) => void
  }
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
      {isTooSoon && <span className="problem">{words.tooSoon}</span>}
    </label>
  )
}
