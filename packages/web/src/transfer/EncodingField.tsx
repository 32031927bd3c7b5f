/** The choice of an encoding for a file that is not Unicode. */
import { type ReactNode, useId } from "react"
import { useTransferTexts } from "./Texts.ts"

/** What Excel saves as "CSV" in the regions of the world. */
const legacyEncodings = {
  "windows-1252": "Western (Windows-1252)",
  "windows-1250": "Central European (Windows-1250)",
  "windows-1251": "Кириллица (Windows-1251)",
  "windows-1256": "العربية (Windows-1256)",
  macintosh: "Mac Roman",
  gb18030: "简体中文 (GB 18030)",
  big5: "繁體中文 (Big5)",
  shift_jis: "日本語 (Shift JIS)",
  "euc-kr": "한국어 (EUC-KR)"
}

const usualEncodings: Readonly<Record<string, string>> = { ar: "windows-1256", ja: "shift_jis", zh: "gb18030" }

/** The first choice, by the language of the app. */
export const usualEncoding = (language: string): string => usualEncodings[language] ?? "windows-1252"

interface Props {
  readonly encoding: string
  readonly onChange: (encoding: string) => void
}

export const EncodingField = ({ encoding, onChange }: Props): ReactNode => {
  const transfer = useTransferTexts()
  const id = useId()
  return (
    <div className="field">
      <label htmlFor={id}>{transfer.encoding}</label>
      <select id={id} className="input" value={encoding} onChange={({ target }) => onChange(target.value)}>
        {Object.entries(legacyEncodings).map(([value, name]) => <option key={value} value={value}>{name}</option>)}
      </select>
    </div>
  )
}
