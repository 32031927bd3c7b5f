/** What changes of filters invalidate. A person's filters are cached in their viewer context. */
import { Effect } from "effect"
import * as Invalidations from "../../cache/Invalidations.ts"
import type { Deps } from "../../Deps.ts"
import type { Account } from "../auth/Identity.ts"

/** The message also tells the person's clients. */
export const replaced = (deps: Pick<Deps, "blocksAndMutes" | "bus">, me: Account): Effect.Effect<void> =>
  Effect.suspend(() => {
    deps.blocksAndMutes.drop(me.id)
    return Invalidations.announce(deps, { _tag: "FiltersChanged", accountIds: [String(me.id)] })
  })

export const listener = (deps: Pick<Deps, "blocksAndMutes">): Invalidations.Listener => ({
  FiltersChanged: ({ accountIds }) => accountIds.forEach((id) => deps.blocksAndMutes.drop(BigInt(id))),
  isLogged: true,
  clear: () => deps.blocksAndMutes.clear()
})
