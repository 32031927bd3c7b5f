/** The viewer's own account, and a way to change it. */
import { useQuery, useQueryClient, type UseQueryResult } from "@tanstack/react-query"
import type { Account, Entity, Params } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { accountQuery, ownAccountQuery } from "../api/Queries.ts"
import { saveInOrder } from "../api/Saving.ts"
import { updateProfile } from "../auth/Accounts.ts"

export type OwnAccount = Entity<"CredentialAccount">

export type OwnChange = Params<"PATCH", "/api/v1/accounts/update_credentials">

/** Forms read the account again when they open, since another client may have changed it. */
export const useOwnAccount = (): UseQueryResult<OwnAccount> =>
  useQuery({ ...ownAccountQuery(useApi()), refetchOnMount: "always" })

/** Returns a function that shows the changed account everywhere. */
export const useShowOwn = (): (account: OwnAccount) => void => {
  const api = useApi()
  const queries = useQueryClient()
  return (account) => {
    for (const { queryKey } of [ownAccountQuery(api), accountQuery(api, account.acct)]) {
      // A read that is under way may have the account from before the change.
      void queries.cancelQueries({ queryKey })
      queries.setQueryData<Account>(queryKey, account)
    }
    updateProfile(account)
  }
}

/** Returns a function that sends a request which changes the account, after the earlier ones. */
export const useChangeOwn = (): (send: () => Promise<OwnAccount>) => Promise<void> => {
  const { queryKey } = ownAccountQuery(useApi())
  const queries = useQueryClient()
  const show = useShowOwn()
  return async (send) => {
    const before = queries.getQueryData(queryKey)
    await saveInOrder(queries, { key: queryKey, before, send, show: (account) => account && show(account) })
  }
}

/** Returns a function that saves a change. It rejects if the server refuses. */
export const useSaveOwn = (): (change: OwnChange) => Promise<void> => {
  const api = useApi()
  const changeOwn = useChangeOwn()
  return (change) => changeOwn(() => api.v1.accounts.updateCredentials(change))
}
