/** What invalidates cached tokens. */
import type { Effect } from "effect"
import * as Invalidations from "../../cache/Invalidations.ts"
import type { Deps } from "../../Deps.ts"

/** Every front, this one included, drops the token and ends its streams when the message arrives. */
export const tokenRevoked = (deps: Pick<Deps, "bus">, tokenHash: string): Effect.Effect<void> =>
  Invalidations.announce(deps, { _tag: "TokenRevoked", tokenHash })

export const listener = ({ tokens }: Pick<Deps, "tokens">): Invalidations.Listener => ({
  AccountChanged: ({ accountIds }) => accountIds.forEach((id) => tokens.dropAccount(BigInt(id))),
  TokenRevoked: ({ tokenHash }) => tokens.dropToken(tokenHash),
  clear: () => tokens.clear()
})
