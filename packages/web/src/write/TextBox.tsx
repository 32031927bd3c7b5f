/** The field for the text of a post. It grows with the text, and completes names, hashtags and shortcodes. */
import {
  type KeyboardEvent,
  type ReactNode,
  type RefObject,
  useEffect,
  useId,
  useImperativeHandle,
  useLayoutEffect,
  useRef,
  useState
} from "react"
import { Name } from "../community/CustomEmoji.tsx"
import { isComposing } from "../fields/Composition.ts"
import { insert } from "../fields/Insert.ts"
import { pasteFilesTo } from "../fields/Paste.ts"
import { Avatar } from "../parts/Avatar.tsx"
import { directionOfField } from "../posts/Direction.ts"
import { useWords } from "../words/Words.ts"
import { complete, typedAt } from "./suggestions/Completion.ts"
import { type Suggestion, useSuggestions } from "./suggestions/useSuggestions.ts"

interface TextBoxProps {
  readonly value: string
  readonly language: string | undefined
  readonly label: string
  readonly placeholder: string
  /** Whether its post is the one being written. It then takes the focus, unless something else of that post has it. */
  readonly isCurrent: boolean
  /** Gets the field while it is the current one. */
  readonly currentField: RefObject<HTMLTextAreaElement | null>
  readonly onChange: (text: string) => void
  readonly onFiles: (files: ReadonlyArray<File>) => void
}

interface SuggestionsProps {
  readonly id: string
  readonly suggestions: ReadonlyArray<Suggestion>
  readonly selected: number
  readonly onChoose: (suggestion: Suggestion) => void
}

const optionId = (list: string, index: number): string => `${list}-${index}`

const Suggestions = ({ id, onChoose, selected, suggestions }: SuggestionsProps): ReactNode => {
  const words = useWords().write
  const list = useRef<HTMLDivElement>(null)
  const count = suggestions.length
  // Enter takes the selected one, so it must be in sight.
  useLayoutEffect(() => {
    if (count === 0) return
    for (const one of [list.current, list.current!.children[selected]]) one?.scrollIntoView({ block: "nearest" })
  }, [count, selected])
  return (
    <div ref={list} id={id} className="suggestions" role="listbox" aria-label={words.suggestions(suggestions.length)}>
      {suggestions.map((suggestion, i) => (
        // The text keeps the focus, so a press must not take it.
        <button
          key={suggestion.value}
          type="button"
          tabIndex={-1}
          id={optionId(id, i)}
          role="option"
          aria-selected={i === selected}
          onPointerDown={(event) => event.preventDefault()}
          onClick={() => onChoose(suggestion)}
        >
          {suggestion.emojiUrl !== undefined && <img className="custom-emoji" src={suggestion.emojiUrl} alt="" />}
          {suggestion.account === undefined
            ? (
              <bdi className="name">
                {suggestion.emojiUrl === undefined ? `#${suggestion.value}` : `:${suggestion.value}:`}
              </bdi>
            )
            : (
              <>
                <Avatar account={suggestion.account} size={32} />
                <bdi className="name">
                  <Name account={suggestion.account} />
                </bdi>
                <span className="handle">@{suggestion.account.acct}</span>
              </>
            )}
        </button>
      ))}
    </div>
  )
}

/** Returns the suggestions for the text at the cursor, and what keys do to them. */
const useCompletion = (value: string, field: RefObject<HTMLTextAreaElement | null>) => {
  const [cursor, setCursor] = useState(value.length)
  const [selected, setSelected] = useState(0)
  /** The word for which the person has closed the suggestions. */
  const [closedAt, setClosedAt] = useState<number>()
  const typed = typedAt(value, cursor)
  const suggestions = useSuggestions(typed?.start === closedAt ? undefined : typed)
  const choose = (suggestion: Suggestion): void => {
    const result = complete(value, typed!, suggestion.value)
    setSelected(0)
    const [start, end] = [typed!.start, value.length - (result.text.length - result.cursor)]
    insert(field.current!, { text: result.text.slice(start, result.cursor), start, end })
    setCursor(result.cursor)
  }
  const keys: Readonly<Record<string, () => void>> = {
    ArrowDown: () => setSelected((selected + 1) % suggestions.length),
    ArrowUp: () => setSelected((selected + suggestions.length - 1) % suggestions.length),
    Enter: () => choose(suggestions[Math.min(selected, suggestions.length - 1)]!),
    Tab: () => choose(suggestions[Math.min(selected, suggestions.length - 1)]!),
    Escape: () => setClosedAt(typed?.start)
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const act = keys[event.key]
    const isTaken = isComposing(event.nativeEvent) || event.ctrlKey || event.metaKey || event.shiftKey
    if (suggestions.length === 0 || act === undefined || isTaken) return
    event.preventDefault()
    act()
  }
  return { suggestions, selected: Math.min(selected, suggestions.length - 1), choose, onKeyDown, cursor, setCursor }
}

export const TextBox = (
  { currentField, isCurrent, label, language, onChange, onFiles, placeholder, value }: TextBoxProps
): ReactNode => {
  const words = useWords().write
  const list = useId()
  const field = useRef<HTMLTextAreaElement>(null)
  const { choose, cursor, onKeyDown, selected, setCursor, suggestions } = useCompletion(value, field)
  useImperativeHandle(isCurrent ? currentField : undefined, () => field.current!, [])
  // After layout effects, since a dialog sets the focus in one.
  useEffect(() => {
    if (!isCurrent) return
    const current = field.current!
    if (current.closest(".draft-part")?.contains(document.activeElement) === true) return
    current.focus()
    current.setSelectionRange(current.value.length, current.value.length)
  }, [isCurrent])
  const isOpen = isCurrent && suggestions.length > 0
  return (
    <div className="text-box">
      {/* The copy of the text gives the field its height. */}
      <div className="text-box-size" data-text={`${value}\u200b`}>
        <textarea
          ref={field}
          value={value}
          rows={1}
          dir={directionOfField(value)}
          lang={language}
          placeholder={placeholder}
          aria-label={label}
          aria-autocomplete="list"
          aria-controls={isOpen ? list : undefined}
          aria-activedescendant={isOpen ? optionId(list, selected) : undefined}
          onChange={(event) => {
            onChange(event.target.value)
            setCursor(event.target.selectionStart)
          }}
          onSelect={(event) => setCursor(event.currentTarget.selectionStart)}
          onKeyDown={onKeyDown}
          onPaste={pasteFilesTo(onFiles)}
        />
        {isOpen && (
          <div className="text-box-cursor" data-text={value.slice(0, cursor)}>
            <Suggestions id={list} suggestions={suggestions} selected={selected} onChoose={choose} />
          </div>
        )}
      </div>
      <output className="hidden">{isOpen && words.suggestions(suggestions.length)}</output>
    </div>
  )
}
