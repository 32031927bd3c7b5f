/** The owner's webhooks. With `hook`, one of them with its deliveries. */
import "../styles/webhooks.css"
import { overlapHours } from "@rookery/domain/webhooks/Webhooks"
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { NewSecret } from "../admin/NewSecret.tsx"
import { useAdmin } from "../api/Admin.ts"
import type { Answer, Entity } from "../api/Api.ts"
import { DeleteButton, Tool, useChange, useSayProblem } from "../community/admin/Editing.tsx"
import { ask } from "../parts/Ask.tsx"
import { openDialog } from "../parts/Dialogs.tsx"
import { Loaded } from "../parts/Loaded.tsx"
import { Empty } from "../parts/States.tsx"
import { Entry } from "../signUp/Parts.tsx"
import { useLocale } from "../words/Words.ts"
import { Deliveries } from "./Deliveries.tsx"
import { type Hook, queryKey, refreshMillis, useWebhookTexts } from "./Hook.ts"
import { EditHook, NewHook } from "./HookForm.tsx"

const RotateButton = ({ hook }: { readonly hook: Hook }): ReactNode => {
  const { code, words } = useLocale()
  const texts = useWebhookTexts()
  const [change, sayProblem] = [useChange(), useSayProblem()]
  const show = ({ data }: Answer<Entity<"WebhookWithSecret">>): void =>
    openDialog(texts.rotate, (close) => <NewSecret secret={data.secret} close={close} />)
  const question = { text: texts.confirmRotate(overlapHours.toLocaleString(code)), yes: texts.rotate, no: words.cancel }
  const rotate = (): void =>
    ask(question, () => void change("POST", `webhooks/${hook.id}/rotate`).then(show, sayProblem))
  return <button type="button" className="button" onClick={rotate}>{texts.rotate}</button>
}

const Row = ({ children, hook }: { readonly children: ReactNode; readonly hook: Hook }): ReactNode => {
  const { code } = useLocale()
  const texts = useWebhookTexts()
  const counted = (state: "failed" | "pending", count: number) =>
    count > 0 && `${texts.states[state]}: ${count.toLocaleString(code)}`
  const facts = [
    hook.enabled ? texts.isOn : hook.shutOffAt ? texts.isShutOff : texts.isOff,
    hook.private && texts.isPrivate,
    counted("pending", hook.pendingCount),
    counted("failed", hook.failedCount)
  ]
  const edit = (): void => openDialog(texts.edit, (close) => <EditHook hook={hook} close={close} />)
  return (
    <Entry title={hook.url} text={hook.description} link={hook.events.join(", ")} facts={facts}>
      {children}
      <Tool icon="pencil" label={texts.edit} onClick={edit} />
      <DeleteButton path={`webhooks/${hook.id}`} question={texts.confirmRemove} />
    </Entry>
  )
}

const List = ({ hooks }: { readonly hooks: ReadonlyArray<Hook> }): ReactNode => {
  const texts = useWebhookTexts()
  const add = (): void => openDialog(texts.add, (close) => <NewHook close={close} />)
  return (
    <>
      <div className="admin-tools webhook-tools">
        <p className="quiet">{texts.intro}</p>
        <button type="button" className="button button-main" onClick={add}>{texts.add}</button>
      </div>
      {hooks.length === 0 && <Empty title={texts.empty} />}
      {hooks.map((hook) => (
        <Row key={hook.id} hook={hook}>
          <a className="button" href={`/admin/webhooks?hook=${hook.id}`}>{texts.deliveries}</a>
        </Row>
      ))}
    </>
  )
}

export default function WebhooksSection({ query }: { readonly query: URLSearchParams }): ReactNode {
  const call = useAdmin()
  const all = useQuery({
    queryKey,
    queryFn: async () => (await call("GET", "webhooks")).data,
    staleTime: 0,
    refetchInterval: refreshMillis
  })
  return (
    <Loaded query={all}>
      {(hooks) => {
        const hook = hooks.find(({ id }) => id === query.get("hook"))
        return hook === undefined ? <List hooks={hooks} /> : (
          <>
            <Row hook={hook}>
              <RotateButton hook={hook} />
            </Row>
            <Deliveries hook={hook} />
          </>
        )
      }}
    </Loaded>
  )
}
