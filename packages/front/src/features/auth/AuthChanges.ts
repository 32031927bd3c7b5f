/** What invalidates cached tokens. */
import { Effect } from "effect"
import * as Invalidations from "../../cache/Invalidations.ts"
import type { Deps } from "../../Deps.ts"

/** This front drops the token at once. Every front drops it and ends its streams when the message arrives. */
export const tokenRevoked = (
  deps: Pick<Deps, "bus" | "tokens">,
  tokenHash: string
): Effect.Effect<void> =>
  Effect.suspend(() => {
    deps.tokens.dropToken(tokenHash)
    return Invalidations.announce(deps, { _tag: "TokenRevoked", tokenHash })
  })

/** This front refuses the key before the answer, and all others with the message. */
export const keyRevoked = (deps: Pick<Deps, "bus" | "tokens">, keyId: string): Effect.Effect<void> =>
  tokenRevoked(deps, keyId)

export const listener = ({ tokens }: Pick<Deps, "tokens">): Invalidations.Listener => ({
  AccountChanged: ({ accountIds }) => accountIds.forEach((id) => tokens.dropAccount(BigInt(id))),
  TokenRevoked: ({ tokenHash }) => tokens.dropToken(tokenHash),
  isLogged: true,
  clear: () => tokens.clear()
})
