/** Lets somebody choose an emoji: by searching, from a group, or from those that they used last. */
import { useApi } from "../api/ApiContext.ts"
import { customEmojiQuery } from "../community/Queries.ts"
import { isComposing } from "../fields/Composition.ts"
import { watchKeyboard } from "../fields/Keyboard.ts"
import { useTexts } from "../words/Areas.ts"
import { community } from "../words/en/community.ts"
import "../styles/emoji.css"
import { useQuery } from "@tanstack/react-query"
import { type KeyboardEvent, type ReactNode, type RefObject, useLayoutEffect, useMemo, useRef, useState } from "react"
import { createPortal } from "react-dom"
import { Icon } from "../parts/Icon.tsx"
import { Failed } from "../parts/States.tsx"
import { emojiPicker } from "../words/en/community/emojiPicker.ts"
import { useLocale } from "../words/Words.ts"
import { type Emoji, type Group, groups, inTone, makeSearch, type Tone, tones } from "./Emoji.ts"
import { EmojiGrid } from "./EmojiGrid.tsx"
import { emojiQuery } from "./EmojiQuery.ts"
import { loadHabits, saveHabits, withUsed } from "./Habits.ts"

type Section = Group | "custom" | "recent"

const signs: Readonly<Record<Section, string>> = {
  recent: "🕘",
  custom: "⭐",
  smileys: "🙂",
  people: "👋",
  nature: "🐦",
  food: "🍎",
  places: "🚲",
  activities: "⚽",
  objects: "💡",
  symbols: "🔣",
  flags: "🏁"
}

const hands = ["✋", "✋🏻", "✋🏼", "✋🏽", "✋🏾", "✋🏿"]

/** One letter finds nearly all emoji, and drawing them would delay the next letter. */
const resultsMax = 160

const usualReactions = ["👍", "❤", "😂", "🎉", "😮", "😢"]

/** The list of emoji writes some with a variation selector. */
const usualAmong = (all: ReadonlyArray<Emoji>): ReadonlyArray<Emoji> =>
  usualReactions.flatMap((usual) => all.find(({ text }) => text === usual || text === `${usual}\ufe0f`) ?? [])

const none: ReadonlyArray<Emoji> = []

const ToneChoice = (
  { onChange, tone }: { readonly tone: Tone; readonly onChange: (tone: Tone) => void }
): ReactNode => {
  const words = useTexts("emojiPicker", emojiPicker)
  return (
    <select
      aria-label={words.tone}
      title={words.tone}
      value={tone}
      onChange={({ target }) => onChange(target.value as Tone)}
    >
      {tones.map((one, i) => <option key={one} value={one} aria-label={words.tones[one]}>{hands[i]}</option>)}
    </select>
  )
}

const useCustomEmoji = (): ReadonlyArray<Emoji> => {
  const { data } = useQuery(customEmojiQuery(useApi()))
  return useMemo(() =>
    (data ?? []).map(({ category, shortcode, staticUrl }): Emoji => (
      { text: `:${shortcode}:`, name: shortcode, words: category ?? "", group: "custom", version: 0, url: staticUrl }
    )).sort((a, b) => a.words.localeCompare(b.words)), [data])
}

interface CategoryChoiceProps {
  readonly custom: ReadonlyArray<Emoji>
  /** Empty for all. */
  readonly category: string
  readonly onChange: (category: string) => void
}

const CategoryChoice = ({ category, custom, onChange }: CategoryChoiceProps): ReactNode => {
  const texts = useTexts("community", community).emoji
  const categories = [...new Set(custom.map(({ words }) => words))]
  return categories.length > 1 && (
    <select
      className="input"
      aria-label={texts.category}
      value={category}
      onChange={({ target }) => onChange(target.value)}
    >
      <option value="">{texts.allCategories}</option>
      {categories.map((one) => one !== "" && <option key={one} value={one}>{one}</option>)}
    </select>
  )
}

interface ChoiceProps {
  readonly isReaction: boolean
  readonly onChoose: (emoji: string) => void
  readonly onClose: () => void
}

