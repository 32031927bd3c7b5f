/** Turns push notifications on for this browser, and chooses which ones it gets. */
import { groupKinds, type NotificationKind } from "@rookery/domain/notifications/Notification"
import type { Policy } from "@rookery/domain/push/WebPush"
import { useQuery, useQueryClient } from "@tanstack/react-query"
import { type ReactNode, useState } from "react"
import { useApi } from "../api/ApiContext.ts"
import { ownAccountQuery } from "../api/Queries.ts"
import { saveInOrder } from "../api/Saving.ts"
import { useMe } from "../auth/Accounts.ts"
import { isModerator } from "../auth/Roles.ts"
import { codeOf, explainFailure } from "../parts/ExplainFailure.ts"
import { Loaded } from "../parts/Loaded.tsx"
import { say } from "../parts/Messages.tsx"
import { Switch } from "../parts/Switch.tsx"
import { useTexts } from "../words/Areas.ts"
import { push } from "../words/en/push.ts"
import { useWords } from "../words/Words.ts"
import * as Subscription from "./Subscription.ts"

type Choices = Subscription.Choices

/** One switch for each. Messages from the moderators and from an account's app have none. */
const topics: ReadonlyArray<readonly [keyof typeof push.topics, ReadonlyArray<NotificationKind>]> = [
  ["mentions", ["mention", "quote"]],
  ["likes", ["favourite"]],
  ["reposts", ["reblog"]],
  ["follows", ["follow", "follow_request"]],
  ["posts", ["status"]],
  ["polls", ["poll"]],
  ["edits", ["update", "quoted_update"]],
  ["groups", [...groupKinds, "report.decision"]],
  ["staff", ["admin.report", "admin.sign_up", "admin.appeal"]]
]

const senders = ["all", "followed", "follower"] as const
const queryKey = ["push"]

const alertsOf = (some: ReadonlyArray<NotificationKind>, isOn: boolean): Choices["alerts"] =>
  Object.fromEntries(some.map((kind) => [kind, isOn]))

const Details = ({ choices, onChange }: { readonly choices: Choices; readonly onChange: (now: Choices) => void }) => {
  const texts = useTexts("push", push)
  const isStaff = isModerator(useQuery(ownAccountQuery(useApi())).data)
  const { alerts, policy } = choices
  return (
    <>
      {topics.filter(([name]) => name !== "staff" || isStaff).map(([name, some]) => (
        <Switch
          key={name}
          label={texts.topics[name]}
          isOn={some.some((kind) => alerts[kind] === true)}
          onChange={(isOn) => onChange({ policy, alerts: { ...alerts, ...alertsOf(some, isOn) } })}
        />
      ))}
      <label className="setting-line">
        <span>{texts.from}</span>
        <select
          className="input"
          value={policy}
          onChange={({ target }) => onChange({ alerts, policy: target.value as Policy })}
        >
          {senders.map((sender) => <option key={sender} value={sender}>{texts.senders[sender]}</option>)}
        </select>
      </label>
    </>
  )
}

const Switches = ({ token }: { readonly token: string }): ReactNode => {
  const words = useWords()
  const texts = useTexts("push", push)
  const api = useApi()
  const queries = useQueryClient()
  const query = useQuery({ queryKey, queryFn: () => Subscription.read(token) })
  const [isBlocked, setBlocked] = useState(Notification.permission === "denied")
  const show = (value: Choices | null): void => {
    void queries.cancelQueries({ queryKey })
    queries.setQueryData(queryKey, value)
    setBlocked(Notification.permission === "denied")
  }
  const save = (expected: Choices | null, send: () => Promise<Choices | null>, failure?: string): void => {
    saveInOrder(queries, { key: queryKey, before: query.data ?? null, send, show }).catch((error: unknown) =>
      say(failure !== undefined && codeOf(error) === undefined ? failure : explainFailure(error, words))
    )
    show(expected)
  }
  const turn = (isOn: boolean): void => {
    if (isOn) save(Subscription.everything, () => Subscription.turnOn(token, api), texts.failed)
    else save(null, () => Subscription.turnOff(token))
  }
  return (
    <Loaded query={query}>
      {(choices) => (
        <>
          <Switch
            label={texts.here}
            hint={isBlocked ? texts.blocked : texts.hint}
            isOn={choices !== null}
            onChange={turn}
          />
          {choices !== null && (
            <Details choices={choices} onChange={(now) => save(now, () => Subscription.change(token, now))} />
          )}
        </>
      )}
    </Loaded>
  )
}

export const PushSettings = (): ReactNode => {
  const texts = useTexts("push", push)
  const me = useMe()
  return (
    <section className="setting">
      <h2>{texts.title}</h2>
      {me !== undefined && Subscription.isSupported()
        ? <Switches token={me.token} />
        : <p className="quiet">{texts.unsupported}</p>}
    </section>
  )
}
