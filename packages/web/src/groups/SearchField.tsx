import type { ReactNode } from "react"

interface SearchFieldProps {
  readonly label: string
  readonly value: string
  readonly onChange: (text: string) => void
}

/** The server searches for at most 100 characters. */
export const SearchField = ({ label, onChange, value }: SearchFieldProps): ReactNode => (
  <search className="search-form">
    <input
      type="search"
      className="input"
      value={value}
      maxLength={100}
      onChange={(event) => onChange(event.target.value)}
      aria-label={label}
      placeholder={label}
      autoComplete="off"
    />
  </search>
)
