/** The button with which a member acknowledges an important post. */
import "../../styles/important.css"
import { type ReactNode, useState } from "react"
import { say } from "../../parts/Messages.tsx"
import { useGroupTexts } from "../Texts.ts"
import { useChange } from "../useChange.ts"

interface GotItProps {
  readonly group: string
  readonly post: string
  /** Called before the button disappears. */
  readonly onDone?: () => void
}

export const GotIt = ({ group, onDone, post }: GotItProps): ReactNode => {
  const texts = useGroupTexts().important
  const change = useChange({ id: group })
  const [isBusy, setBusy] = useState(false)
  const press = async (): Promise<void> => {
    setBusy(true)
    const isDone = await change("POST", `/important/${post}/acknowledge`)
    setBusy(false)
    if (!isDone) return
    say(texts.confirmed)
    onDone?.()
  }
  return (
    <button
      type="button"
      className="button button-accent got-it"
      aria-disabled={isBusy}
      onClick={() => !isBusy && void press()}
    >
      <span>{texts.gotIt}</span> <small>{texts.gotItHint}</small>
    </button>
  )
}
