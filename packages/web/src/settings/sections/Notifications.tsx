/** Which notifications from people whom one may not know appear, and which are pushed to this device. */
import { policyActions } from "@rookery/domain/notifications/Notification"
import { useQuery, useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { Entity } from "../../api/Api.ts"
import { useApi } from "../../api/ApiContext.ts"
import { notificationPolicyQuery } from "../../api/NotificationQueries.ts"
import { saveQuery } from "../../api/Saving.ts"
import { SafetyMode } from "../../notifications/SafetyMode.tsx"
import { notifiedOf } from "../../notifications/Texts.ts"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import { Loaded } from "../../parts/Loaded.tsx"
import { say } from "../../parts/Messages.tsx"
import { PushSettings } from "../../push/PushSettings.tsx"
import { useWords } from "../../words/Words.ts"
import { preferencesOf } from "../Texts.ts"

const senders = ["forNotFollowing", "forNotFollowers", "forNewAccounts", "forPrivateMentions"] as const

const Choices = ({ policy }: { readonly policy: Entity<"NotificationPolicy"> }): ReactNode => {
  const words = useWords()
  const texts = preferencesOf(words).notifications
  const api = useApi()
  const queries = useQueryClient()
  const { queryKey } = notificationPolicyQuery(api)
  const set = (change: Partial<Entity<"NotificationPolicy">>): void => {
    saveQuery(queries, queryKey, change, () => api.v2.notifications.policy.update(change))
      .catch((error: unknown) => say(explainFailure(error, words)))
  }
  return (
    <section className="setting">
      <p className="quiet">{texts.hint}</p>
      {senders.map((sender) => (
        <label key={sender} className="setting-line">
          <span>{texts.from[sender]}</span>
          <select className="input" value={policy[sender]} onChange={(event) => set({ [sender]: event.target.value })}>
            {policyActions.map((action) => <option key={action} value={action}>{texts.actions[action]}</option>)}
          </select>
        </label>
      ))}
      <a href="/notifications/requests">{notifiedOf(words).requestsTitle}</a>
    </section>
  )
}

export default function NotificationsSection(): ReactNode {
  const query = useQuery(notificationPolicyQuery(useApi()))
  return (
    <>
      <SafetyMode />
      <Loaded query={query}>{(policy) => <Choices policy={policy} />}</Loaded>
      <PushSettings />
    </>
  )
}
