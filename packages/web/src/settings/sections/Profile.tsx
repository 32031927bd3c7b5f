/** What others see of the person: name, text, pictures, fields and hashtags. */
import { profileFieldsMax } from "@rookery/domain/Limits"
import { type ReactNode, type SubmitEvent, useState } from "react"
import { FeaturedTags } from "../../hashtags/FeaturedTags.tsx"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import { Loaded } from "../../parts/Loaded.tsx"
import { say } from "../../parts/Messages.tsx"
import { pathOfAccount } from "../../posts/Addresses.ts"
import { useWords } from "../../words/Words.ts"
import { ProfilePictures } from "../ProfilePictures.tsx"
import { preferencesOf } from "../Texts.ts"
import { type OwnAccount, useOwnAccount, useSaveOwn } from "../useOwnAccount.ts"

interface Field {
  readonly name: string
  readonly value: string
}

interface FieldsProps {
  readonly fields: ReadonlyArray<Field>
  readonly onChange: (fields: Array<Field>) => void
}

const Fields = ({ fields, onChange }: FieldsProps): ReactNode => {
  const texts = preferencesOf(useWords()).profile
  const rows = Array.from({ length: profileFieldsMax }, (_, i) => ({
    name: fields[i]?.name ?? "",
    value: fields[i]?.value ?? ""
  }))
  const input = (i: number, part: keyof Field, label: string): ReactNode => (
    <input
      className="input"
      name={`field-${part}`}
      value={rows[i]![part]}
      onChange={({ target }) => onChange(rows.with(i, { ...rows[i]!, [part]: target.value }))}
      aria-label={`${label} ${i + 1}`}
      placeholder={label}
      dir="auto"
      autoComplete="off"
    />
  )
  return (
    <fieldset className="field">
      <legend>{texts.fields}</legend>
      <p className="field-hint">{texts.fieldsHint}</p>
      {rows.map((_, i) => (
        <div key={i} className="profile-field">
          {input(i, "name", texts.fieldName)}
          {input(i, "value", texts.fieldValue)}
        </div>
      ))}
    </fieldset>
  )
}

interface WebsitesProps {
  readonly domains: ReadonlyArray<string>
  readonly onChange: (domains: Array<string>) => void
}

const Websites = ({ domains, onChange }: WebsitesProps): ReactNode => {
  const texts = preferencesOf(useWords()).profile
  return (
    <div className="field">
      <label htmlFor="profile-websites">{texts.websites}</label>
      <p id="profile-websites-hint" className="field-hint">{texts.websitesHint}</p>
      <textarea
        id="profile-websites"
        className="input"
        aria-describedby="profile-websites-hint"
        dir="ltr"
        placeholder="example.org"
        spellCheck={false}
        value={domains.join("\n")}
        onChange={({ target }) => onChange(target.value.split("\n"))}
      />
    </div>
  )
}

interface Edits {
  readonly displayName?: string
  readonly note?: string
  readonly fieldsAttributes?: Array<Field>
  readonly attributionDomains?: Array<string>
}

/** Keeps and sends only what the person has typed. The rest follows the server, where another client may change it. */
const ProfileForm = ({ own }: { readonly own: OwnAccount }): ReactNode => {
  const words = useWords()
  const texts = preferencesOf(words).profile
  const save = useSaveOwn()
  const [edits, setEdits] = useState<Edits>({})
  const [isSaving, setSaving] = useState(false)
  const [problem, setProblem] = useState<string>()
  const edit = (change: Edits): void => setEdits({ ...edits, ...change })
  const submit = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    setSaving(true)
    setProblem(undefined)
    save(edits).then(() => {
      setEdits((now) => now === edits ? {} : now)
      say(words.saved)
    }, (error: unknown) => setProblem(explainFailure(error, words))).finally(() => setSaving(false))
  }
  const { displayName = own.displayName, fieldsAttributes = own.source.fields, note = own.source.note } = edits
  return (
    <form className="form" onSubmit={submit}>
      <div className="field">
        <label htmlFor="profile-name">{texts.name}</label>
        <input
          id="profile-name"
          className="input"
          name="name"
          dir="auto"
          autoComplete="name"
          value={displayName}
          onChange={({ target }) => edit({ displayName: target.value })}
        />
      </div>
      <div className="field">
        <label htmlFor="profile-note">{texts.note}</label>
        <textarea
          id="profile-note"
          className="input"
          name="note"
          dir="auto"
          value={note}
          onChange={({ target }) => edit({ note: target.value })}
        />
      </div>
      <Fields fields={fieldsAttributes} onChange={(fields) => edit({ fieldsAttributes: fields })} />
      <Websites
        domains={edits.attributionDomains ?? own.source.attributionDomains ?? []}
        onChange={(attributionDomains) => edit({ attributionDomains })}
      />
      {problem !== undefined && <p className="field-error" role="alert">{problem}</p>}
      <p className="form-actions">
        <button className="button button-main" disabled={isSaving}>{words.save}</button>
        <a className="button" href={pathOfAccount(own)}>{texts.see}</a>
      </p>
    </form>
  )
}

export default function ProfileSection(): ReactNode {
  return (
    <Loaded query={useOwnAccount()}>
      {(own) => (
        <>
          <section className="setting">
            <ProfilePictures own={own} />
            <ProfileForm own={own} />
          </section>
          <FeaturedTags />
        </>
      )}
    </Loaded>
  )
}
