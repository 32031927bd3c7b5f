/** The composer's buttons, shortcuts and preview for formatting. */
import code from "@phosphor-icons/core/assets/regular/code.svg?raw"
import link from "@phosphor-icons/core/assets/regular/link-simple.svg?raw"
import bullets from "@phosphor-icons/core/assets/regular/list-bullets.svg?raw"
import numbers from "@phosphor-icons/core/assets/regular/list-numbers.svg?raw"
import quotation from "@phosphor-icons/core/assets/regular/quotes.svg?raw"
import bold from "@phosphor-icons/core/assets/regular/text-b.svg?raw"
import italics from "@phosphor-icons/core/assets/regular/text-italic.svg?raw"
import strike from "@phosphor-icons/core/assets/regular/text-strikethrough.svg?raw"
import type { Format } from "@rookery/domain/formatting/Formats"
import * as PostText from "@rookery/domain/formatting/PostText"
import * as Reading from "@rookery/domain/formatting/Reading"
import { type ReactNode, type RefObject, useDeferredValue, useEffect, useEffectEvent, useState } from "react"
import { insert } from "../fields/Insert.ts"
import { Drawing } from "../parts/Icon.tsx"
import { directionOfHtml, withDirections } from "../posts/Direction.ts"
import { useTexts } from "../words/Areas.ts"
import { formatting } from "../words/en/community/formatting.ts"
import type { Tool } from "../write/Toolbar.tsx"
import { changeOfInput, type MarkName, markNames, markOfKey, marks } from "./Marks.ts"

const icons = { bold, italics, strike, code, link, quotation, bullets, numbers }

const isApple = (): boolean => /Mac|iPhone|iPad/.test(navigator.userAgent)

const lineMarks: ReadonlySet<string> = new Set(["<p>", "</p>", "<br />"])

/** Spaces at the end of a line cannot be seen. */
const visible = (text: string): string => text.trim().split("\n").map((line) => line.trimEnd()).join("\n")

const looksAsTyped = (text: string, reading: Reading.Reading): boolean =>
  reading.marks.every(({ html }) => lineMarks.has(html)) && visible(reading.words) === visible(text)

/** Links only look like links, so that a click does not leave the draft. */
const Formatted = ({ reading }: { readonly reading: Reading.Reading }): ReactNode => {
  const html = Reading.toHtml(reading, (_, written) => `<a>${Reading.escape(written)}</a>`)
    .replaceAll(/<a [^<>]*>/g, "<a>")
  return (
    <div className="post-text" dir={directionOfHtml(html)} dangerouslySetInnerHTML={{ __html: withDirections(html) }} />
  )
}

interface PreviewProps extends Pick<FormatOptions, "format" | "onFormat"> {
  readonly text: string
}

/** It is there whenever formatting would change the text, which it reads with the server's own code. */
const Preview = ({ format, onFormat, text }: PreviewProps): ReactNode => {
  const texts = useTexts("formatting", formatting)
  const source = { text: useDeferredValue(text), format: "markdown" } as const
  const reading = PostText.problemOf(source) === undefined ? PostText.read(source) : undefined
  if (reading !== undefined && looksAsTyped(source.text, reading)) return null
  const isPlain = format !== "markdown"
  return (
    <section className="format-preview" aria-label={texts.preview}>
      <div className="format-preview-top">
        {!isPlain && <span className="quiet" aria-hidden="true">{texts.preview}</span>}
        <label className="check">
          <input type="checkbox" checked={isPlain} onChange={() => onFormat(isPlain ? "markdown" : "plain")} />
          {texts.plain}
        </label>
      </div>
      {!isPlain &&
        (reading ? <Formatted reading={reading} /> : <p className="problem" role="alert">{texts.tooMuch}</p>)}
    </section>
  )
}

interface FormatOptions {
  /** Whether the server formats posts, or this one is formatted already. */
  readonly isOffered: boolean
  readonly format: Format | undefined
  /** The field of the post that is being written. */
  readonly field: RefObject<HTMLTextAreaElement | null>
  readonly onFormat: (format: Format) => void
}

interface FormatTools {
  /** For the toolbar. */
  readonly tool: Tool | false
  /** The row of buttons that it opens. The shortcuts work without it. */
  readonly panel: ReactNode
  readonly previewOf: (text: string) => ReactNode
}

export const useFormatTools = ({ field, format, isOffered, onFormat }: FormatOptions): FormatTools => {
  const texts = useTexts("formatting", formatting)
  const [isOpen, setOpen] = useState(false)
  const add = (name: MarkName): void => {
    const { selectionEnd, selectionStart, value } = field.current!
    insert(field.current!, marks[name].apply(value, selectionStart, selectionEnd))
    if (format !== "markdown") onFormat("markdown")
  }
  const onKeyDown = useEffectEvent((event: KeyboardEvent): void => {
    const isCommand = (isApple() ? event.metaKey : event.ctrlKey) && !event.altKey
    const name = isOffered && isCommand && event.target === field.current ? markOfKey(event) : undefined
    if (name === undefined) return
    event.preventDefault()
    add(name)
  })
  // The keyboards of phones do not say which key was pressed, so this is no `keydown`.
  const onBeforeInput = useEffectEvent((event: InputEvent): void => {
    if (format !== "markdown" || event.target !== field.current || !event.cancelable) return
    const { selectionEnd, selectionStart, value } = field.current!
    const change = selectionStart === selectionEnd ? changeOfInput(value, selectionStart, event) : undefined
    if (change === undefined) return
    event.preventDefault()
    insert(field.current!, change)
  })
  useEffect(() => {
    const stop = new AbortController()
    const options = { capture: true, signal: stop.signal }
    document.addEventListener("keydown", (event) => onKeyDown(event), options)
    document.addEventListener("beforeinput", (event) => onBeforeInput(event), options)
    return () => stop.abort()
  }, [])
  const tool: Tool | false = isOffered &&
    { icon: "letters", label: texts.title, isOn: isOpen, onPress: () => setOpen(!isOpen) }
  const panel = isOffered && isOpen && (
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
    </div>
  )
  const previewOf = (text: string): ReactNode =>
    isOffered && <Preview text={text} format={format} onFormat={onFormat} />
  return { tool, panel, previewOf }
}
