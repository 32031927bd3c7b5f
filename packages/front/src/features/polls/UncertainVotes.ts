/**
 * Another datacenter can count a vote although its request has failed here. The voter's datacenter stores their choices
 * only from the owner's answer, so it asks again with a vote without choices. Every release refuses such a vote, and
 * answers with what the account has chosen (datacenters/src/posts/Votes.ts).
 */
import type { AccountId, PostId } from "@rookery/domain/internal/ids/Ids"
import { Effect } from "effect"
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

export interface UncertainVotes {
  /** Ignores the polls of this datacenter. */
  readonly add: (vote: FailedVote) => void
  /** Asks about the votes whose outcome is certain by now. */
  readonly resolve: Effect.Effect<void>
}

/** Further votes are left out, and so are those of a front that stops. The voter's next vote has the same effect. */
const waitingMax = 10_000
const votesAtOnce = 100

const noChoices = 0

export const make = Effect.fnUntraced(function*(deps: Pick<Deps, "calls">): Effect.fn.Return<UncertainVotes> {
  const [availability, cells] = [yield* Availability, yield* Cells]
  const waiting = new Map<string, FailedVote>()
  const ask = ([key, vote]: readonly [string, FailedVote]): Effect.Effect<void> => {
    waiting.delete(key)
    return deps.calls.vote(vote.post, vote.account, noChoices).pipe(
      Effect.asVoid,
      Effect.catch(({ status }) =>
        status < 500 ? Effect.void : Effect.sync(() => void waiting.set(key, { ...vote, failedAt: performance.now() }))
      )
    )
  }
  return {
    add: (vote) => {
      if (cells.ownerOf(vote.post) === cells.own || waiting.size >= waitingMax) return
      waiting.set(`${vote.post} ${vote.account}`, vote)
    },
    resolve: Effect.suspend(() => {
      const [down, now] = [availability.namesOfDown?.() ?? [], performance.now()]
      // A frozen datacenter counts the vote only after it has resumed.
      for (const vote of waiting.values()) if (down.includes(cells.ownerOf(vote.post))) vote.failedAt = now
      const due = [...waiting].filter(([, { failedAt }]) => now - failedAt > commitMillis).slice(0, votesAtOnce)
      return Effect.forEach(due, ask, { concurrency: "unbounded", discard: true })
    })
  }
})
