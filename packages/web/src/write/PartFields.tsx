/** The fields for one post of a draft. */
import type { ReactNode, RefObject } from "react"
import type { SignedIn } from "../auth/Accounts.ts"
import { Avatar } from "../parts/Avatar.tsx"
import { Icon } from "../parts/Icon.tsx"
import { PollFields } from "../polls/PollFields.tsx"
import { directionOfField } from "../posts/Direction.ts"
import { useTexts } from "../words/Areas.ts"
import { video } from "../words/en/video.ts"
import { useWords } from "../words/Words.ts"
import type { Part } from "./drafts/Draft.ts"
import { charactersLeft, type Limits } from "./Limits.ts"
import { TextBox } from "./TextBox.tsx"
import { Counter } from "./Toolbar.tsx"

interface PartFieldsProps {
  readonly me: SignedIn
  readonly part: Part
  /** Its position in the thread, from 1. */
  readonly number: number
  readonly label: string
  readonly placeholder: string
  readonly language: string | undefined
  readonly limits: Limits
  readonly isPublished: boolean
  /** Whether the toolbar changes this post. */
  readonly isCurrent: boolean
  readonly currentField: RefObject<HTMLTextAreaElement | null>
  readonly onFocus: () => void
  readonly onChange: (changes: Partial<Part>) => void
  readonly onFiles: (files: ReadonlyArray<File>) => void
  /** Undefined for the only post of a draft. */
  readonly onRemove: (() => void) | undefined
  /** It comes last, since it is as long as the text. */
  readonly preview: ReactNode
  /** Its pictures and its quote. */
  readonly children: ReactNode
}

export const PartFields = (props: PartFieldsProps): ReactNode => {
  const { children, isPublished, limits, me, number, onChange, onFocus, onRemove, part, preview, ...box } = props
  const { threads, write: words } = useWords()
  const texts = useTexts("video", video)
  const { isSensitive = false, pictures, poll, text, warning } = part
  const left = charactersLeft(part, limits)
  return (
    <div className="draft-part" onFocus={onFocus}>
      <Avatar account={me} />
      <div>
        {warning !== undefined && (
          <input
            className="input draft-warning"
            value={warning}
            dir={directionOfField(warning)}
            aria-label={words.warning}
            placeholder={words.warning}
            onChange={({ target }) => onChange({ warning: target.value })}
          />
        )}
        <TextBox {...box} value={text} onChange={(next) => onChange({ text: next })} />
        {children}
        {pictures.length > 0 && (
          <label className="check">
            <input
              type="checkbox"
              checked={isSensitive}
              onChange={({ target }) => onChange({ isSensitive: target.checked })}
            />
            {pictures.some(({ file }) => file) ? texts.files.sensitive : words.sensitivePictures}
          </label>
        )}
        {poll !== undefined && (
          <PollFields
            poll={poll}
            hasQuestion={`${text}${warning ?? ""}`.trim() !== ""}
            limits={limits}
            isPublished={isPublished}
            onChange={(next) => onChange({ poll: next })}
          />
        )}
        {preview}
      </div>
      {onRemove && (
        <span className="part-tools">
          <button
            type="button"
            className="button-icon"
            aria-label={threads.remove(number)}
            title={threads.remove(number)}
            onClick={onRemove}
          >
            <Icon name="x" />
          </button>
          {/* The toolbar counts only the current post. This says why the thread cannot be posted. */}
          {left < 0 && !box.isCurrent && <Counter left={left} />}
        </span>
      )}
    </div>
  )
}
