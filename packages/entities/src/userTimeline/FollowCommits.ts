/**
 * Lets the `UserTimeline` actors of a runner share their statements. One commit runs at a time, and its actors continue
 * in its order. So an Author gets this runner's edges in sequence, and need not load its followers again.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Batcher from "@rookery/protocol/Batcher"
import { type Change, type FollowResult, FollowStore, type Reader } from "@rookery/store/relations/FollowStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"

/** Maximum actors in one statement. */
const batchMax = 128

/** Like the methods of `FollowStore`. */
export interface FollowCommits {
  readonly reader: (account: AccountId) => Effect.Effect<Reader | undefined, StoreError>
  readonly set: (change: Change) => Effect.Effect<FollowResult, StoreError>
}

export const make = Effect.fnUntraced(function*(claimMillis: number) {
  const store = yield* FollowStore
  const readers = yield* Batcher.make({ batchMax, send: store.readers })
  const edges = yield* Batcher.make({ batchMax, send: (all: ReadonlyArray<Change>) => store.setMany(all, claimMillis) })
  const commits: FollowCommits = {
    reader: readers.request,
    set: (change) =>
      Effect.flatMap(
        edges.request(change),
        (changed) => changed === undefined ? store.settleUnchanged(change) : Effect.succeed(changed)
      )
  }
  return commits
})
