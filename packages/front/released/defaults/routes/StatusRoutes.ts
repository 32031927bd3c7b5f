/** `StatusRoutes` for programs that were written against a release. */
import { Effect } from "effect"
import * as Live from "../../../src/features/posts/StatusRoutes.ts"
import { interactions, supply } from "../Defaults.ts"
import { supplyGroups } from "../Groups.ts"
import { supplyListCache } from "../Lists.ts"

export * from "../../../src/features/posts/StatusRoutes.ts"

/** @public Without `groups`, their names are plain mentions, and the database narrows a post to a private one. */
export const routes = supply(supplyGroups(supplyListCache(Live.routes)), {
  interactions,
  clipUpload: undefined,
  // A repeated `external_id` is then found by the actor.
  posts: { byRequestKey: () => Effect.undefined },
  // Nobody counts as a follower, so posts that only followers may quote are refused.
  blocksAndMutes: { followees: () => Effect.succeed(() => false) }
})

/** @public */
export const published = supply(supplyListCache(Live.published), { interactions })

/** @public */
export const removed = supply(Live.removed, { interactions })
