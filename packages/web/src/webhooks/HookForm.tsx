/** The dialog that makes a webhook, or changes one. */
import * as Webhooks from "@rookery/domain/webhooks/Webhooks"
import { type ReactNode, useState } from "react"
import { NewSecret } from "../admin/NewSecret.tsx"
import type { Entity } from "../api/Api.ts"
import { Field, Form, useChange } from "../community/admin/Editing.tsx"
import { useWords } from "../words/Words.ts"
import { type Hook, useWebhookTexts } from "./Hook.ts"

interface FieldsProps {
  readonly hook?: Hook
  readonly isPrivate: boolean
  /** They come before the events, since they can add some. */
  readonly children: ReactNode
}

const Fields = ({ children, hook, isPrivate }: FieldsProps): ReactNode => {
  const texts = useWebhookTexts()
  return (
    <>
      <Field name="url" type="url" label={texts.url} defaultValue={hook?.url} required />
      <Field name="description" label={texts.description} defaultValue={hook?.description} />
      {children}
      <fieldset className="field">
        <legend>{texts.events}</legend>
        <div className="webhook-choices">
          {Webhooks.events.filter((event) => isPrivate || !Webhooks.isAlwaysPrivate(event)).map((event) => (
            <label key={event} className="choice">
              <input type="checkbox" name="events" value={event} defaultChecked={hook?.events.includes(event)} />
              <code>{event}</code>
            </label>
          ))}
        </div>
      </fieldset>
    </>
  )
}

const choicesOf = (fields: FormData): object => ({
  url: fields.get("url"),
  description: fields.get("description"),
  events: fields.getAll("events")
})

export const NewHook = ({ close }: { readonly close: () => void }): ReactNode => {
  const texts = useWebhookTexts()
  const change = useChange()
  const [isPrivate, setPrivate] = useState(false)
  const [made, setMade] = useState<Entity<"WebhookWithSecret">>()
  const save = async (fields: FormData): Promise<void> =>
    setMade((await change("POST", "webhooks", { ...choicesOf(fields), private: isPrivate })).data)
  return made !== undefined ? <NewSecret secret={made.secret} close={close} /> : (
    <div className="dialog-body">
      <Form name="webhooks" action={texts.add} save={save}>
        <Fields isPrivate={isPrivate}>
          <label className="choice">
            <input
              type="checkbox"
              name="private"
              checked={isPrivate}
              onChange={(event) => setPrivate(event.target.checked)}
            />
            <span>
              {texts.isPrivate}
              <span className="field-hint">{texts.isPrivateHint}</span>
            </span>
          </label>
        </Fields>
      </Form>
    </div>
  )
}

export const EditHook = ({ close, hook }: { readonly close: () => void; readonly hook: Hook }): ReactNode => {
  const words = useWords()
  const texts = useWebhookTexts()
  const change = useChange()
  const save = (fields: FormData): Promise<unknown> =>
    change("PATCH", `webhooks/${hook.id}`, { ...choicesOf(fields), enabled: fields.has("enabled") })
  return (
    <div className="dialog-body">
      <Form name={`webhooks/${hook.id}`} action={words.save} save={save} onSaved={close}>
        <Fields hook={hook} isPrivate={hook.private}>
          <label className="choice">
            <input type="checkbox" name="enabled" defaultChecked={hook.enabled} />
            <span>
              {texts.isOn}
              <span className="field-hint">{texts.isOnHint}</span>
            </span>
          </label>
        </Fields>
      </Form>
    </div>
  )
}
