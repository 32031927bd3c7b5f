/**
 * Another datacenter can count a vote although its request has failed here. The voter's datacenter stores their choices
 * only from the owner's answer, so it asks again with a vote without choices. Every release refuses such a vote, and
 * answers with what the account has chosen (datacenters/src/posts/Votes.ts).
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Jobs from "@rookery/observe/Jobs"
import { Effect, type Scope } from "effect"
import { commitMillis } from "../../cache/Revalidation.ts"
import { Availability } from "../../datacenters/Availability.ts"
import { Cells } from "../../datacenters/Cells.ts"
import type { Deps } from "../../Deps.ts"

interface FailedVote {
  readonly post: PostId
  readonly account: AccountId
  /** When the vote, or the poll's owner, last failed. From `performance.now()`. */
  failedAt: number
}

interface Waiting extends FailedVote {
  readonly attempts: number
}

/** Further votes are left out, and so are those of a front that stops. The voter's next vote has the same effect. */
const waitingMax = 10_000
const votesAtOnce = 100

/** No attempt is made while the poll's owner is known to be unavailable. */
const attemptsMax = 5

const noChoices = 0

/** Returns a function that notes a failed vote. It ignores the polls of this datacenter. */
export const start = Effect.fnUntraced(function*(
  deps: Pick<Deps, "calls">
): Effect.fn.Return<(vote: FailedVote) => void, never, Scope.Scope> {
  const [availability, cells] = [yield* Availability, yield* Cells]
  const waiting = new Map<string, Waiting>()
  const ask = ([key, vote]: readonly [string, Waiting]): Effect.Effect<void> => {
    waiting.delete(key)
    return deps.calls.vote(vote.post, vote.account, noChoices).pipe(
      Effect.asVoid,
      Effect.catch((error) => {
        if (error.status < 500) return Effect.void
        const attempts = vote.attempts + 1
        return attempts < attemptsMax
          ? Effect.sync(() => void waiting.set(key, { ...vote, attempts, failedAt: performance.now() }))
          : Effect.logWarning("the outcome of a failed vote stays unknown until the voter's next vote", error)
      })
    )
  }
  const askDue = Effect.suspend(() => {
    const [down, now] = [availability.namesOfDown(), performance.now()]
    // A frozen datacenter counts the vote only after it has resumed.
    for (const vote of waiting.values()) if (down.includes(cells.ownerOf(vote.post))) vote.failedAt = now
    const due = [...waiting].filter(([, { failedAt }]) => now - failedAt > commitMillis).slice(0, votesAtOnce)
    return Effect.forEach(due, ask, { concurrency: "unbounded", discard: true })
  })
  yield* Jobs.start({ name: "uncertain-votes", everyMillis: 2_000 }, askDue)
  return (vote) => {
    if (cells.ownerOf(vote.post) === cells.own || waiting.size >= waitingMax) return
    waiting.set(`${vote.post} ${vote.account}`, { ...vote, attempts: 0 })
  }
})
