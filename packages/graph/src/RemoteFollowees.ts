/**
 * Whom accounts of other datacenters follow. This datacenter stores only follows in which one of its own accounts takes
 * part. For the rest, it asks the owners, who send the latest follows.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { GraphStore, LatestFollowees } from "@rookery/store/graph/GraphStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"

/**
 * Port: returns the latest followees of remote accounts. Leaves out accounts that hide them, and those whose owner does
 * not answer.
 */
export type FolloweesElsewhere = (
  accounts: ReadonlyArray<AccountId>
) => Effect.Effect<ReadonlyArray<LatestFollowees>>

/** Returns the followees of those accounts that are remote, as ascending local numbers. */
export const find = (
  store: GraphStore["Service"],
  ask: FolloweesElsewhere,
  nos: ReadonlyArray<number>
): Effect.Effect<ReadonlyMap<number, Uint32Array>, StoreError> =>
  Effect.gen(function*() {
    const remote = yield* store.remoteAmong(nos)
    if (remote.length === 0) return new Map()
    const answers = yield* ask(remote.map(({ id }) => id))
    const numbered = yield* store.numbersOf([...new Set(answers.flatMap(({ followees }) => followees))])
    const numberOf = new Map([...numbered, ...remote].map(({ id, no }) => [id, no]))
    return new Map(
      answers.map((
        { followees, id }
      ) => [numberOf.get(id)!, Uint32Array.from(followees.flatMap((followee) => numberOf.get(followee) ?? [])).sort()])
    )
  })
