/** `StatusRoutes` for programs that were written against a release. The front does not use it. */
import { Effect } from "effect"
import * as Live from "../../../src/features/posts/StatusRoutes.ts"
import { interactions, supply } from "../Defaults.ts"

export * from "../../../src/features/posts/StatusRoutes.ts"

/** @public */
export const routes = supply(Live.routes, {
  interactions,
  clipUpload: undefined,
  // Names of groups are plain mentions, and the database narrows a post to a private one.
  groups: { find: () => Effect.undefined, named: () => Effect.undefined, isMember: () => Effect.succeed(false) },
  // Nobody counts as a follower, so posts that only followers may quote are refused.
  blocksAndMutes: { followees: () => Effect.succeed(() => false) }
})
