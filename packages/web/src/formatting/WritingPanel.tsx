/** The owner's options for what members write: formatting, and the length of posts. */
import { postCharacters } from "@rookery/domain/instance/OptionLimits"
import type { ReactNode } from "react"
import { Panel } from "../admin/Panel.tsx"
import type { ServerSettings } from "../api/Admin.ts"
import { serverOf } from "../instance/ServerTexts.ts"
import { Switch } from "../parts/Switch.tsx"
import { useOptions } from "../settings/useOptions.ts"
import { KeptForm, Submit } from "../unsent/KeptForm.tsx"
import { useTexts } from "../words/Areas.ts"
import { formatting } from "../words/en/community/formatting.ts"
import { useWords } from "../words/Words.ts"

export const WritingPanel = ({ settings }: { readonly settings: ServerSettings }): ReactNode => {
  const words = useWords()
  const texts = useTexts("formatting", formatting).owner
  const { save } = useOptions()
  const { postCharactersFixed: isFixed, postCharactersMax } = settings
  const submit = (form: FormData): Promise<boolean> => save({ post_characters_max: Number(form.get("length")) })
  return (
    <Panel title={texts.title}>
      <Switch
        label={texts.formatting}
        hint={texts.formattingHint}
        isOn={settings.formatting}
        onChange={(isOn) => void save({ formatting: isOn })}
      />
      <KeptForm name="options/length" save={submit}>
        <div className="field">
          <label htmlFor="post-length">{texts.length}</label>
          <input
            id="post-length"
            name="length"
            className="input"
            type="number"
            min={postCharacters.min}
            max={postCharacters.max}
            required
            disabled={isFixed}
            defaultValue={postCharactersMax}
            aria-describedby="post-length-hint"
          />
          <p className="field-hint" id="post-length-hint">
            {isFixed ? serverOf(words).fixed("POST_TEXT_MAX") : texts.lengthHint}
          </p>
        </div>
        {!isFixed && <Submit action={texts.setLength} className="button" />}
      </KeptForm>
    </Panel>
  )
}
