/** The dialog that creates a key. Only it ever has the secret. */
import "../styles/account.css"
import * as Apps from "@rookery/domain/apps/Apps"
import { type ReactNode, useState } from "react"
import { Field, Form, useChange } from "../community/admin/Editing.tsx"
import { say } from "../parts/Messages.tsx"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import { useLocale, useWords } from "../words/Words.ts"

interface Made {
  readonly id: string
  readonly secret: string
}

/** The button that had the focus is gone with its form. */
const takeFocus = (button: HTMLButtonElement | null): void => button?.focus()

const Secret = ({ close, made }: { readonly close: () => void; readonly made: Made }): ReactNode => {
  const { notDone } = useWords()
  const texts = useTexts("admin", admin).apps
  // Browsers have no clipboard for pages without TLS.
  const copy = async (): Promise<void> => navigator.clipboard.writeText(made.secret)
  return (
    <div className="dialog-body form">
      <p role="alert">{texts.shownOnce}</p>
      <dl className="new-key">
        <dt>{texts.keyId}</dt>
        <dd className="secret" dir="ltr">{made.id}</dd>
        <dt>{texts.secret}</dt>
        <dd className="secret" dir="ltr">{made.secret}</dd>
      </dl>
      <p className="form-actions">
        <button
          type="button"
          className="button button-main"
          ref={takeFocus}
          onClick={() => void copy().then(() => say(texts.copied), () => say(notDone))}
        >
          {texts.copy}
        </button>
        <button type="button" className="button" onClick={close}>{texts.done}</button>
      </p>
    </div>
  )
}

export const NewKey = ({ close, path }: { readonly close: () => void; readonly path: string }): ReactNode => {
  const { code } = useLocale()
  const texts = useTexts("admin", admin).apps
  const change = useChange()
  const [made, setMade] = useState<Made>()
  const save = async (fields: FormData): Promise<void> =>
    setMade((await change("POST", path, Object.fromEntries(fields))).data as Made)
  return made !== undefined ? <Secret made={made} close={close} /> : (
    <div className="dialog-body">
      <Form action={texts.createKey} save={save}>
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
        <Field name="scopes" label={texts.scopes} hint={texts.scopesHint} defaultValue={Apps.defaultScopes} required />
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
