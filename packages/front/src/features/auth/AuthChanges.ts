/** What invalidates cached tokens. */
import { Effect } from "effect"
import * as Invalidations from "../../cache/Invalidations.ts"
import type { Deps } from "../../Deps.ts"

/** Every front, this one included, drops the token and ends its streams when the message arrives. */
export const tokenRevoked = (deps: Pick<Deps, "bus">, tokenHash: string): Effect.Effect<void> =>
  Invalidations.announce(deps, { _tag: "TokenRevoked", tokenHash })

/** This front refuses the key before the answer, and all others with the message. */
export const keyRevoked = (deps: Pick<Deps, "bus" | "tokens">, keyId: string): Effect.Effect<void> =>
  Effect.suspend(() => {
    deps.tokens.dropToken(keyId)
    return tokenRevoked(deps, keyId)
  })

export const listener = ({ tokens }: Pick<Deps, "tokens">): Invalidations.Listener => ({
  AccountChanged: ({ accountIds }) => accountIds.forEach((id) => tokens.dropAccount(BigInt(id))),
  TokenRevoked: ({ tokenHash }) => tokens.dropToken(tokenHash),
  clear: () => tokens.clear()
})
