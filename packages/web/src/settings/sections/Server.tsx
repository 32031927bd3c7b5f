/** The server's name, description, contact address and who may read it, for its owner. */
import { lengthMax } from "@rookery/domain/instance/InstanceSettings"
import { useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { Panel } from "../../admin/Panel.tsx"
import { type ServerSetting, type ServerSettings, serverSettingsQuery, useAdmin } from "../../api/Admin.ts"
import type { Answer } from "../../api/Api.ts"
import { useApi } from "../../api/ApiContext.ts"
import { instanceQuery } from "../../api/Queries.ts"
import { FilesPanel } from "../../files/FilesPanel.tsx"
import { WritingPanel } from "../../formatting/WritingPanel.tsx"
import { serverOf } from "../../instance/ServerTexts.ts"
import { Loaded } from "../../parts/Loaded.tsx"
import { say } from "../../parts/Messages.tsx"
import { Switch } from "../../parts/Switch.tsx"
import { KeptForm, Submit } from "../../unsent/KeptForm.tsx"
import { useTexts } from "../../words/Areas.ts"
import { admin } from "../../words/en/admin.ts"
import { forYou } from "../../words/en/forYou.ts"
import { useWords } from "../../words/Words.ts"
import { useOptions } from "../useOptions.ts"

interface FieldProps {
  readonly settings: ServerSettings
  readonly name: ServerSetting
  readonly label: string
  readonly hint?: string
}

const Field = ({ hint, label, name, settings }: FieldProps): ReactNode => {
  const texts = serverOf(useWords())
  const id = `server-${name}`
  const variable = settings.fixedBy[name]
  const note = variable === null ? hint : texts.fixed(variable)
  const shared = {
    id,
    name,
    className: "input",
    defaultValue: settings[name],
    maxLength: lengthMax[name],
    required: true,
    disabled: variable !== null,
    autoComplete: "off",
    dir: name === "contactEmail" ? "ltr" : "auto",
    "aria-describedby": note === undefined ? undefined : `${id}-hint`
  }
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      {name === "description"
        ? <textarea {...shared} />
        : <input {...shared} type={name === "title" ? "text" : "email"} />}
      {note !== undefined && <p className="field-hint" id={`${id}-hint`}>{note}</p>}
    </div>
  )
}

const ServerForm = ({ settings }: { readonly settings: ServerSettings }): ReactNode => {
  const words = useWords()
  const texts = serverOf(words)
  const api = useApi()
  const call = useAdmin()
  const queries = useQueryClient()
  const show = ({ data: saved }: Answer<ServerSettings>): void => {
    const { contactEmail: email, description, title } = saved
    queries.setQueryData(serverSettingsQuery(call).queryKey, saved)
    // Another front could still answer with the old values.
    queries.setQueryData(
      instanceQuery(api).queryKey,
      (old) => old && { ...old, title, description, contact: { ...old.contact, email } }
    )
    say(words.saved)
  }
  // Form data has no disabled fields.
  const save = (fields: FormData) => call("PATCH", "settings", Object.fromEntries(fields))
  return (
    <KeptForm name="options/server" save={save} onSaved={show}>
      <Field settings={settings} name="title" label={texts.name} />
      <Field settings={settings} name="description" label={texts.description} hint={texts.descriptionHint} />
      <Field settings={settings} name="contactEmail" label={texts.contact} hint={texts.contactHint} />
      <Submit action={words.save} />
    </KeptForm>
  )
}

export default function ServerSection(): ReactNode {
  const texts = serverOf(useWords())
  const { checklist, panels } = useTexts("admin", admin)
  const ranking = useTexts("forYou", forYou)
  const { query, save } = useOptions()
  return (
    <Loaded query={query}>
      {(settings) => (
        <>
          <Panel title={panels.identity} hint={panels.identityHint}>
            <ServerForm settings={settings} />
          </Panel>
          <Panel title={panels.reading} hint={panels.readingHint}>
            <Switch
              label={texts.membersOnly}
              hint={settings.backendOnly ? texts.fixed("BACKEND_ONLY") : texts.membersOnlyHint}
              isDisabled={settings.backendOnly}
              isOn={settings.membersOnly}
              onChange={(isOn) => void save({ members_only: isOn })}
            />
            <Switch
              label={ranking.ownerSwitch}
              hint={ranking.ownerHint}
              isOn={settings.forYou}
              onChange={(isOn) => void save({ for_you: isOn })}
            />
          </Panel>
          <WritingPanel settings={settings} />
          <FilesPanel settings={settings} />
          <Panel title={checklist.title}>
            <Switch
              label={checklist.show}
              hint={checklist.showHint}
              isOn={settings.ownerChecklist}
              onChange={(isOn) => void save({ owner_checklist: isOn })}
            />
          </Panel>
        </>
      )}
    </Loaded>
  )
}
