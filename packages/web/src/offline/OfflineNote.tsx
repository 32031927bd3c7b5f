/** One line that says that there is no network. */
import { type ReactNode, useSyncExternalStore } from "react"
import { useWords } from "../words/Words.ts"
import { isOnline, onNetworkChange } from "./Network.ts"

/** Whether the server can be reached. */
export const useOnline = (): boolean => useSyncExternalStore(onNetworkChange, isOnline, () => true)

export const OfflineNote = (): ReactNode => {
  const words = useWords()
  return !useOnline() && <output className="offline">{words.offline}</output>
}
