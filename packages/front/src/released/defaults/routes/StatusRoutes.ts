/** `StatusRoutes` for programs that were written against a release. The front does not use it. */
import { Effect } from "effect"
import * as Live from "../../../features/posts/StatusRoutes.ts"
import { interactions, supply } from "../Defaults.ts"

export * from "../../../features/posts/StatusRoutes.ts"

/** @public */
export const routes = supply(Live.routes, {
  interactions,
  clipUpload: undefined,
  // Nobody counts as a follower, so posts that only followers may quote are refused.
  blocksAndMutes: { followees: () => Effect.succeed(() => false) }
})
