/** Which emails the member gets. Each change is saved at once. */
import { type Digest, digests } from "@rookery/domain/mail/MailChoices"
import { useQuery, useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useAdmin } from "../api/Admin.ts"
import type { Entity } from "../api/Api.ts"
import { saveQuery } from "../api/Saving.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { Loaded } from "../parts/Loaded.tsx"
import { say } from "../parts/Messages.tsx"
import { Empty } from "../parts/States.tsx"
import { Switch } from "../parts/Switch.tsx"
import { preferencesOf } from "../settings/Texts.ts"
import { useTexts } from "../words/Areas.ts"
import { mail } from "../words/en/mail.ts"
import { languages, useWords } from "../words/Words.ts"

const topics = ["mentions", "messages", "followRequests", "groups"] as const

type Preferences = Entity<"EmailPreferences">

const path = "/api/x/email_preferences"
const queryKey = ["email-preferences"]

export const DigestChoice = (
  { onChange, value }: { readonly value: Digest; readonly onChange: (digest: Digest) => void }
): ReactNode => {
  const texts = useTexts("mail", mail)
  return (
    <label className="setting-line">
      <span>{texts.digest}</span>
      <select className="input" value={value} onChange={({ target }) => onChange(target.value as Digest)}>
        {digests.map((digest) => <option key={digest} value={digest}>{texts.digests[digest]}</option>)}
      </select>
    </label>
  )
}

const Choices = ({ chosen }: { readonly chosen: Preferences }): ReactNode => {
  const words = useWords()
  const texts = useTexts("mail", mail)
  const call = useAdmin()
  const queries = useQueryClient()
  const save = (change: Partial<Preferences>): void => {
    saveQuery(queries, queryKey, change, async () => (await call("PATCH", path, change)).data)
      .catch((error: unknown) => say(explainFailure(error, words)))
  }
  if (chosen.obstacle === "no_mail_server") {
    return (
      <Empty title={texts.obstacles.no_mail_server}>
        <a className="button" href="/settings/notifications">{preferencesOf(words).notifications.title}</a>
      </Empty>
    )
  }
  return (
    <>
      {chosen.obstacle !== null && (
        <section className="setting">
          <p role="status">{texts.obstacles[chosen.obstacle]}</p>
          <a className="button" href="/settings/account">{texts.changeAddress}</a>
        </section>
      )}
      <section className="setting">
        <h2>{texts.unread}</h2>
        <p className="field-hint">{texts.unreadHint}</p>
        {topics.map((topic) => (
          <Switch
            key={topic}
            label={texts.topics[topic]}
            isOn={chosen[topic]}
            onChange={(isOn) => save({ [topic]: isOn })}
          />
        ))}
      </section>
      <section className="setting">
        <h2>{texts.away}</h2>
        <p className="field-hint">{texts.awayHint}</p>
        <DigestChoice value={chosen.digest} onChange={(digest) => save({ digest })} />
      </section>
      <section className="setting">
        <label className="setting-line">
          <span>{texts.language}</span>
          <select className="input" value={chosen.language} onChange={({ target }) => save({ language: target.value })}>
            {languages.map(({ code, name }) => <option key={code} value={code} lang={code}>{name}</option>)}
          </select>
        </label>
      </section>
    </>
  )
}

export default function EmailSection(): ReactNode {
  const call = useAdmin()
  const query = useQuery({ queryKey, queryFn: async () => (await call("GET", path)).data })
  return <Loaded query={query}>{(chosen) => <Choices chosen={chosen} />}</Loaded>
}
