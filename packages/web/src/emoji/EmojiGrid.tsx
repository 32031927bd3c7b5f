/** Emoji in rows. Tab stops here once, and arrow keys move within. */
import { type KeyboardEvent, type ReactNode, type Ref, useState } from "react"
import { useLocale } from "../words/Words.ts"
import { type Emoji, inTone, type Tone } from "./Emoji.ts"

interface EmojiGridProps {
  readonly shown: ReadonlyArray<Emoji>
  readonly tone: Tone
  readonly label: string
  readonly onChoose: (emoji: Emoji) => void
  /** Called when an arrow key leaves the first row. */
  readonly onAbove: () => void
  readonly ref?: Ref<HTMLDivElement>
}

/** As in `emoji.css`. */
const columns = 8

export const EmojiGrid = ({ label, onAbove, onChoose, ref, shown, tone }: EmojiGridProps): ReactNode => {
  const forward = useLocale().direction === "rtl" ? -1 : 1
  const [current, setCurrent] = useState(0)
  const move = (event: KeyboardEvent<HTMLElement>, from: number): void => {
    const last = shown.length - 1
    const targets: Readonly<Record<string, number>> = {
      ArrowRight: from + forward,
      ArrowLeft: from - forward,
      ArrowDown: from + columns,
      ArrowUp: from - columns,
      Home: 0,
      End: last
    }
    const to = targets[event.key]
    if (to === undefined) return
    event.preventDefault()
    if (to < 0) onAbove()
    else event.currentTarget.parentElement!.querySelectorAll("button")[Math.min(to, last)]!.focus()
  }
  return (
    <div ref={ref} className="emoji-grid" role="group" aria-label={label}>
      {shown.map((emoji, i) => (
        <button
          key={emoji.text}
          type="button"
          tabIndex={i === current ? 0 : -1}
          aria-label={emoji.name}
          title={emoji.name}
          onFocus={() => setCurrent(i)}
          onKeyDown={(event) => move(event, i)}
          onClick={() => onChoose(emoji)}
        >
          {emoji.url === undefined ? inTone(emoji, tone) : <img src={emoji.url} alt="" loading="lazy" />}
        </button>
      ))}
    </div>
  )
}
