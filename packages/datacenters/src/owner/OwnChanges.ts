/** Tells a runner which posts and accounts of its datacenter have changed, from the invalidations that fronts follow. */
import { Bus } from "@rookery/bus/internal/Bus"
import type { AccountId, PostId } from "@rookery/domain/internal/ids/Ids"
import * as Invalidations from "@rookery/front/internal/cache/Invalidations"
import { Effect, Stream } from "effect"
import { isOwn } from "../Datacenters.ts"
import { EndedProcesses, type GossipContext } from "../gossip/GossipContext.ts"

export interface Listener {
  readonly onPost: (id: PostId) => void
  /** The counters of the account may have changed. */
  readonly onAccount: (id: AccountId) => void
  /** Anything may have changed. */
  readonly onUnknown: () => void
}

/** Calls the listeners in their order, until the scope closes. */
export const listen = Effect.fnUntraced(function*(
  { datacenters }: GossipContext,
  listeners: ReadonlyArray<Listener>
) {
  const ownAmong = (ids: ReadonlyArray<string>): Array<bigint> => ids.map(BigInt).filter((id) => isOwn(datacenters, id))
  const onAccounts = ({ accountIds }: { readonly accountIds: ReadonlyArray<string> }): void => {
    for (const id of ownAmong(accountIds)) listeners.forEach(({ onAccount }) => onAccount(id as AccountId))
  }
  const onUnknown = (): void => listeners.forEach((listener) => listener.onUnknown())
  const invalidations: Invalidations.Listener = {
    PostChanged: ({ event, postIds }) => {
      for (const id of ownAmong(postIds)) listeners.forEach(({ onPost }) => onPost(id as PostId))
      if (event?.kind === "delete") onAccounts({ accountIds: [event.accountId] })
    },
    AuthorsPosted: onAccounts,
    AccountChanged: onAccounts,
    RelationChanged: onAccounts,
    Imported: onUnknown,
    clear: onUnknown
  }
  yield* Invalidations.listen(yield* Bus, [invalidations], "owner-invalidations")
  yield* Effect.forkScoped(Stream.runForEach(yield* EndedProcesses, () => Effect.sync(onUnknown)))
})
