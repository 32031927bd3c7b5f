/** What changes of accounts invalidate: at this front before the answer, and at all others by a message. */
import { AccountId } from "@rookery/domain/ids/Ids"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import { Effect } from "effect"
import * as Invalidations from "../../cache/Invalidations.ts"
import { Propagation } from "../../datacenters/Propagation.ts"
import type { Deps } from "../../Deps.ts"

type Changed = Pick<AccountRow, "id" | "no">

export const profile = (deps: Pick<Deps, "bus" | "hydration">, { id, no }: Changed): Effect.Effect<void> =>
  Effect.suspend(() => {
    deps.hydration.dropAccountNo(no)
    deps.hydration.dropAccount(id)
    return Invalidations.announce(deps, { _tag: "AccountChanged", accountIds: [String(id)] })
  })

/**
 * The account's password, sessions, role or suspension changed. Its tokens are read again, and streams without a valid
 * one end. Call it also if nothing changed, because an earlier request may have failed before its message. For an
 * account of another datacenter, it waits until that one has carried out the change.
 */
export const access = (deps: Pick<Deps, "bus" | "hydration" | "tokens">, account: Changed): Effect.Effect<void> =>
  Effect.flatMap(Propagation.use((others) => others.account(account.id)), () => {
    deps.tokens.dropAccount(account.id)
    return profile(deps, account)
  })

export const listener = (
  { hydration, remotePosts }: Pick<Deps, "hydration" | "remotePosts">
): Invalidations.Listener => ({
  AccountChanged: ({ accountIds }) => {
    for (const id of accountIds.map((text) => AccountId.make(BigInt(text)))) {
      remotePosts.owners.dropTotals(id)
      hydration.dropAccount(id)
    }
  },
  clear: () => hydration.clear()
})

/** Keeps current what a cached account shows of other rows: its counters, and the links in its profile. */
export const derivedListener = ({ hydration }: Pick<Deps, "hydration">): Invalidations.Listener => ({
  AuthorsPosted: ({ accountIds, areOpen, postIds }) =>
    accountIds.forEach((id, i) => hydration.countPost(BigInt(id), BigInt(postIds[i] ?? 0), areOpen?.[i])),
  Imported: () => hydration.revalidateAccounts(),
  onCounters: (accountIds) => accountIds.forEach((id) => hydration.dropAccount(BigInt(id))),
  onUsernames: (buckets) => hydration.revalidateNames(buckets),
  clear: () => hydration.clear()
})
