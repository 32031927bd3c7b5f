/** `InteractionBatches` for programs that were written against a release. Runners do not use it. */
import { type LikeChange, PostStore } from "@rookery/store/internal/posts/PostStore"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Effect } from "effect"
import * as VoteBatches from "../src/polls/VoteBatches.ts"
import type { Replication } from "../src/Replication.ts"

/** @public */
export type { Committed } from "../src/polls/VoteBatches.ts"

export interface InteractionBatches {
  readonly setLike: (change: LikeChange) => Effect.Effect<VoteBatches.Committed<void>, StoreError>
  readonly vote: VoteBatches.VoteBatches
}

/** @public `onLikes` runs after every commit of likes. */
export const make = (replication: Pick<Replication, "ownerOf" | "vote">, onLikes: () => void) =>
  Effect.gen(function*() {
    const posts = yield* PostStore
    const likes = yield* VoteBatches.makeBatches((_, changes: ReadonlyArray<LikeChange>) =>
      Effect.map(posts.setLikes(changes), () => {
        onLikes()
        return changes.map(() => undefined)
      })
    )
    return {
      setLike: (change) => likes.request(undefined, change),
      vote: yield* VoteBatches.make(replication)
    } satisfies InteractionBatches
  })
