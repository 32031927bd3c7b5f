/** What changes the cached counts of unread notifications. */
import { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import * as Invalidations from "../../cache/Invalidations.ts"
import type { Deps } from "../../Deps.ts"
import type { Route } from "../../http/Route.ts"

export type Needs = Pick<Deps, "bus">

interface Counts {
  readonly invalidate: (account: AccountId) => void
  readonly clear: () => void
}

export const outdate = (deps: Needs, counts: Counts, accounts: ReadonlyArray<AccountId>): Effect.Effect<void> =>
  Effect.suspend(() => {
    // This front must show the change also while the bus is unavailable.
    accounts.forEach((account) => counts.invalidate(account))
    return Invalidations.announce(deps, { _tag: "NotificationsChanged", accountIds: accounts.map(String) })
  })

/** Writes under these paths can change the writer's own notifications, and no other message says so. */
const ownWrites = ["/notifications/", "/safety_mode", "/groups/", "/scheduled_statuses/", "/quotes/", "/hidden"]

/** Lets people count right after their own writes (I6). A write that fails may have done a part of its work. */
export const afterOwnWrites =
  (announceFor: (accounts: ReadonlyArray<AccountId>) => Effect.Effect<void>) => (route: Route): Route =>
    route.method === "GET" || !ownWrites.some((part) => route.pattern.includes(part)) ? route : {
      ...route,
      handle: (request) => {
        const me = request.identity?.account
        return me === undefined ? route.handle(request) : Effect.ensuring(route.handle(request), announceFor([me.id]))
      }
    }

export const listener = (counts: Counts): Invalidations.Listener => {
  const drop = ({ accountIds }: { readonly accountIds: ReadonlyArray<string> }): void =>
    accountIds.forEach((id) => counts.invalidate(AccountId.make(BigInt(id))))
  return {
    NotificationsChanged: drop,
    AccountChanged: drop,
    RelationChanged: drop,
    FiltersChanged: drop,
    MarkersSaved: ({ accountId, markers }) => {
      if (markers.some(({ timeline }) => timeline === "notifications")) drop({ accountIds: [accountId] })
    },
    PostChanged: ({ event }) => {
      if (event !== undefined) drop({ accountIds: [event.accountId] })
    },
    onNotifications: ({ changed, isEverybody, notified }) =>
      isEverybody ? counts.clear() : drop({ accountIds: [...changed, ...notified] }),
    Imported: counts.clear,
    isLogged: true,
    clear: counts.clear
  }
}
