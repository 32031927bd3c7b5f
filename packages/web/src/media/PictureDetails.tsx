/** The description and the focal point of one picture. */
import { type KeyboardEvent, type MouseEvent, type ReactNode, useEffect, useRef } from "react"
import { limitedTo } from "../LimitedTo.ts"
import { directionOfField } from "../posts/Direction.ts"
import { useWords } from "../words/Words.ts"
import type { DraftPicture } from "../write/drafts/Draft.ts"

interface PictureDetailsProps {
  readonly picture: DraftPicture
  readonly number: number
  readonly descriptionMax: number
  readonly onChange: (picture: DraftPicture) => void
  readonly onClose: () => void
}

/** How far an arrow key moves the focal point. */
const step = 0.1

const moves: Readonly<Record<string, readonly [x: number, y: number]>> = {
  ArrowLeft: [-step, 0],
  ArrowRight: [step, 0],
  ArrowUp: [0, step],
  ArrowDown: [0, -step]
}

const within = (value: number): number => Math.max(-1, Math.min(1, value))

export const PictureDetails = (
  { descriptionMax, number, onChange, onClose, picture }: PictureDetailsProps
): ReactNode => {
  const words = useWords().write
  const { description, focus, url } = picture
  const field = useRef<HTMLTextAreaElement>(null)
  useEffect(() => field.current!.focus(), [])
  const setFocus = (x: number, y: number): void =>
    onChange({ ...picture, focus: { x: within(x), y: within(y) }, isChanged: true })
  const press = (event: MouseEvent<HTMLButtonElement>): void => {
    // Keys press the button too, without a place.
    if (event.detail === 0) return
    const { height, left, top, width } = event.currentTarget.getBoundingClientRect()
    setFocus((event.clientX - left) / width * 2 - 1, 1 - (event.clientY - top) / height * 2)
  }
  const move = (event: KeyboardEvent): void => {
    const by = moves[event.key]
    if (by === undefined) return
    event.preventDefault()
    setFocus(focus.x + by[0], focus.y + by[1])
  }
  return (
    <section className="picture-details" aria-label={words.pictureSettings(number)}>
      <button type="button" className="focus-picker" aria-label={words.focus} onClick={press} onKeyDown={move}>
        <img src={url} alt="" />
        <span className="focus-point" style={{ left: `${(focus.x + 1) * 50}%`, top: `${(1 - focus.y) * 50}%` }} />
      </button>
      <p className="quiet">{words.focus}</p>
      <label className="field">
        <span>{words.description}</span>
        <textarea
          className="input"
          rows={3}
          dir={directionOfField(description)}
          ref={field}
          value={description}
          {...limitedTo(descriptionMax)}
          aria-describedby={`hint-${picture.id}`}
          onChange={(event) => onChange({ ...picture, description: event.target.value, isChanged: true })}
        />
        <span className="quiet" id={`hint-${picture.id}`}>{words.descriptionHint}</span>
      </label>
      <button type="button" className="button" onClick={onClose}>{words.done}</button>
    </section>
  )
}
