/** Adds things to a draft, and shows how many characters are left. Rarer tools wait behind "More" until they are in use. */
import { type ReactNode, type RefObject, useState } from "react"
import { flushSync } from "react-dom"
import { EmojiButton } from "../emoji/EmojiButton.tsx"
import { usePanel } from "../fields/usePanel.ts"
import { Icon } from "../parts/Icon.tsx"
import { useTexts } from "../words/Areas.ts"
import { video } from "../words/en/video.ts"
import { useWords } from "../words/Words.ts"
import { type Draft, newPoll, type Part } from "./drafts/Draft.ts"
import { firstChoice } from "./drafts/Schedule.ts"
import { partsMax, partsOf } from "./drafts/ThreadParts.ts"
import { WriteIcon } from "./Icons.tsx"
import { acceptedFiles, charactersLeft, type Limits, takesFiles } from "./Limits.ts"

interface ToolbarProps {
  readonly draft: Draft
  /** The post of the draft that the tools change, and its text field. */
  readonly part: Part
  readonly field: RefObject<HTMLTextAreaElement | null>
  readonly limits: Limits
  readonly isUploading: boolean
  /** Whether the post is published already. It cannot appear later. */
  readonly isPublished: boolean
  readonly onChange: (changes: Partial<Part>) => void
  readonly onSchedule: (time: string | undefined) => void
  /** Adds a post to the thread. Undefined if the draft cannot be one. */
  readonly onAddPart: (() => void) | undefined
  readonly onFiles: (files: ReadonlyArray<File>) => void
  readonly formatTool: Tool | false
  readonly languageChoice: ReactNode
  readonly isDefaultLanguage: boolean
  /** Stands at the end of the row. */
  readonly children: ReactNode
}

export interface Tool {
  readonly icon: Parameters<typeof WriteIcon>[0]["name"]
  readonly label: string
  readonly isOn?: boolean
  readonly isDisabled?: boolean
  readonly onPress: () => void
}

const ToolButton = ({ icon, isDisabled = false, isOn, label, onPress }: Tool): ReactNode => (
  <button
    type="button"
    className="button-icon tool"
    aria-label={label}
    title={label}
    aria-pressed={isOn}
    disabled={isDisabled}
    onClick={onPress}
  >
    <WriteIcon name={icon} />
  </button>
)

/** From here on, the number is shown in a way that one notices. */
const fewLeft = 20

export const Counter = ({ left }: { readonly left: number }): ReactNode => {
  const words = useWords().write
  const text = left < 0 ? words.tooLong(-left) : words.left(left)
  return (
    <span className={left < 0 ? "counter too-long" : left <= fewLeft ? "counter few-left" : "counter"} title={text}>
      <span aria-hidden="true">{left}</span>
      <output className="hidden">{left <= fewLeft && text}</output>
    </span>
  )
}

const suggestedTime = (): string => firstChoice(Date.now())

export const Toolbar = (props: ToolbarProps): ReactNode => {
  const { draft, field, isPublished, isUploading, limits, onAddPart, onChange, onFiles, onSchedule, part } = props
  const { more, threads, write: words } = useWords()
  const texts = useTexts("video", video)
  const [fileInput, setFileInput] = useState<HTMLInputElement | null>(null)
  const [isOpen, setOpen] = usePanel(".more-tools-button, .more-tools")
  const { pictures, poll, warning } = part
  const isScheduled = draft.scheduledAt !== undefined
  const parts = partsOf(draft).length
  const hasPictures = pictures.length > 0 || isUploading
  const isFull = poll !== undefined || pictures.length >= limits.pictures
  const choose = (types: string): void => {
    fileInput?.setAttribute("accept", types)
    fileInput?.click()
  }
  /** A new field may be out of sight, so it gets the focus. iOS keeps its keyboard only if that happens within the tap. */
  const toggleField = (scope: string, selector: string, toggle: () => void): void => {
    flushSync(toggle)
    field.current?.closest(scope)?.querySelector<HTMLElement>(selector)?.focus()
  }
  const candidates: ReadonlyArray<Tool | false> = [
    takesFiles(limits) && { icon: "paperclip", label: texts.files.add, isDisabled: isFull, onPress: () => choose("") },
    props.formatTool,
    {
      icon: "warning",
      label: warning === undefined ? words.addWarning : words.removeWarning,
      isOn: warning !== undefined,
      onPress: () =>
        toggleField(
          ".draft-part",
          ".draft-warning",
          () => onChange({ warning: warning === undefined ? "" : undefined })
        )
    },
    // A scheduled post has no id yet that the next one could answer. So threads cannot be scheduled.
    !isPublished && {
      icon: "clock",
      label: isScheduled ? words.removeTime : words.addTime,
      isOn: isScheduled,
      isDisabled: parts > 1,
      onPress: () =>
        toggleField("form", ".time-field input", () => onSchedule(isScheduled ? undefined : suggestedTime()))
    },
    onAddPart !== undefined &&
    { icon: "thread", label: threads.add, isDisabled: isScheduled || parts >= partsMax, onPress: onAddPart }
  ]
  const others = candidates.filter((tool) => tool !== false)
  const isInUse = ({ icon, isOn }: Tool): boolean => isOn === true || (icon === "thread" && parts > 1)
  const press = (tool: Tool): void => {
    // The button moves between the row and the list, and would take the focus with it.
    field.current?.focus({ preventScroll: true })
    setOpen(false)
    tool.onPress()
  }
  return (
    <>
      <div className="toolbar main-tools">
        <input
          ref={setFileInput}
          type="file"
          hidden
          multiple
          accept={acceptedFiles(limits)}
          onChange={(event) => {
            onFiles([...event.target.files ?? []])
            event.target.value = ""
          }}
        />
        <ToolButton
          icon="picture"
          label={limits.clipBytes > 0 ? texts.add : words.addPictures}
          isDisabled={isFull}
          onPress={() => choose(acceptedFiles(limits))}
        />
        <ToolButton
          icon="poll"
          label={poll === undefined ? words.addPoll : words.removePoll}
          isOn={poll !== undefined}
          isDisabled={hasPictures}
          onPress={() =>
            toggleField(
              ".draft-part",
              ".draft-option input",
              () => onChange({ poll: poll === undefined ? newPoll : undefined })
            )}
        />
        <EmojiButton field={field} />
        {others.filter(isInUse).map((tool) => <ToolButton key={tool.icon} {...tool} onPress={() => press(tool)} />)}
        <button
          type="button"
          className="button-icon tool more-tools-button"
          aria-label={more}
          title={more}
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          <Icon name="more" />
        </button>
        <Counter left={charactersLeft(part, limits)} />
        {props.children}
      </div>
      <div className="more-tools">
        {isOpen &&
          others.filter((tool) => !isInUse(tool)).map((tool) => (
            <button key={tool.icon} type="button" disabled={tool.isDisabled} onClick={() => press(tool)}>
              <WriteIcon name={tool.icon} />
              {tool.label}
            </button>
          ))}
        {(isOpen || !props.isDefaultLanguage) && props.languageChoice}
      </div>
    </>
  )
}
