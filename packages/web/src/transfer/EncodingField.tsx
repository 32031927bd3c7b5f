/** The choice of a file's encoding. */
import { type ReactNode, useId } from "react"
import { useTransferTexts } from "./Texts.ts"

export const defaultEncoding = "utf-8"

/** Unicode, and what Excel saves as "CSV" in the regions of the world. */
const encodings = {
  [defaultEncoding]: "Unicode (UTF-8)",
  "utf-16le": "Unicode (UTF-16LE)",
  "windows-1252": "Western (Windows-1252)",
  "windows-1250": "Central European (Windows-1250)",
  "windows-1257": "Baltic (Windows-1257)",
  "windows-1254": "Türkçe (Windows-1254)",
  "windows-1258": "Tiếng Việt (Windows-1258)",
  "windows-1253": "Ελληνικά (Windows-1253)",
  "windows-1251": "Кириллица (Windows-1251)",
  "windows-1255": "עברית (Windows-1255)",
  "windows-1256": "العربية (Windows-1256)",
  "windows-874": "ไทย (Windows-874)",
  macintosh: "Mac Roman",
  gb18030: "简体中文 (GB 18030)",
  big5: "繁體中文 (Big5)",
  shift_jis: "日本語 (Shift JIS)",
  "euc-kr": "한국어 (EUC-KR)"
}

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
        {Object.entries(encodings).map(([value, name]) => <option key={value} value={value}>{name}</option>)}
      </select>
    </div>
  )
}
