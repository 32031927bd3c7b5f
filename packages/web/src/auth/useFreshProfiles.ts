/** Keeps the names and pictures that this browser stores of its accounts up to date. Other clients change them too. */
import { useQuery } from "@tanstack/react-query"
import { useEffect, useEffectEvent } from "react"
import { useApi } from "../api/ApiContext.ts"
import { ownAccountQuery } from "../api/Queries.ts"
import { onNavigation } from "../navigation/History.ts"
import { isOnline } from "../offline/Network.ts"
import { updateProfile, useAccounts } from "./Accounts.ts"

/** Reads the own account at the start, when the person returns to the window, and with a new page if it is stale. */
export const useFreshProfiles = (): void => {
  const api = useApi()
  const { accounts, current } = useAccounts()
  const { data: own, isStale, refetch } = useQuery({ ...ownAccountQuery(api), refetchOnWindowFocus: "always" })
  const ids = accounts.map(({ id }) => id).filter((id) => id !== current)
  const { data: others } = useQuery({
    queryKey: ["other-accounts", ids],
    queryFn: () => api.v1.accounts.fetch({ id: ids }),
    enabled: ids.length > 0,
    refetchOnWindowFocus: true
  })
  useEffect(() => {
    // Without a network, the answers are the service worker's old copies.
    if (isOnline()) { for (const account of [own ?? [], others ?? []].flat()) updateProfile(account) }
  }, [own, others])
  const renew = useEffectEvent(() => isStale && void refetch({ cancelRefetch: false }))
  useEffect(() => onNavigation(() => renew()), [])
}
