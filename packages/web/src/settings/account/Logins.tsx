/** The apps and browsers that are logged in to the account. */
import { useQuery } from "@tanstack/react-query"
import { type ReactNode, useState } from "react"
import { type Login, useOwnAccount } from "../../api/OwnAccount.ts"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import { say } from "../../parts/Messages.tsx"
import { Failed } from "../../parts/States.tsx"
import { useNow } from "../../parts/Time.tsx"
import * as Times from "../../words/Times.ts"
import { useLocale } from "../../words/Words.ts"
import { preferencesOf } from "../Texts.ts"

interface RowProps {
  readonly login: Login
  readonly onEnd: () => void
}

const Row = ({ login: { app, created_at: since, current, device, last_used_on: day }, onEnd }: RowProps): ReactNode => {
  const { code, words } = useLocale()
  const { logins } = preferencesOf(words).account
  const now = useNow()
  // Several log-ins of one browser look the same otherwise.
  const about = since.startsWith(day)
    ? logins.since(Times.short(Date.parse(since), Math.max(now, Date.parse(since)), code))
    : logins.lastUsed(Times.utcDay(day, code))
  return (
    <li>
      <span>
        <bdi className="name">{device ?? app.name}</bdi>
        <span className="quiet">{current ? logins.thisOne : about}</span>
      </span>
      {!current && (
        <button
          type="button"
          className="button-quiet"
          aria-label={`${logins.end}: ${device ?? app.name}`}
          onClick={onEnd}
        >
          {logins.end}
        </button>
      )}
    </li>
  )
}

/** Number of log-ins that are shown at first. */
const few = 5

export const Logins = (): ReactNode => {
  const { words } = useLocale()
  const { logins: texts } = preferencesOf(words).account
  const call = useOwnAccount()
  const { data: logins, isError, refetch } = useQuery({
    queryKey: ["own account", "logins"],
    queryFn: () => call("GET", "/logins")
  })
  const [showsAll, showAll] = useState(false)
  const sorted = logins?.toSorted((a, b) => Number(b.current) - Number(a.current)) ?? []
  const shown = showsAll ? sorted : sorted.slice(0, few)
  const end = (path: "" | `/${string}`): void =>
    void call("DELETE", `/logins${path}`).catch((error: unknown) => say(explainFailure(error, words)))
  return (
    <section className="setting">
      <h2>{texts.title}</h2>
      {isError && <Failed onRetry={() => void refetch()} />}
      <ul className="logins">
        {shown.map((login) => <Row key={login.id} login={login} onEnd={() => end(`/${login.id}`)} />)}
      </ul>
      <div className="form-actions">
        {shown.length < sorted.length && (
          <button type="button" className="button" onClick={() => showAll(true)}>{texts.showAll(sorted.length)}</button>
        )}
        {sorted.length > 2 && <button type="button" className="button" onClick={() => end("")}>{texts.endAll}</button>}
      </div>
    </section>
  )
}
