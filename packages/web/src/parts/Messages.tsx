/** Short messages at the edge of the screen, such as why something failed. Each disappears after some seconds. */
import { type ReactNode, useSyncExternalStore } from "react"

interface Message {
  readonly id: number
  readonly text: string
  /** A way to take back what the message reports. */
  readonly action?: { readonly label: string; readonly run: () => void }
}

const visibleMillis = 6_000

let messages: ReadonlyArray<Message> = []
let count = 0
const listeners = new Set<() => void>()

const update = (next: ReadonlyArray<Message>): void => {
  messages = next
  for (const listener of listeners) listener()
}

const dismiss = (id: number): void => update(messages.filter((message) => message.id !== id))

/** Shows a message, in place of one with the same text. Returns a function that removes it early. */
export const say = (text: string, action?: Message["action"]): () => void => {
  const id = ++count
  update([...messages.filter((message) => message.text !== text), {
    id,
    text,
    ...(action === undefined ? {} : { action })
  }])
  const timer = setTimeout(() => dismiss(id), visibleMillis)
  return () => {
    clearTimeout(timer)
    dismiss(id)
  }
}

const subscribe = (listener: () => void): () => void => {
  listeners.add(listener)
  return () => void listeners.delete(listener)
}

export const Messages = (): ReactNode => {
  const current = useSyncExternalStore(subscribe, () => messages, () => messages)
  return (
    // Without the attribute, React Aria hides it from screen readers while a dialog is open.
    <output className="messages" data-live-announcer="true">
      {current.map(({ action, id, text }) => (
        <div key={id} className="message">
          <span>{text}</span>
          {action && (
            <button type="button" className="button-quiet" onClick={() => (dismiss(id), action.run())}>
              {action.label}
            </button>
          )}
        </div>
      ))}
    </output>
  )
}
