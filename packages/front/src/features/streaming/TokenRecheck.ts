/**
 * Checks the tokens of open streams again when they may have changed. Closes a stream if its token is no longer valid.
 */
import { Effect } from "effect"
import type { Tokens } from "../auth/Tokens.ts"
import * as Client from "./Client.ts"
import * as People from "./People.ts"

export interface StreamCheck {
  readonly ofToken: (tokenHash: string) => void
  readonly ofAccount: (account: bigint) => void
  readonly all: () => void
}

/** Tokens that are checked at the same time. */
const checksAtOnce = 4

export const make = (
  open: ReadonlySet<Client.Client>,
  people: Pick<People.People, "byId">,
  tokens: Pick<Tokens, "resolveHash">,
  run: (effect: Effect.Effect<void>) => void
): StreamCheck & { readonly one: (client: Client.Client) => void } => {
  const checkOne = (client: Client.Client) =>
    tokens.resolveHash(client.tokenHash).pipe(
      Effect.map((identity) => {
        if (identity === undefined) Client.drop(client, Client.closeCodes.policy, "revoked")
        else if (identity.suspended) Client.drop(client, Client.closeCodes.policy, "suspended")
      }),
      // If the check fails, the stream stays open: the token was valid when the stream opened.
      Effect.catch((error) => Effect.logWarning("could not check the token of an open stream again", error))
    )
  const check = (found: ReadonlyArray<Client.Client>): void => {
    if (found.length > 0) run(Effect.forEach(found, checkOne, { concurrency: checksAtOnce, discard: true }))
  }
  return {
    one: (client) => run(checkOne(client)),
    // The id of a key is the start of all that its streams have in place of a hash.
    ofToken: (tokenHash) => check([...open].filter((client) => client.tokenHash.startsWith(tokenHash))),
    // Do not search all streams here: any client can cause this at any time by changing its account.
    ofAccount: (account) => {
      const person = people.byId.get(account)
      if (person !== undefined) check(People.clientsOf(person))
    },
    all: () => check([...open])
  }
}
