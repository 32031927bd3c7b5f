/** One line that says that there is no network, or that the server is too busy to renew the page. */
import { notifyManager, useQueryClient } from "@tanstack/react-query"
import { type ReactNode, useCallback, useSyncExternalStore } from "react"
import { useWords } from "../words/Words.ts"
import { showsOld } from "./Busy.ts"
import { isOnline, onNetworkChange } from "./Network.ts"

/** Whether the server can be reached. */
export const useOnline = (): boolean => useSyncExternalStore(onNetworkChange, isOnline, () => true)

const useShowsOld = (): boolean => {
  const queries = useQueryClient()
  // Queries also change while another component renders, so the call must be deferred.
  const subscribe = useCallback(
    (listener: () => void) => queries.getQueryCache().subscribe(notifyManager.batchCalls(listener)),
    [queries]
  )
  return useSyncExternalStore(subscribe, () => showsOld(queries))
}

export const OfflineNote = (): ReactNode => {
  const words = useWords()
  const [hasNetwork, isBusy] = [useOnline(), useShowsOld()]
  return (!hasNetwork || isBusy) && <output className="offline">{hasNetwork ? words.busy.old : words.offline}</output>
}
