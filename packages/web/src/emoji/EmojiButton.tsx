/** A button that adds an emoji to a text field, at the cursor. The picker loads when it is first opened. */
import smiley from "@phosphor-icons/core/assets/regular/smiley.svg?raw"
import { lazy, type ReactNode, type RefObject, useRef, useState } from "react"
import { type Field, insert } from "../fields/Insert.ts"
import { Drawing } from "../parts/Icon.tsx"
import { Late } from "../parts/Late.tsx"
import { useWords } from "../words/Words.ts"

const EmojiPicker = lazy(() => import("./EmojiPicker.tsx"))

interface EmojiChooserProps {
  readonly label: string
  readonly className?: string
  /** Offers the usual reactions first. */
  readonly isReaction?: boolean
  /** Gets an emoji, or the shortcode of a custom one between colons. */
  readonly onChoose: (emoji: string) => void
}

export const EmojiChooser = (
  { className = "button-icon tool", isReaction = false, label, onChoose }: EmojiChooserProps
): ReactNode => {
  const trigger = useRef<HTMLButtonElement>(null)
  const [isOpen, setOpen] = useState(false)
  const close = (): void => setOpen(false)
  const choose = (emoji: string): void => {
    close()
    onChoose(emoji)
  }
  return (
    <>
      <button
        ref={trigger}
        type="button"
        className={className}
        aria-label={label}
        title={label}
        aria-haspopup="dialog"
        aria-expanded={isOpen}
        onClick={() => setOpen(true)}
      >
        <Drawing svg={smiley} />
      </button>
      {isOpen && (
        <Late onClose={close}>
          <EmojiPicker trigger={trigger} isReaction={isReaction} onChoose={choose} onClose={close} />
        </Late>
      )}
    </>
  )
}

export const EmojiButton = ({ field }: { readonly field: RefObject<Field | null> }): ReactNode => (
  <EmojiChooser
    label={useWords().threads.addEmoji}
    onChoose={(emoji) => field.current && insert(field.current, { text: emoji })}
  />
)
