/** Actions of moderators. Each asks for a reason first, which the log keeps. */
import { commentMax } from "@rookery/domain/moderation/Moderation"
import type { ReactNode, SubmitEvent } from "react"
import { useAdmin } from "../api/Admin.ts"
import { limitedTo } from "../LimitedTo.ts"
import { openDialog } from "../parts/Dialogs.tsx"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { focusAtOnce } from "../parts/Focus.ts"
import { say } from "../parts/Messages.tsx"
import { useWords } from "../words/Words.ts"
import { moderationOf } from "./Texts.ts"

/** The request: a route below `/api/x/admin`, or a function that sends another one. */
type Target =
  | { readonly method?: "DELETE" | "POST"; readonly path: string }
  | { readonly send: (reason: string) => Promise<unknown> }

type Action = Target & {
  readonly title: string
  readonly hint?: string
  /** Sent with the reason. */
  readonly fields?: object
  readonly isDangerous?: boolean
  readonly onDone?: () => void
}

export const ActionForm = (
  { action, onClose }: { readonly action: Action; readonly onClose: () => void }
): ReactNode => {
  const words = useWords()
  const call = useAdmin()
  const act = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const reason = String(new FormData(event.currentTarget).get("reason")).trim()
    onClose()
    const sent = "send" in action
      ? action.send(reason)
      : call(action.method ?? "POST", action.path, { ...action.fields, reason })
    sent.then(() => action.onDone?.(), (error: unknown) => say(explainFailure(error, words)))
  }
  return (
    <form className="dialog-body" onSubmit={act}>
      {action.hint !== undefined && <p>{action.hint}</p>}
      <div className="field">
        <label htmlFor="reason">{moderationOf(words).reason}</label>
        <textarea id="reason" className="input" name="reason" {...limitedTo(commentMax)} dir="auto" ref={focusAtOnce} />
      </div>
      <p className="form-actions">
        <button className={action.isDangerous === true ? "button button-destroy" : "button button-main"}>
          {action.title}
        </button>
        <button type="button" className="button" onClick={onClose}>{words.cancel}</button>
      </p>
    </form>
  )
}

/** A button that opens the form of an action. */
export const ActionButton = ({ action }: { readonly action: Action }): ReactNode => (
  <button
    type="button"
    className={action.isDangerous === true ? "button button-danger" : "button"}
    onClick={() => openDialog(action.title, (close) => <ActionForm action={action} onClose={close} />)}
  >
    {action.title}
  </button>
)
