/** `PostOwnerLive` for programs that were written against a release. Runners do not use it. */
import { Effect, Layer } from "effect"
import * as Liking from "../src/postOwner/Liking.ts"
import * as Live from "../src/postOwner/PostOwnerLive.ts"
import * as PostOwners from "../src/postOwner/PostOwners.ts"
import type { InteractionBatches } from "./InteractionBatches.ts"
import * as LateDeletions from "./LateDeletions.ts"

/** @public */
export const PostOwnerLive = (given: LateDeletions.Optional<Live.Needs & Liking.Needs>, { vote }: InteractionBatches) =>
  Layer.unwrap(Effect.gen(function*() {
    const runner = LateDeletions.supply(given)
    const owners = PostOwners.make()
    return Live.PostOwnerLive(runner, { owners, liking: yield* Liking.make(runner, owners), votes: vote })
  }))
