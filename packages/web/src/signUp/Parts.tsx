/** What the lists of invitations, applications and blocks share. */
import "../styles/signUp.css"
import { type ComponentProps, type ReactNode, useId } from "react"
import { type SendChange, useAdmin } from "../api/Admin.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { KeptForm, Submit } from "../unsent/KeptForm.tsx"
import { useLocale, useWords } from "../words/Words.ts"
import { useSignUpTexts } from "./Texts.ts"

/** Calls a route. A refusal is shown, and the result is then false. */
export const useChange = (): SendChange => {
  const words = useWords()
  const call = useAdmin()
  return (...request) =>
    call(...request)
      .then(() => true, (error: unknown) => (say(explainFailure(error, words)), false))
}

/** Fields whose name ends with `[]` become lists. */
const fieldsOf = (form: FormData): object =>
  Object.fromEntries(
    [...form].map(([name, value]) => name.endsWith("[]") ? [name.slice(0, -2), form.getAll(name)] : [name, value])
  )

interface AddFormProps {
  readonly path: string
  readonly action: string
  readonly hint: string
  readonly children: ReactNode
}

/** Posts its fields to `path`. */
export const AddForm = ({ action, children, hint, path }: AddFormProps): ReactNode => {
  const change = useChange()
  return (
    <section className="setting">
      <p className="quiet">{hint}</p>
      <KeptForm name={path} clears save={(fields) => change("POST", path, fieldsOf(fields))}>
        {children}
        <Submit action={action} />
      </KeptForm>
    </section>
  )
}

export const TextField = ({ label, ...input }: ComponentProps<"input"> & { readonly label: string }): ReactNode => {
  const id = useId()
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      <input id={id} className="input" dir="auto" autoComplete="off" {...input} />
    </div>
  )
}

const daySeconds = 86_400

/** `days` is chosen at first. Without it, "never" is. */
export const ExpiryField = (
  { days, daysMax = Infinity }: { readonly days?: number; readonly daysMax?: number }
): ReactNode => {
  const texts = useSignUpTexts()
  const format = new Intl.NumberFormat(useLocale().code, { style: "unit", unit: "day", unitDisplay: "long" })
  return (
    <label className="setting-line">
      <span>{texts.expiresAfter}</span>
      <select className="input" name="expires_in" defaultValue={days === undefined ? "" : days * daySeconds}>
        {[1, 7, 30, 365].filter((one) => one <= daysMax).map((one) => (
          <option key={one} value={one * daySeconds}>{format.format(one)}</option>
        ))}
        {daysMax === Infinity && <option value="">{texts.never}</option>}
      </select>
    </label>
  )
}

interface EntryProps {
  readonly title: ReactNode
  /** Short facts. Those that are false or empty are left out. */
  readonly facts: ReadonlyArray<string | false | null>
  readonly text?: string | undefined
  /** An address to copy. */
  readonly link?: string | undefined
  /** A last line, below the facts. */
  readonly note?: ReactNode
  readonly children?: ReactNode
}

export const Entry = ({ children, facts, link, note, text, title }: EntryProps): ReactNode => (
  <div className="entry">
    <div>
      <p>
        <bdi className="entry-title">{title}</bdi>
      </p>
      {text && <p className="entry-text" dir="auto">{text}</p>}
      {link && (
        <p className="entry-link">
          <bdi>{link}</bdi>
        </p>
      )}
      <p className="quiet entry-facts">{facts.map((fact) => fact && <bdi key={fact}>{fact}</bdi>)}</p>
      {note && <p className="quiet">{note}</p>}
    </div>
    <div className="form-actions">{children}</div>
  </div>
)
