/** `ReportRoutes` for programs that were written against a release. The front does not use it. */
import { Effect } from "effect"
import * as Live from "../../../src/features/moderation/reports/ReportRoutes.ts"
import { notFound } from "../../../src/http/Errors.ts"
import * as RemotePosts from "../../../src/read/RemotePosts.ts"
import { supply } from "../Defaults.ts"

export * from "../../../src/features/moderation/reports/ReportRoutes.ts"

/** @public */
export const routes = supply(Live.routes, {
  // Reports keep only the current version of visible posts.
  hydration: { fromPost: () => Effect.fail(notFound()), isUnavailable: () => false },
  posts: { history: () => Effect.succeed([]) },
  remotePosts: RemotePosts.none
})
