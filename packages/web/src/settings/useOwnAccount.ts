/** The viewer's own account, and a way to change it. */
import { type UseQueryResult, useQuery, useQueryClient } from "@tanstack/react-query"
import type { mastodon } from "masto"
import { updateProfile } from "../account/accounts.ts"
import { useApi } from "../api/ApiContext.ts"
import { ownAccountQuery } from "../api/peopleQueries.ts"
import { accountQuery } from "../api/queries.ts"

export type OwnAccount = mastodon.v1.CredentialAccount

/** masto's type lacks what newer servers accept. */
export type OwnChange = mastodon.rest.v1.UpdateCredentialsParams & { readonly indexable?: boolean }

export const useOwnAccount = (): UseQueryResult<OwnAccount> => useQuery(ownAccountQuery(useApi()))

/** Returns a function that shows the changed account everywhere. */
export const useShowOwn = (): (account: OwnAccount) => void => {
  const api = useApi()
  const queries = useQueryClient()
  return (account) => {
    queries.setQueryData(ownAccountQuery(api).queryKey, account)
    queries.setQueryData(accountQuery(api, account.acct).queryKey, account)
    updateProfile(account)
    // The next post must have the new visibility.
    void queries.resetQueries({ queryKey: ["preferences"] })
  }
}

/** Returns a function that saves a change. It rejects if the server refuses. */
export const useSaveOwn = (): (change: OwnChange) => Promise<void> => {
  const api = useApi()
  const show = useShowOwn()
  return async (change) => show(await api.v1.accounts.updateCredentials(change))
}
