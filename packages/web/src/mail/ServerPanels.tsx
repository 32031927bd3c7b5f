/** The owner's form for the mail server, and the test mail. */
import { useQuery, useQueryClient } from "@tanstack/react-query"
import { type ComponentProps, type ReactNode, useId, useState } from "react"
import type { Answer, Entity } from "../api/Api.ts"
import "../styles/account.css"
import { Panel } from "../admin/Panel.tsx"
import { type AdminResult, useAdmin } from "../api/Admin.ts"
import { ask } from "../parts/Ask.tsx"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { Loaded } from "../parts/Loaded.tsx"
import { say } from "../parts/Messages.tsx"
import { KeptForm, Submit } from "../unsent/KeptForm.tsx"
import { useTexts } from "../words/Areas.ts"
import { mail } from "../words/en/mail.ts"
import { useWords } from "../words/Words.ts"

type MailServer = Entity<"MailServer">

type Outcome = AdminResult<"POST", "mail/test">

const queryKey = ["admin", "mail"]

type FieldProps = ComponentProps<"input"> & { readonly label: string; readonly hint?: string | undefined }

const Field = ({ hint, label, ...rest }: FieldProps): ReactNode => {
  const id = useId()
  const plain = { autoComplete: "off", autoCapitalize: "none", spellCheck: false, dir: "ltr" }
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      <input id={id} className="input" aria-describedby={hint && `${id}-hint`} {...plain} {...rest} />
      {hint !== undefined && <p className="field-hint" id={`${id}-hint`}>{hint}</p>}
    </div>
  )
}

const Fields = ({ server }: Pick<MailServer, "server">): ReactNode => {
  const { fields: texts } = useTexts("mail", mail).owner
  const [host, setHost] = useState(server?.host ?? "")
  const [username, setUsername] = useState(server?.username ?? "")
  const keepsPassword = server?.hasPassword === true && host.trim().toLowerCase() === server.host
  return (
    <>
      <Field
        name="host"
        label={texts.host}
        placeholder="smtp.example.org"
        inputMode="url"
        required
        defaultValue={server?.host}
        onChange={(event) => setHost(event.target.value)}
      />
      <Field
        name="port"
        label={texts.port}
        hint={texts.portHint}
        inputMode="numeric"
        pattern="[0-9]{1,5}"
        required
        defaultValue={server?.port ?? 587}
      />
      <Field
        name="username"
        label={texts.username}
        defaultValue={server?.username ?? ""}
        onChange={(event) => setUsername(event.target.value)}
      />
      <Field
        name="password"
        label={texts.password}
        hint={keepsPassword ? texts.passwordKept : server?.hasPassword === true ? texts.passwordCleared : undefined}
        type="password"
        autoComplete="new-password"
        required={username.trim() !== "" && !keepsPassword}
      />
      <Field
        name="sender"
        label={texts.sender}
        hint={texts.senderHint}
        type="email"
        required
        defaultValue={server?.sender}
      />
    </>
  )
}

const ServerForm = ({ children, server }: Pick<MailServer, "server"> & { readonly children: ReactNode }): ReactNode => {
  const words = useWords()
  const texts = useTexts("mail", mail).owner
  const [call, queries] = [useAdmin(), useQueryClient()]
  const [saves, setSaves] = useState(0)
  const show = ({ data }: Answer<MailServer>): void => {
    queries.setQueryData(queryKey, data)
    setSaves(saves + 1)
    say(words.saved)
  }
  const save = (fields: FormData) => call("PUT", "mail", Object.fromEntries(fields))
  const remove = (): void =>
    ask(
      { text: texts.removeMeaning, yes: texts.remove, no: words.cancel },
      () => void call("DELETE", "mail").then(show, (error: unknown) => say(explainFailure(error, words)))
    )
  return (
    <KeptForm name="mail" save={save} onSaved={show}>
      <Fields key={`${saves} ${JSON.stringify(server)}`} server={server} />
      {children}
      <Submit action={words.save}>
        {server !== null && <button type="button" className="button" onClick={remove}>{texts.remove}</button>}
      </Submit>
    </KeptForm>
  )
}

const TestMail = (): ReactNode => {
  const words = useWords()
  const texts = useTexts("mail", mail).owner.test
  const call = useAdmin()
  const [state, setState] = useState<"sending" | Outcome | { readonly problem: string }>()
  const send = (): void => {
    setState("sending")
    call("POST", "mail/test").then(
      ({ data }) => setState(data),
      (error: unknown) => setState({ problem: explainFailure(error, words) })
    )
  }
  return (
    <div className="form">
      <p className="form-actions">
        <button type="button" className="button" disabled={state === "sending"} onClick={send}>{texts.send}</button>
      </p>
      <div className="field" role="status">
        {state === "sending" && <p className="quiet">{texts.sending}</p>}
        {typeof state === "object" && ("problem" in state ? <p className="field-error">{state.problem}</p> : (
          <>
            <p className={state.result === "accepted" ? undefined : "field-error"}>{texts[state.result](state.to)}</p>
            <p className="secret" dir="ltr">{state.answer}</p>
          </>
        ))}
      </div>
    </div>
  )
}

/** `confirmsEmails` is the owner's option, which counts only while there is a mail server. */
export const ServerPanels = ({ confirmsEmails }: { readonly confirmsEmails: boolean }): ReactNode => {
  const texts = useTexts("mail", mail).owner
  const call = useAdmin()
  const query = useQuery({ queryKey, queryFn: async () => (await call("GET", "mail")).data })
  return (
    <Loaded query={query}>
      {({ fixedBy, server }) => {
        const hasMail = fixedBy !== null || server !== null
        const confirmation = (
          <div>
            <p className="quiet">
              {confirmsEmails ? (hasMail ? texts.confirms : texts.willConfirm) : texts.noConfirmation}
            </p>
            <p>
              <a href="/admin/sign-up">{texts.changeConfirmation}</a>
            </p>
          </div>
        )
        return (
          <>
            <Panel title={texts.server} hint={fixedBy === null ? texts.serverHint : undefined}>
              {fixedBy === null ? <ServerForm server={server}>{confirmation}</ServerForm> : (
                <div className="form">
                  <p>{texts.hasServer}</p>
                  {confirmation}
                </div>
              )}
            </Panel>
            {hasMail && (
              <Panel title={texts.test.title} hint={texts.test.hint}>
                <TestMail key={JSON.stringify(server)} />
              </Panel>
            )}
          </>
        )
      }}
    </Loaded>
  )
}