const Choice = ({ isReaction, onChoose, onClose }: ChoiceProps): ReactNode => {
  const { code, words: { close, loading, threads: { reactions } } } = useLocale()
  const words = useTexts("emojiPicker", emojiPicker)
  const { data: standard = none, isError, isPending } = useQuery(emojiQuery(code))
  const custom = useCustomEmoji()
  const all = useMemo(() => [...custom, ...standard], [custom, standard])
  const names = { ...words.groups, recent: words.recent, custom: useTexts("community", community).emoji.title }
  const [category, setCategory] = useState("")
  const search = useMemo(() => makeSearch(all), [all])
  const [habits, setHabits] = useState(() => loadHabits(localStorage))
  const sections: ReadonlyArray<Section> = [
    ...habits.recent.length > 0 ? ["recent" as const] : [],
    ...custom.length > 0 ? ["custom" as const] : [],
    ...groups
  ]
  const [section, setSection] = useState(sections[0]!)
  const [typed, setTyped] = useState("")
  const field = useRef<HTMLInputElement>(null)
  const grid = useRef<HTMLDivElement>(null)

  const isSearching = typed.trim() !== ""
  const inSection = (): ReadonlyArray<Emoji> =>
    section === "recent"
      ? habits.recent.flatMap((text) => all.find((emoji) => emoji.text === text) ?? [])
      : all.filter((one) =>
        one.group === section && (section !== "custom" || category === "" || one.words === category)
      )
  const shown = isSearching ? search(typed).slice(0, resultsMax) : inSection()
  const title = isSearching ? words.title : names[section]

  const choose = (emoji: Emoji): void => {
    saveHabits(localStorage, withUsed(habits, emoji.text))
    onChoose(inTone(emoji, habits.tone))
  }
  const chooseTone = (tone: Tone): void => {
    setHabits({ ...habits, tone })
    saveHabits(localStorage, { ...habits, tone })
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (isComposing(event.nativeEvent) || (event.key !== "ArrowDown" && event.key !== "Enter")) return
    event.preventDefault()
    if (event.key === "ArrowDown") grid.current?.querySelector("button")?.focus()
    else if (isSearching && shown[0] !== undefined) choose(shown[0])
  }
  return (
    <div className="emoji-choice">
      <div className="emoji-search">
        <input
          ref={field}
          type="search"
          className="input"
          value={typed}
          aria-label={words.search}
          placeholder={words.search}
          onChange={({ target }) => setTyped(target.value)}
          onKeyDown={onKeyDown}
        />
        <ToneChoice tone={habits.tone} onChange={chooseTone} />
        <button type="button" className="button-icon" aria-label={close} onClick={onClose}>
          <Icon name="x" />
        </button>
      </div>
      {isReaction && !isSearching && (
        <div className="emoji-usual">
          <EmojiGrid
            shown={usualAmong(standard)}
            tone={habits.tone}
            label={reactions}
            onChoose={choose}
            onAbove={() => field.current!.focus()}
          />
        </div>
      )}
      <div className="emoji-groups" role="group" aria-label={words.groupsTitle}>
        {sections.map((one) => (
          <button
            key={one}
            type="button"
            aria-label={names[one]}
            title={names[one]}
            aria-pressed={!isSearching && one === section}
            onClick={() => (setTyped(""), setSection(one))}
          >
            {signs[one]}
          </button>
        ))}
      </div>
      {/* A browser does not load a script again that has failed. */}
      {isError && <Failed onRetry={() => location.reload()} />}
      <output className="quiet">
        {!isError && (isPending ? loading : shown.length === 0 ? words.nothing : title)}
      </output>
      {section === "custom" && !isSearching && (
        <CategoryChoice custom={custom} category={category} onChange={setCategory} />
      )}
      <EmojiGrid
        key={`${section} ${category} ${typed}`}
        ref={grid}
        shown={shown}
        tone={habits.tone}
        label={title}
        onChoose={choose}
        onAbove={() => field.current!.focus()}
      />
    </div>
  )
}

/** Distance from the button and from the edges of the window, in pixels. */
const gap = 8

/** Puts the picker below its button, or above it if there is no room. Phones ignore this place. */
const place = (picker: HTMLElement, trigger: HTMLElement): void => {
  const { bottom, left, right, top } = trigger.getBoundingClientRect()
  const { offsetHeight, offsetWidth } = picker
  const x = Math.min(left < innerWidth / 2 ? left : right - offsetWidth, innerWidth - offsetWidth - gap)
  const y = bottom + offsetHeight + 2 * gap <= innerHeight ? bottom + gap : top - offsetHeight - gap
  picker.style.setProperty("--x", `${Math.max(gap, x)}px`)
  picker.style.setProperty("--y", `${Math.max(gap, y)}px`)
}

interface EmojiPickerProps extends ChoiceProps {
  readonly trigger: RefObject<HTMLElement | null>
}

/**
 * It is a modal `<dialog>`, since nothing else can be used above the dialog for writing. It stands outside of forms.
 */
export default function EmojiPicker({ isReaction, onChoose, onClose, trigger }: EmojiPickerProps): ReactNode {
  const words = useTexts("emojiPicker", emojiPicker)
  const dialog = useRef<HTMLDialogElement>(null)
  useLayoutEffect(watchKeyboard, [])
  useLayoutEffect(() => {
    const current = dialog.current!
    current.showModal()
    place(current, trigger.current!)
    // A phone's keyboard would cover the emoji.
    if (matchMedia("(pointer: coarse)").matches) current.querySelector<HTMLElement>("[aria-pressed]")!.focus()
    return () => current.close()
  }, [trigger])
  const choose = (emoji: string): void => {
    // Until it is closed, the text field cannot take the focus.
    dialog.current!.close()
    onChoose(emoji)
  }
  return createPortal(
    <dialog
      ref={dialog}
      className="emoji-picker"
      aria-label={words.title}
      onCancel={onClose}
      onPointerDown={(event) => event.target === dialog.current && onClose()}
    >
      <Choice isReaction={isReaction} onChoose={choose} onClose={onClose} />
    </dialog>,
    document.body
  )
}
