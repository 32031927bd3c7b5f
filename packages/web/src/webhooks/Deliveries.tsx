/** The recent deliveries of one webhook. */
import * as Webhooks from "@rookery/domain/webhooks/Webhooks"
import { useInfiniteQuery } from "@tanstack/react-query"
import { type ReactNode, useState } from "react"
import { Paged, Table } from "../admin/Table.tsx"
import { listQuery, useAdmin } from "../api/Admin.ts"
import { useChange, useSayProblem } from "../community/admin/Editing.tsx"
import { say } from "../parts/Messages.tsx"
import { Empty } from "../parts/States.tsx"
import { FullTime } from "../parts/Time.tsx"
import * as Times from "../words/Times.ts"
import { useLocale } from "../words/Words.ts"
import { type Delivery, type Hook, queryKey, refreshMillis, useWebhookTexts } from "./Hook.ts"

interface SendProps {
  readonly hook: Hook
  /** Below the hook's path. */
  readonly route: "ping" | "repeat_failed" | `deliveries/${string}/repeat`
  readonly label: string
}

/** Queues deliveries. A hook that is off takes none. */
const SendButton = ({ hook, label, route }: SendProps): ReactNode => {
  const { queued } = useWebhookTexts()
  const [change, sayProblem] = [useChange(), useSayProblem()]
  const send = (): void => void change("POST", `webhooks/${hook.id}/${route}`).then(() => say(queued), sayProblem)
  return <button type="button" className="button" disabled={!hook.enabled} onClick={send}>{label}</button>
}

const Row = ({ delivery, hook }: { readonly delivery: Delivery; readonly hook: Hook }): ReactNode => {
  const { attempts, createdAt, event, id, nextAttemptAt, reason, state, status } = delivery
  const { code } = useLocale()
  const texts = useWebhookTexts()
  const answer = status === null ? reason : `HTTP ${status}`
  return (
    <tr>
      <td>
        <code>{event}</code>
        <p className="quiet">
          <FullTime at={createdAt} />
        </p>
      </td>
      <td className="table-short">
        <span className="tag" data-state={state}>{texts.states[state]}</span>
      </td>
      <td>
        <bdi>{answer}</bdi>
        {attempts > 1 && <p className="quiet">{texts.attempts(attempts.toLocaleString(code))}</p>}
        {answer !== null && nextAttemptAt !== null && hook.enabled && (
          <p className="quiet">{texts.nextAttempt(Times.full(Date.parse(nextAttemptAt), code))}</p>
        )}
      </td>
      <td className="table-short">
        <SendButton hook={hook} route={`deliveries/${id}/repeat`} label={texts.repeat} />
      </td>
    </tr>
  )
}

export const Deliveries = ({ hook }: { readonly hook: Hook }): ReactNode => {
  const texts = useWebhookTexts()
  const [state, setState] = useState("")
  const list = listQuery(useAdmin(), `webhooks/${hook.id}/deliveries`, state === "" ? {} : { state })
  const query = useInfiniteQuery({
    ...list,
    queryKey: [...queryKey, hook.id, state],
    staleTime: 0,
    // Loading again reads all pages, so it stops once the reader has gone beyond the first. A short list ends with an empty one.
    refetchInterval: ({ state: { data } }) => (data?.pages[1]?.items.length ?? 0) === 0 && refreshMillis
  })
  return (
    <>
      <div className="admin-tools webhook-tools">
        <label className="admin-tool">
          {texts.deliveries}
          <select className="input" value={state} onChange={(event) => setState(event.target.value)}>
            <option value="">{texts.all}</option>
            {Webhooks.states.map((one) => <option key={one} value={one}>{texts.states[one]}</option>)}
          </select>
        </label>
        <SendButton hook={hook} route="ping" label={texts.ping} />
        {hook.failedCount > 0 && <SendButton hook={hook} route="repeat_failed" label={texts.repeatFailed} />}
      </div>
      <Paged query={query} empty={<Empty title={texts.noDeliveries} />}>
        {(deliveries) => (
          <Table columns={[texts.event, texts.state, texts.answer, texts.action]}>
            {deliveries.map((delivery) => <Row key={delivery.id} delivery={delivery} hook={hook} />)}
          </Table>
        )}
      </Paged>
    </>
  )
}
