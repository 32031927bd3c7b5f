/**
 * Checks the tokens of open streams again when they may have changed. Closes a stream if its token is no longer valid.
 */
import * as Slices from "@rookery/domain/structures/Slices"
import { Array as Arrays, Effect } from "effect"
import * as KeyFormat from "../apps/KeyFormat.ts"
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

/** A pass over all streams loads this many tokens together, and then pauses: about 1,000 streams a second. */
const sliceSize = 256
const slicePauseMillis = 250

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
  const revoked = new Set<string>()
  /** The revocations of one turn share one search, since the change log can bring thousands at once. */
  const checkRevoked: Effect.Effect<void> = Effect.flatMap(Effect.yieldNow, () => {
    const found = [...open].filter((client) => revoked.has(client.tokenHash))
    revoked.clear()
    return Effect.asVoid(Slices.forEachEffect(found, checkOne, sliceSize))
  })
  let isPassDue = false
  let isPassing = false
  /** One pass runs at a time, since an outage of the bus asks for one every 2 s. */
  const passes = Effect.gen(function*() {
    while (isPassDue) {
      isPassDue = false
      for (const slice of Arrays.chunksOf([...open], sliceSize)) {
        yield* Effect.forEach(slice, checkOne, { concurrency: sliceSize, discard: true })
        yield* Effect.sleep(slicePauseMillis)
      }
    }
  }).pipe(Effect.ensuring(Effect.sync(() => void (isPassing = false))))
  return {
    one: (client) => run(checkOne(client)),
    ofToken: (tokenHash) => {
      // The id of a key is the start of all that its streams have in place of a hash. These streams close in one step,
      // since no event may follow the revocation of a key.
      if (KeyFormat.isKeyId(tokenHash)) {
        return check([...open].filter((client) => client.tokenHash.startsWith(tokenHash)))
      }
      const isSearchDue = revoked.size > 0
      revoked.add(tokenHash)
      if (!isSearchDue) run(checkRevoked)
    },
    // Do not search all streams here: any client can cause this at any time by changing its account.
    ofAccount: (account) => {
      const person = people.byId.get(account)
      if (person !== undefined) check(People.clientsOf(person))
    },
    all: () => {
      isPassDue = true
      if (isPassing) return
      isPassing = true
      run(passes)
    }
  }
}
