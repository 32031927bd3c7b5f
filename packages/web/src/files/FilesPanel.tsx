/** Lets the owner choose which files members can attach. */
import { kinds } from "@rookery/domain/files/FileFormats"
import type { ReactNode } from "react"
import { Panel } from "../admin/Panel.tsx"
import type { ServerSettings } from "../api/Admin.ts"
import { useOptions } from "../settings/useOptions.ts"
import { KeptForm, Submit } from "../unsent/KeptForm.tsx"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import { useWords } from "../words/Words.ts"

export const FilesPanel = ({ settings }: { readonly settings: ServerSettings }): ReactNode => {
  const [words, texts] = [useWords(), useTexts("admin", admin).files]
  const { save } = useOptions()
  const submit = (form: FormData): Promise<boolean> =>
    save({ file_kinds: kinds.filter((kind) => form.has(kind)), file_megabytes: Number(form.get("megabytes")) })
  return (
    <Panel title={texts.title} hint={texts.hint}>
      <KeptForm name="options/files" save={submit}>
        <fieldset className="field">
          <legend>{texts.kinds}</legend>
          {kinds.map((kind) => (
            <label key={kind} className="choice">
              <input type="checkbox" name={kind} defaultChecked={settings.fileKinds.includes(kind)} />
              {texts[kind]}
            </label>
          ))}
        </fieldset>
        <div className="field">
          <label htmlFor="file-megabytes">{texts.megabytes}</label>
          <input
            id="file-megabytes"
            className="input"
            name="megabytes"
            type="number"
            min={0}
            max={settings.fileMegabytesMax}
            required
            defaultValue={Math.min(settings.fileMegabytes, settings.fileMegabytesMax)}
            aria-describedby="file-megabytes-hint"
          />
          <p className="field-hint" id="file-megabytes-hint">{texts.megabytesHint(settings.fileMegabytesMax)}</p>
        </div>
        <Submit action={words.save} className="button" label={`${words.save}: ${texts.title}`} />
      </KeptForm>
    </Panel>
  )
}
