/** One line that says that there is no network. */
import { type ReactNode, useSyncExternalStore } from "react"
import { useWords } from "../words/Words.ts"

const subscribe = (listener: () => void): () => void => {
  window.addEventListener("online", listener)
  window.addEventListener("offline", listener)
  return () => {
    window.removeEventListener("online", listener)
    window.removeEventListener("offline", listener)
  }
}

/** Whether the browser has a network. */
export const useOnline = (): boolean => useSyncExternalStore(subscribe, () => navigator.onLine, () => true)

export const OfflineNote = (): ReactNode => {
  const words = useWords()
  const isOnline = useOnline()
  return !isOnline && <output className="offline">{words.offline}</output>
}
