/** A field for Markdown, with buttons that format and a preview. The server makes the preview, so it is exact. */
import boldIcon from "@phosphor-icons/core/assets/regular/text-b.svg?raw"
import italicIcon from "@phosphor-icons/core/assets/regular/text-italic.svg?raw"
import { keepPreviousData, useQuery } from "@tanstack/react-query"
import { type ReactNode, useId, useRef, useState } from "react"
import { useAdmin } from "../../api/Admin.ts"
import { insert } from "../../fields/Insert.ts"
import { useSettled } from "../../fields/useSettled.ts"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import { Drawing, Icon } from "../../parts/Icon.tsx"
import { directionOfHtml } from "../../posts/Direction.ts"
import { useTexts } from "../../words/Areas.ts"
import { admin } from "../../words/en/admin.ts"
import { community } from "../../words/en/community.ts"
import { useWords } from "../../words/Words.ts"
import { withEmoji } from "../EmojiHtml.ts"
import { type Format, formatted } from "./Formatting.ts"

type Kind = "announcement" | "document"

const Preview = ({ kind, text }: { readonly kind: Kind; readonly text: string }): ReactNode => {
  const words = useWords()
  const { editor: texts } = useTexts("admin", admin)
  const call = useAdmin()
  const settled = useSettled(text)
  const { data, error } = useQuery({
    queryKey: ["preview", kind, settled],
    queryFn: async () => (await call("POST", "preview", { kind, text: settled })).data,
    enabled: settled.trim() !== "",
    placeholderData: keepPreviousData,
    gcTime: 0
  })
  if (error !== null) return <p className="field-error">{explainFailure(error, words)}</p>
  if (settled.trim() === "" || data === undefined) return <p className="quiet">{texts.empty}</p>
  return (
    <div
      className="post-text document"
      dir={directionOfHtml(data.content)}
      dangerouslySetInnerHTML={{ __html: withEmoji(data.content, data.emojis) }}
    />
  )
}

const tools: ReadonlyArray<readonly [Format, ReactNode]> = [
  ["bold", <Drawing key="bold" svg={boldIcon} />],
  ["italic", <Drawing key="italic" svg={italicIcon} />],
  ["link", <Icon key="link" name="link" />],
  ["list", <Icon key="list" name="list" />]
]

interface MarkdownFieldProps {
  readonly kind: Kind
  readonly label: string
  readonly defaultValue?: string | undefined
}

/** The form gets its value as `text`. */
export const MarkdownField = ({ defaultValue = "", kind, label }: MarkdownFieldProps): ReactNode => {
  const { editor: texts } = useTexts("admin", admin)
  const { markdown: hint } = useTexts("community", community).documents
  const id = useId()
  const box = useRef<HTMLTextAreaElement>(null)
  const [text, setText] = useState(defaultValue)
  const apply = (format: Format): void => {
    const field = box.current!
    const { caret, from, text: replacement, to } = formatted(
      format,
      field.value,
      field.selectionStart,
      field.selectionEnd
    )
    insert(field, { text: replacement, start: from, end: to, selected: [caret, caret] })
  }
  return (
    <div className="markdown-field">
      <div className="field">
        <div className="markdown-head">
          <label htmlFor={id}>{label}</label>
          {tools.map(([format, icon]) => (
            <button
              key={format}
              type="button"
              className="button-icon"
              aria-label={texts[format]}
              title={texts[format]}
              onClick={() => apply(format)}
            >
              {icon}
            </button>
          ))}
        </div>
        <textarea
          ref={box}
          id={id}
          name="text"
          className="input"
          dir="auto"
          required
          defaultValue={defaultValue}
          aria-describedby={`${id}-hint`}
          onChange={({ target }) => setText(target.value)}
        />
        <p className="field-hint" id={`${id}-hint`}>{hint}</p>
      </div>
      <div className="field">
        <p className="markdown-head">{texts.preview}</p>
        <div className="markdown-preview">
          <Preview kind={kind} text={text} />
        </div>
      </div>
    </div>
  )
}
