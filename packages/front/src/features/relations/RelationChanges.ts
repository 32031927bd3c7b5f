/** What changes of follows, blocks and mutes invalidate. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import * as Invalidations from "../../cache/Invalidations.ts"
import type { Deps } from "../../Deps.ts"
import type { Account } from "../auth/Identity.ts"

/** A relation between two people changed, and their counters with it. An actor tells the other fronts. */
export const between = (deps: Pick<Deps, "blocksAndMutes" | "hydration">, me: Account, other: AccountId): void => {
  deps.blocksAndMutes.drop(me.id)
  deps.blocksAndMutes.drop(other)
  deps.hydration.dropAccountNo(me.no)
  deps.hydration.dropAccount(other)
}

/** This front wrote something that the person's viewer context holds. All fronts drop it. */
export const viewerContext = (deps: Pick<Deps, "blocksAndMutes" | "bus">, me: Account): Effect.Effect<void> =>
  Effect.suspend(() => {
    deps.blocksAndMutes.drop(me.id)
    return Invalidations.announce(deps, { _tag: "RelationChanged", accountIds: [String(me.id)] })
  })

export const listener = (deps: Pick<Deps, "blocksAndMutes">): Invalidations.Listener => {
  const drop = ({ accountIds }: { readonly accountIds: ReadonlyArray<string> }): void =>
    accountIds.forEach((id) => deps.blocksAndMutes.drop(BigInt(id)))
  return {
    RelationChanged: drop,
    // The deletion of an account announces its former followers as changed accounts.
    AccountChanged: drop,
    // An import may have added follows of feeds.
    Imported: () => deps.blocksAndMutes.clear(),
    isLogged: true,
    clear: () => deps.blocksAndMutes.clear()
  }
}
