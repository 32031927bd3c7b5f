/** The dialog that creates a key. Only it ever has the secret. */
import * as Apps from "@rookery/domain/apps/Apps"
import { type ReactNode, useState } from "react"
import { NewSecret } from "../admin/NewSecret.tsx"
import type { Entity } from "../api/Api.ts"
import { Field, Form, useChange } from "../community/admin/Editing.tsx"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import { useLocale } from "../words/Words.ts"

type Made = Entity<"NewAppKey">

export const NewKey = (
  { close, path }: { readonly close: () => void; readonly path: `apps/${string}/keys` }
): ReactNode => {
  const { code } = useLocale()
  const texts = useTexts("admin", admin).apps
  const change = useChange()
  const [made, setMade] = useState<Made>()
  const save = async (fields: FormData): Promise<void> =>
    setMade((await change("POST", path, Object.fromEntries(fields))).data)
  return made !== undefined ?
    <NewSecret keyId={made.id} secret={made.secret} close={close} /> :
    (
      <div className="dialog-body">
        <Form name={path} action={texts.createKey} save={save}>
          <fieldset className="field">
            <legend>{texts.kind}</legend>
            {Apps.keyKinds.map((kind) => (
              <label key={kind} className="choice">
                <input type="radio" name="kind" value={kind} defaultChecked={kind === "server"} />
                <span>
                  {texts[kind]}
                  <span className="quiet">{texts[`${kind}Hint`]}</span>
                </span>
              </label>
            ))}
          </fieldset>
          <Field
            name="scopes"
            label={texts.scopes}
            hint={texts.scopesHint}
            defaultValue={Apps.defaultScopes}
            required
          />
          <Field name="days" label={texts.days} type="number" min="1" />
          <Field
            name="requests_per_minute"
            label={texts.limit}
            hint={texts.limitHint(Apps.serverRequestsPerMinute.toLocaleString(code))}
            type="number"
            min="1"
          />
        </Form>
      </div>
    )
}
