/** Keeps all forms that show one entry of `Stored.ts` in step, in this tab and in others. */
import { has } from "../auth/Accounts.ts"
import * as Stored from "./Stored.ts"

export type Listener<T> = (entry: T | undefined) => void

const listeners = new Map<Listener<never>, string>()

/** Saves an entry, or removes it, and tells its forms, except `source`. Returns false if there is no room for it. */
export const keep = <T extends Stored.Entry>(key: string, entry: T | undefined, source?: Listener<T>): boolean => {
  if (entry === undefined) localStorage.removeItem(key)
  // An upload or a request that ends after the log-out must leave nothing behind.
  const hasRoom = entry === undefined || !has(Stored.accountOf(key)) || Stored.save(localStorage, key, entry)
  for (const [listener, watched] of listeners) if (watched === key && listener !== source) listener(entry as never)
  return hasRoom
}

/** Reports changes of an entry until the returned function is called. */
export const watch = <T extends Stored.Entry>(key: string, listener: Listener<T>): () => void => {
  const fromOtherTab = (event: StorageEvent): void => {
    if (event.key === key) listener(Stored.load<T>(localStorage, key))
  }
  listeners.set(listener, key)
  window.addEventListener("storage", fromOtherTab)
  return () => {
    listeners.delete(listener)
    window.removeEventListener("storage", fromOtherTab)
  }
}
