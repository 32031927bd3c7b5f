/** Records the first use of tokens on each day in the background, so that no read waits for a commit. */
import * as Jobs from "@rookery/observe/Jobs"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { Effect, type Scope } from "effect"

type MarkUsed = OAuthStore["Service"]["markUsed"]

const everyMillis = 1_000
/** A token that is left out is marked when it is loaded again, which may be on the next day. */
const waitingMax = 5_000

export const make = (markUsed: MarkUsed): Effect.Effect<MarkUsed, never, Scope.Scope> =>
  Effect.gen(function*() {
    const waiting: Array<string> = []
    const flush = Effect.suspend(() => {
      const hashes = waiting.slice()
      // After a failure, the hashes stay for the next round.
      return hashes.length === 0
        ? Effect.void
        : Effect.map(markUsed(hashes), () => void waiting.splice(0, hashes.length))
    })
    const failure = "could not record the use of tokens"
    yield* Effect.addFinalizer(() =>
      Effect.catchCause(Effect.timeout(flush, everyMillis), (cause) => Effect.logWarning(failure, cause))
    )
    yield* Jobs.start({ name: "token-uses", everyMillis, failure }, flush)
    return (hashes) => Effect.sync(() => void waiting.push(...hashes.slice(0, waitingMax - waiting.length)))
  })
