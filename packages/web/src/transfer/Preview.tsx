/** Says what a file contains and what its import will do, and asks before it starts. */
import { type ReactNode, useEffect, useId, useRef, useState } from "react"
import { useWords } from "../words/Words.ts"
import { type Action, itemsOf, type Plan } from "./Plan.ts"
import { useTransferTexts } from "./Texts.ts"

const namesShown = 8
const linesShown = 5
const lineLengthMax = 80

export const Names = ({ names }: { readonly names: ReadonlyArray<string> }): ReactNode => {
  const transfer = useTransferTexts()
  return (
    <ul className="import-names">
      {names.slice(0, namesShown).map((name) => (
        <li key={name}>
          <bdi>{name}</bdi>
        </li>
      ))}
      {names.length > namesShown && <li className="quiet">{transfer.andMore(names.length - namesShown)}</li>}
    </ul>
  )
}

/** Returns the names of entries as people know them. Ids of posts would tell them nothing. */
export const labelsOf = ({ content }: Plan, names: ReadonlyArray<string>): ReadonlyArray<string> => {
  const sign = content === "hashtags" ? "#" : content === "filters" ? "" : "@"
  return content === "posts" ? [] : [...new Set(names)].map((name) => sign + name)
}

const LeftOut = ({ plan: { elsewhere, unread } }: { readonly plan: Plan }): ReactNode => {
  const transfer = useTransferTexts()
  return (
    <>
      {elsewhere > 0 && <p className="quiet">{transfer.elsewhere(elsewhere)}</p>}
      {unread.length > 0 && (
        <div>
          <p className="field-error">{transfer.unread(unread.length)}</p>
          <ul className="import-lines">
            {unread.slice(0, linesShown).map(({ line, text }) => (
              <li key={`${line} ${text}`}>
                {transfer.line(line)}{" "}
                <code>
                  <bdi>{text.slice(0, lineLengthMax)}</bdi>
                </code>
              </li>
            ))}
            {unread.length > linesShown && <li>{transfer.andMore(unread.length - linesShown)}</li>}
          </ul>
        </div>
      )}
    </>
  )
}

interface Props {
  readonly fileName: string
  readonly plan: Plan
  readonly excerpt: string
  readonly onStart: (action: Action) => void
  readonly onCancel: () => void
}

export const Preview = ({ excerpt, fileName, onCancel, onStart, plan }: Props): ReactNode => {
  const { cancel } = useWords()
  const transfer = useTransferTexts()
  const id = useId()
  const card = useRef<HTMLDivElement>(null)
  useEffect(() => {
    // Somebody who steps through the encodings with the arrow keys stays in that field.
    if (!(document.activeElement instanceof HTMLSelectElement)) card.current?.focus()
  }, [])
  const [action, setAction] = useState(plan.suggested)
  const { actions, entries } = plan
  const names = itemsOf(plan).map(([first]) => first!.name)
  const [people, count] = [labelsOf(plan, names), names.length]
  return (
    <div ref={card} className="import-card" role="group" aria-labelledby={id} tabIndex={-1}>
      <h3 id={id}>
        <bdi>{fileName}</bdi>
      </h3>
      <pre className="import-excerpt">{excerpt}</pre>
      <p>{entries.length === 0 ? transfer.unusable.nothing : transfer.contents[plan.content]}</p>
      {people.length > 0 && <Names names={people} />}
      <LeftOut plan={plan} />
      {entries.length > 0 && actions.length > 1 && (
        <fieldset className="field import-actions">
          <legend>{transfer.question}</legend>
          {actions.map((one) => (
            <label key={one} className="choice">
              <input type="radio" name={id} checked={one === action} onChange={() => setAction(one)} />
              <span>{transfer.actions[one](count)}</span>
            </label>
          ))}
        </fieldset>
      )}
      {entries.length > 0 && action === "list" && (
        <div className="field">
          <span className="label">{transfer.lists}</span>
          <Names names={[...new Set(entries.map(({ list }) => list!))]} />
        </div>
      )}
      {(action === "block" || action === "like") && <p>{transfer.effects[action]}</p>}
      <div className="form-actions">
        {entries.length > 0 && action !== undefined && (
          <button
            type="button"
            className={`button ${action === "block" ? "button-danger-main" : "button-main"}`}
            onClick={() => onStart(action)}
          >
            {transfer.actions[action](count)}
          </button>
        )}
        <button type="button" className="button" onClick={onCancel}>{cancel}</button>
      </div>
    </div>
  )
}
