/** The owner adds apps, and creates and revokes their keys. */
import "../styles/apps.css"
import { type ReactNode, useState } from "react"
import { Split } from "../admin/Panel.tsx"
import type { Entity } from "../api/Api.ts"
import { Field, Form, useAdminList, useChange, useSayProblem } from "../community/admin/Editing.tsx"
import { ask } from "../parts/Ask.tsx"
import { openDialog } from "../parts/Dialogs.tsx"
import { Loaded } from "../parts/Loaded.tsx"
import { Empty } from "../parts/States.tsx"
import { Entry } from "../signUp/Parts.tsx"
import { useSignUpTexts } from "../signUp/Texts.ts"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import * as Times from "../words/Times.ts"
import { useLocale, useWords } from "../words/Words.ts"
import { NewKey } from "./NewKey.tsx"

type Key = Entity<"AppKey">

type App = Entity<"App">

interface EndProps {
  readonly path: string
  readonly action: string
  readonly question: string
}

/** Asks, and then deletes what is at `path`. */
const EndButton = ({ action, path, question }: EndProps): ReactNode => {
  const { cancel } = useWords()
  const [change, sayProblem] = [useChange(), useSayProblem()]
  const confirm = (): void =>
    ask({ text: question, yes: action, no: cancel }, () => void change("DELETE", path).catch(sayProblem))
  return <button type="button" className="button button-danger" onClick={confirm}>{action}</button>
}

const KeyRow = ({ one, path }: { readonly one: Key; readonly path: string }): ReactNode => {
  const { code } = useLocale()
  const texts = useTexts("admin", admin).apps
  const { until } = useSignUpTexts()
  const [now] = useState(Date.now)
  const end = one.expiresAt === null ? undefined : Date.parse(one.expiresAt)
  const facts = [
    one.scopes.join(" "),
    one.requestsPerMinute !== null && texts.perMinute(one.requestsPerMinute.toLocaleString(code)),
    end !== undefined && (end <= now ? texts.expired : until(Times.full(end, code)))
  ]
  return (
    <Entry title={texts[one.kind]} link={one.id} facts={facts}>
      <EndButton path={`${path}/${one.id}`} action={texts.revoke} question={texts.confirmRevoke} />
    </Entry>
  )
}

const SpreadChoice = ({ app: { id, spreadAccounts } }: { readonly app: App }): ReactNode => {
  const texts = useTexts("admin", admin).apps
  const [change, sayProblem] = [useChange(), useSayProblem()]
  const toggle = (): void => void change("PATCH", `apps/${id}`, { spread_accounts: !spreadAccounts }).catch(sayProblem)
  return (
    <div className="entry">
      <label className="choice">
        <input type="checkbox" checked={spreadAccounts} onChange={toggle} />
        <span>
          {texts.spread}
          <span className="quiet">{texts.spreadHint}</span>
        </span>
      </label>
    </div>
  )
}

const AppWithKeys = ({ app }: { readonly app: App }): ReactNode => {
  const { id, keys, name } = app
  const texts = useTexts("admin", admin).apps
  const path = `apps/${id}/keys` as const
  const create = (): void => openDialog(texts.createKey, (close) => <NewKey path={path} close={close} />)
  return (
    <section className="own-app" aria-label={name}>
      <header>
        <h2>
          <bdi>{name}</bdi>
        </h2>
        {keys.length === 0 && <EndButton path={`apps/${id}`} action={texts.remove} question={texts.confirmRemove} />}
        <button type="button" className="button" onClick={create}>{texts.createKey}</button>
      </header>
      {keys.length === 0 && <p className="entry quiet">{texts.noKeys}</p>}
      {keys.map((one) => <KeyRow key={one.id} one={one} path={path} />)}
      <SpreadChoice app={app} />
    </section>
  )
}

export default function AppsSection(): ReactNode {
  const texts = useTexts("admin", admin).apps
  const change = useChange()
  return (
    <Split
      title={texts.add}
      form={
        <section className="setting">
          <p className="quiet">{texts.intro}</p>
          <Form
            name="apps"
            clears
            action={texts.add}
            save={(fields) => change("POST", "apps", Object.fromEntries(fields))}
          >
            <Field name="name" label={texts.name} hint={texts.nameHint} required />
          </Form>
        </section>
      }
    >
      <Loaded query={useAdminList("apps")}>
        {(apps) =>
          apps.length === 0 ? <Empty title={texts.empty} /> : apps.map((app) => <AppWithKeys key={app.id} app={app} />)}
      </Loaded>
    </Split>
  )
}
