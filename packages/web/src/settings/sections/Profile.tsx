/** What others see of the person: name, text, pictures, fields and hashtags. */
import { profileFieldsMax } from "@rookery/domain/Limits"
import type { ReactNode } from "react"
import { FeaturedTags } from "../../hashtags/FeaturedTags.tsx"
import { Loaded } from "../../parts/Loaded.tsx"
import { say } from "../../parts/Messages.tsx"
import { pathOfAccount } from "../../posts/Addresses.ts"
import { KeptForm, Submit } from "../../unsent/KeptForm.tsx"
import { useWords } from "../../words/Words.ts"
import { ProfilePictures } from "../ProfilePictures.tsx"
import { preferencesOf } from "../Texts.ts"
import { type OwnAccount, type OwnChange, useOwnAccount, useSaveOwn } from "../useOwnAccount.ts"

interface Field {
  readonly name: string
  readonly value: string
}

const rows = Array.from({ length: profileFieldsMax }, (_, i) => i)

const Fields = ({ fields }: { readonly fields: ReadonlyArray<Field> }): ReactNode => {
  const texts = preferencesOf(useWords()).profile
  const input = (i: number, part: keyof Field, label: string): ReactNode => (
    <input
      className="input"
      name={`field-${part}-${i}`}
      defaultValue={fields[i]?.[part] ?? ""}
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
      {rows.map((i) => (
        <div key={i} className="profile-field">
          {input(i, "name", texts.fieldName)}
          {input(i, "value", texts.fieldValue)}
        </div>
      ))}
    </fieldset>
  )
}

const Websites = ({ domains }: { readonly domains: ReadonlyArray<string> }): ReactNode => {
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
        name="websites"
        defaultValue={domains.join("\n")}
      />
    </div>
  )
}

/** Only what the person has changed. Another client may be changing the rest. */
const editsOf = (form: FormData, isChanged: (name: string) => boolean): OwnChange => {
  const text = (name: string): string => String(form.get(name))
  const fields = rows.map((i) => ({ name: text(`field-name-${i}`), value: text(`field-value-${i}`) }))
  return {
    ...isChanged("name") && { displayName: text("name") },
    ...isChanged("note") && { note: text("note") },
    ...rows.some((i) => isChanged(`field-name-${i}`) || isChanged(`field-value-${i}`)) && { fieldsAttributes: fields },
    ...isChanged("websites") && { attributionDomains: text("websites").split("\n") }
  }
}

const ProfileForm = ({ own }: { readonly own: OwnAccount }): ReactNode => {
  const words = useWords()
  const texts = preferencesOf(words).profile
  const save = useSaveOwn()
  return (
    <KeptForm
      name="profile"
      save={(form, { isChanged }) => save(editsOf(form, isChanged))}
      onSaved={() => say(words.saved)}
    >
      <div className="field">
        <label htmlFor="profile-name">{texts.name}</label>
        <input
          id="profile-name"
          className="input"
          name="name"
          dir="auto"
          autoComplete="name"
          defaultValue={own.displayName}
        />
      </div>
      <div className="field">
        <label htmlFor="profile-note">{texts.note}</label>
        <textarea
          id="profile-note"
          className="input"
          name="note"
          dir="auto"
          defaultValue={own.source.note}
        />
      </div>
      <Fields fields={own.source.fields} />
      <Websites domains={own.source.attributionDomains ?? []} />
      <Submit action={words.save}>
        <a className="button" href={pathOfAccount(own)}>{texts.see}</a>
      </Submit>
    </KeptForm>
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
