/** Actions of moderators. Each asks for a reason first, which the log keeps. */
import { commentMax } from "@rookery/domain/moderation/Moderation"
import type { ReactNode } from "react"
import { useAdmin } from "../api/Admin.ts"
import { limitedTo } from "../LimitedTo.ts"
import { openDialog } from "../parts/Dialogs.tsx"
import { focusAtOnce } from "../parts/Focus.ts"
import { KeptForm, Submit } from "../unsent/KeptForm.tsx"
import { useWords } from "../words/Words.ts"
import { moderationOf } from "./Texts.ts"

/**
 * The request: a route below `/api/x/admin`, or a function that sends another one. The reason is kept
 * under `name`, or else under the path.
 */
type Target =
  | { readonly method?: "DELETE" | "POST"; readonly path: string; readonly name?: string }
  | { readonly send: (reason: string) => Promise<unknown>; readonly name: string }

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
  const act = (form: FormData): Promise<unknown> => {
    const reason = String(form.get("reason")).trim()
    return "send" in action
      ? action.send(reason)
      : call(action.method ?? "POST", action.path, { ...action.fields, reason })
  }
  const name = `reason/${"send" in action ? action.name : action.name ?? action.path}`
  const done = (): void => (onClose(), action.onDone?.())
  return (
    <KeptForm name={name} className="dialog-body" save={act} onSaved={done} onCancel={onClose}>
      {action.hint !== undefined && <p>{action.hint}</p>}
      <div className="field">
        <label htmlFor="reason">{moderationOf(words).reason}</label>
        <textarea id="reason" className="input" name="reason" {...limitedTo(commentMax)} dir="auto" ref={focusAtOnce} />
      </div>
      <Submit
        action={action.title}
        className={action.isDangerous === true ? "button button-destroy" : "button button-main"}
      />
    </KeptForm>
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
