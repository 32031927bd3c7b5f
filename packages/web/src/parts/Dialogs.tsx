/** Opens dialogs. A dialog stays open if the post or menu that opened it disappears, and closes with its page. */
import { lazy, type ReactNode, useEffect, useSyncExternalStore } from "react"
import { Late } from "./Late.tsx"

interface OpenDialog {
  readonly title: string
  /** Renders the content. `close` closes the dialog. */
  readonly content: (close: () => void) => ReactNode
}

let open: OpenDialog | undefined
const listeners = new Set<() => void>()

const update = (next: OpenDialog | undefined): void => {
  open = next
  for (const listener of listeners) listener()
}

const close = (): void => update(undefined)

const subscribe = (listener: () => void): () => void => {
  listeners.add(listener)
  return () => void listeners.delete(listener)
}

/** Opens a dialog, in place of one that is open. Load its content late, with React's `lazy`. */
export const openDialog = (title: string, content: OpenDialog["content"]): void => update({ title, content })

const Dialog = lazy(() => import("./Dialog.tsx"))

export const Dialogs = (): ReactNode => {
  const current = useSyncExternalStore(subscribe, () => open, () => undefined)
  // Another account has nothing to do with the dialog.
  useEffect(() => close, [])
  // A request can end after its dialog was closed, and another one opened.
  const closeCurrent = (): void => void (open === current && close())
  return current && (
    <Late onClose={close}>
      <Dialog title={current.title} onClose={close}>{current.content(closeCurrent)}</Dialog>
    </Late>
  )
}
