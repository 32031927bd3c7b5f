/** The poll of a draft. */
import type { ReactNode } from "react"
import { limitedTo } from "../LimitedTo.ts"
import { Icon } from "../parts/Icon.tsx"
import { directionOfField } from "../posts/Direction.ts"
import { useLocale } from "../words/Words.ts"
import { type DraftPoll, hasEqualOptions } from "../write/drafts/Draft.ts"
import { WriteIcon } from "../write/Icons.tsx"
import type { Limits } from "../write/Limits.ts"

interface PollFieldsProps {
  readonly poll: DraftPoll
  readonly limits: Limits
  /** Whether people may have voted already. */
  readonly isPublished: boolean
  readonly hasQuestion: boolean
  readonly onChange: (poll: DraftPoll) => void
}

const units = { minute: 60, hour: 3_600, day: 86_400 } as const

const durations: ReadonlyArray<readonly [count: number, unit: keyof typeof units]> = [
  [5, "minute"],
  [30, "minute"],
  [1, "hour"],
  [6, "hour"],
  [1, "day"],
  [3, "day"],
  [7, "day"],
  [30, "day"]
]

export const PollFields = ({ hasQuestion, isPublished, limits, onChange, poll }: PollFieldsProps): ReactNode => {
  const { code, words: { refusals, write: words } } = useLocale()
  const { endsAt, hidesTotals, isMultiple, options, seconds } = poll
  const setOption = (i: number, text: string): void => onChange({ ...poll, options: options.with(i, text) })
  return (
    <fieldset className="draft-poll">
      <legend className="hidden">{words.addPoll}</legend>
      {!hasQuestion && <p className="field-hint">{words.pollQuestion}</p>}
      {options.map((option, i) => (
        <div key={i} className="draft-option">
          <input
            className="input"
            value={option}
            dir={directionOfField(option)}
            {...limitedTo(limits.optionCharacters)}
            aria-label={words.option(i + 1)}
            placeholder={words.option(i + 1)}
            onChange={(event) => setOption(i, event.target.value)}
          />
          {options.length > 2 && (
            <button
              type="button"
              className="button-icon"
              aria-label={words.removeOption(i + 1)}
              onClick={() => onChange({ ...poll, options: options.toSpliced(i, 1) })}
            >
              <Icon name="x" />
            </button>
          )}
        </div>
      ))}
      {hasEqualOptions(poll) && <p className="field-error" role="alert">{refusals.codes.poll_options}</p>}
      {options.length < limits.options && (
        <button
          type="button"
          className="button-quiet with-icon"
          onClick={() => onChange({ ...poll, options: [...options, ""] })}
        >
          <WriteIcon name="plus" />
          {words.addOption}
        </button>
      )}
      <div className="draft-choices">
        <label className="select">
          <span>{words.runs}</span>
          <select
            value={endsAt === undefined ? seconds : ""}
            onChange={(event) => onChange({ ...poll, seconds: Number(event.target.value), endsAt: undefined })}
          >
            {endsAt !== undefined && (
              <option value="">
                {new Intl.DateTimeFormat(code, { dateStyle: "medium", timeStyle: "short" }).format(new Date(endsAt))}
              </option>
            )}
            {durations.map(([count, unit]) => (
              <option key={count * units[unit]} value={count * units[unit]}>
                {new Intl.NumberFormat(code, { style: "unit", unit, unitDisplay: "long" }).format(count)}
              </option>
            ))}
          </select>
        </label>
        <label className="check">
          <input
            type="checkbox"
            checked={isMultiple}
            onChange={(event) => onChange({ ...poll, isMultiple: event.target.checked })}
          />
          {words.severalChoices}
        </label>
        <label className="check">
          <input
            type="checkbox"
            checked={hidesTotals}
            onChange={(event) => onChange({ ...poll, hidesTotals: event.target.checked })}
          />
          {words.hiddenTotals}
        </label>
      </div>
      {isPublished && <p className="quiet">{words.votesRestart}</p>}
    </fieldset>
  )
}
