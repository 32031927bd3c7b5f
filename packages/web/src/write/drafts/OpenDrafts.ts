/**
 * Keeps all forms that show one draft in step: the reply box, the dialog over it, and those of other tabs. Sending goes
 * on when its form is closed. A form that opens meanwhile must not offer the posts again that are already on their way.
 */
import * as Drafts from "./StoredDrafts.ts"

type Listener = (saved: Drafts.Saved | undefined) => void

const listeners = new Map<Listener, string>()

/**
 * Saves a draft, or removes it, and tells its forms, except `source`. Returns false if the browser has no room for it.
 */
export const keep = (key: string, saved: Drafts.Saved | undefined, source?: Listener): boolean => {
  if (saved === undefined) Drafts.remove(localStorage, key)
  const hasRoom = saved === undefined || Drafts.save(localStorage, key, saved)
  for (const [listener, watched] of listeners) if (watched === key && listener !== source) listener(saved)
  return hasRoom
}

/** Reports changes of a draft until the returned function is called. */
export const watch = (key: string, listener: Listener): () => void => {
  const fromOtherTab = (event: StorageEvent): void => {
    if (event.key === key) listener(Drafts.load(localStorage, key))
  }
  listeners.set(listener, key)
  window.addEventListener("storage", fromOtherTab)
  return () => {
    listeners.delete(listener)
    window.removeEventListener("storage", fromOtherTab)
  }
}

const sending = new Set<string>()
const sendingListeners = new Set<() => void>()

export const isSending = (key: string): boolean => sending.has(key)

export const setSending = (key: string, isOn: boolean): void => {
  if (isOn) sending.add(key)
  else sending.delete(key)
  for (const listener of sendingListeners) listener()
}

export const watchSending = (listener: () => void): () => void => {
  sendingListeners.add(listener)
  return () => void sendingListeners.delete(listener)
}
