/** The text of a list of people. A file is put into the field, where its mistakes can be corrected. */
import { NotText, unicodeText } from "@rookery/domain/tables/Encoding"
import { type ReactNode, useId, useState } from "react"
import { EncodingField, usualEncoding } from "../../transfer/EncodingField.tsx"
import { useTransferTexts } from "../../transfer/Texts.ts"
import { useLocale } from "../../words/Words.ts"
import { useSignUpTexts } from "../Texts.ts"

/** A thousand rows of an export with many columns. */
const bytesMax = 2_000_000

interface Props {
  readonly text: string
  readonly onType: (text: string) => void
  readonly onFile: (text: string) => void
  readonly onProblem: (problem: string) => void
  /** More buttons. */
  readonly children: ReactNode
}

export const ListField = ({ children, onFile, onProblem, onType, text }: Props): ReactNode => {
  const { code, words: { notDone } } = useLocale()
  const transfer = useTransferTexts()
  const { list: texts } = useSignUpTexts()
  const id = useId()
  const [legacy, setLegacy] = useState<{ readonly file: File; readonly encoding: string }>()
  const open = async (file: File, encoding: string): Promise<void> => {
    try {
      const bytes = new Uint8Array(await file.slice(0, bytesMax).arrayBuffer())
      const unicode = unicodeText(bytes)
      if (file.size > bytesMax) return onProblem(texts.tooLong)
      setLegacy(unicode === undefined ? { file, encoding } : undefined)
      onFile(unicode ?? new TextDecoder(encoding).decode(bytes))
    } catch (error) {
      if (!(error instanceof NotText)) return onProblem(notDone)
      onProblem(transfer.unusable[["spreadsheet", "compressed"].includes(error.format) ? "spreadsheet" : "notText"])
    }
  }
  return (
    <>
      <div className="field">
        <label htmlFor={id}>{texts.people}</label>
        <textarea
          id={id}
          className="input"
          rows={7}
          wrap="off"
          dir="auto"
          spellCheck={false}
          autoCapitalize="none"
          placeholder={texts.example}
          value={text}
          onChange={({ target }) => onType(target.value)}
        />
      </div>
      {legacy && <EncodingField encoding={legacy.encoding} onChange={(one) => void open(legacy.file, one)} />}
      <div className="form-actions">
        {children}
        <label className="button">
          {transfer.choose}
          <input
            type="file"
            className="hidden"
            accept=".csv,.tsv,.txt,text/csv,text/plain"
            onChange={({ target }) => {
              const file = target.files?.[0]
              target.value = ""
              if (file !== undefined) void open(file, usualEncoding(code))
            }}
          />
        </label>
      </div>
    </>
  )
}
