/** The composer's buttons, shortcuts and preview for formatting. */
import code from "@phosphor-icons/core/assets/regular/code.svg?raw"
import link from "@phosphor-icons/core/assets/regular/link-simple.svg?raw"
import bullets from "@phosphor-icons/core/assets/regular/list-bullets.svg?raw"
import numbers from "@phosphor-icons/core/assets/regular/list-numbers.svg?raw"
import quotation from "@phosphor-icons/core/assets/regular/quotes.svg?raw"
import letters from "@phosphor-icons/core/assets/regular/text-aa.svg?raw"
import bold from "@phosphor-icons/core/assets/regular/text-b.svg?raw"
import italics from "@phosphor-icons/core/assets/regular/text-italic.svg?raw"
import strike from "@phosphor-icons/core/assets/regular/text-strikethrough.svg?raw"
import type { Format } from "@rookery/domain/internal/formatting/Formats"
import * as PostText from "@rookery/domain/internal/formatting/PostText"
import * as Reading from "@rookery/domain/internal/formatting/Reading"
import { type ReactNode, type RefObject, useDeferredValue, useEffect, useEffectEvent, useState } from "react"
import { Drawing } from "../parts/Icon.tsx"
import { directionOfHtml, withDirections } from "../posts/Direction.ts"
import { useTexts } from "../words/Areas.ts"
import { formatting } from "../words/en/community/formatting.ts"
import { type MarkName, markNames, markOfKey, marks } from "./Marks.ts"

const icons = { bold, italics, strike, code, link, quotation, bullets, numbers }

const isApple = (): boolean => /Mac|iPhone|iPad/.test(navigator.userAgent)

/** The field's `onChange` runs, as if somebody had typed the marks. */
const applyTo = (field: HTMLTextAreaElement, name: MarkName): void => {
  const { end, selected, start, text } = marks[name].apply(field.value, field.selectionStart, field.selectionEnd)
  field.focus()
  field.setSelectionRange(start, end)
  // oxlint-disable-next-line typescript/no-deprecated -- Nothing else keeps the history that Ctrl+Z needs.
  if (!document.execCommand("insertText", false, text)) {
    field.setRangeText(text)
    field.dispatchEvent(new Event("input", { bubbles: true }))
  }
  field.setSelectionRange(...selected)
}

/** It reads the text with the server's own code. Links only look like links, so that a click does not leave the draft. */
const Preview = ({ text }: { readonly text: string }): ReactNode => {
  const texts = useTexts("formatting", formatting)
  const source = { text: useDeferredValue(text), format: "markdown" } as const
  if (PostText.problemOf(source) !== undefined) return <p className="notice" role="alert">{texts.tooMuch}</p>
  const reading = PostText.read(source)
  if (reading.marks.length === 0) return null
  const html = Reading.toHtml(reading, (_, written) => `<a>${Reading.escape(written)}</a>`)
    .replaceAll(/<a [^<>]*>/g, "<a>")
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It scrolls.
    <section className="format-preview" aria-label={texts.preview} tabIndex={0}>
      <p className="quiet" aria-hidden="true">{texts.preview}</p>
      <div
        className="post-text"
        dir={directionOfHtml(html)}
        dangerouslySetInnerHTML={{ __html: withDirections(html) }}
      />
    </section>
  )
}

interface Formatted {
  /** Whether the server formats posts, or this one is formatted already. */
  readonly isOffered: boolean
  readonly format: Format | undefined
  /** The post that is being written, and its field. */
  readonly text: string
  readonly field: RefObject<HTMLTextAreaElement | null>
  readonly onFormat: (format: Format) => void
}

/** Returns a button for the toolbar, and the panel that it opens. The shortcuts work without that panel. */
export const useFormatTools = (
  { field, format, isOffered, onFormat, text }: Formatted
): { readonly button: ReactNode; readonly panel: ReactNode } => {
  const texts = useTexts("formatting", formatting)
  const [isOpen, setOpen] = useState(false)
  const add = (name: MarkName): void => {
    applyTo(field.current!, name)
    if (format !== "markdown") onFormat("markdown")
  }
  const onKeyDown = useEffectEvent((event: KeyboardEvent): void => {
    const isCommand = (isApple() ? event.metaKey : event.ctrlKey) && !event.altKey
    const name = isOffered && isCommand && event.target === field.current ? markOfKey(event) : undefined
    if (name === undefined) return
    event.preventDefault()
    add(name)
  })
  useEffect(() => {
    const listener = (event: KeyboardEvent): void => onKeyDown(event)
    document.addEventListener("keydown", listener, true)
    return () => document.removeEventListener("keydown", listener, true)
  }, [])
  const button = isOffered && (
    <button
      type="button"
      className="button-icon tool"
      aria-label={texts.title}
      title={texts.title}
      aria-pressed={isOpen}
      onClick={() => setOpen(!isOpen)}
    >
      <Drawing svg={letters} />
    </button>
  )
  const panel = isOffered && isOpen && (
    <>
      {format === "markdown" && <Preview text={text} />}
      <div className="toolbar format-tools">
        {markNames.map((name) => (
          <button
            key={name}
            type="button"
            className="button-icon tool"
            aria-label={texts.marks[name]}
            aria-keyshortcuts={`${isApple() ? "Meta" : "Control"}+${marks[name].keys}`}
            title={`${texts.marks[name]} (${isApple() ? "⌘" : "Ctrl"}+${marks[name].keys})`}
            onClick={() => add(name)}
          >
            <Drawing svg={icons[name]} />
          </button>
        ))}
        <label className="check">
          <input
            type="checkbox"
            checked={format !== "markdown"}
            onChange={({ target }) => onFormat(target.checked ? "plain" : "markdown")}
          />
          {texts.plain}
        </label>
      </div>
    </>
  )
  return { button, panel }
}
