/** The text of a list of people. A file is put into the field, where a wrong encoding shows, and mistakes can be corrected. */
import { makeDecoder, NotText } from "@rookery/domain/text/Encoding"
import { type ReactNode, useId, useRef, useState } from "react"
import { defaultEncoding, EncodingField } from "../../transfer/EncodingField.tsx"
import { useTransferTexts } from "../../transfer/Texts.ts"
import { fill } from "../../unsent/Fields.ts"
import { useWords } from "../../words/Words.ts"
import { useSignUpTexts } from "../Texts.ts"

/** A thousand rows of an export with many columns. */
const bytesMax = 2_000_000

interface Props {
  readonly onType: (text: string) => void
  readonly onFile: (text: string) => void
  readonly onProblem: (problem: string) => void
  /** More buttons. */
  readonly children: ReactNode
}

export const ListField = ({ children, onFile, onProblem, onType }: Props): ReactNode => {
  const { notDone } = useWords()
  const transfer = useTransferTexts()
  const { list: texts } = useSignUpTexts()
  const id = useId()
  const field = useRef<HTMLTextAreaElement>(null)
  const [source, setSource] = useState<{ readonly file: File; readonly encoding: string }>()
  const open = async (file: File, encoding: string): Promise<void> => {
    setSource({ file, encoding })
    try {
      const isWhole = file.size <= bytesMax
      const decoded = makeDecoder(encoding)(new Uint8Array(await file.slice(0, bytesMax).arrayBuffer()), isWhole)
      if (!isWhole) return onProblem(texts.tooLong)
      fill(field.current!, decoded)
      onFile(decoded)
    } catch (error) {
      onProblem(error instanceof NotText ? transfer.unusable[error.isMarked ? "damaged" : "encoding"] : notDone)
    }
  }
  return (
    <>
      <div className="field">
        <label htmlFor={id}>{texts.people}</label>
        <textarea
          ref={field}
          id={id}
          name="people"
          className="input"
          rows={7}
          wrap="off"
          dir="auto"
          spellCheck={false}
          autoCapitalize="none"
          placeholder={texts.example}
          onChange={({ target }) => onType(target.value)}
        />
      </div>
      {source && <EncodingField encoding={source.encoding} onChange={(one) => void open(source.file, one)} />}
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
              if (file !== undefined) void open(file, defaultEncoding)
            }}
          />
        </label>
      </div>
    </>
  )
}
