/** `ReportRoutes` for programs that were written against a release. */
import { Effect } from "effect"
import * as Live from "../../../src/features/moderation/reports/ReportRoutes.ts"
import { notFound } from "../../../src/http/Errors.ts"
import { supply, supplyRemotePosts } from "../Defaults.ts"

export * from "../../../src/features/moderation/reports/ReportRoutes.ts"

/** @public */
export const routes = supply(supplyRemotePosts(Live.routes), {
  // Reports keep only the current version of visible posts.
  hydration: { fromPost: () => Effect.fail(notFound()), isUnavailable: () => false },
  posts: { history: () => Effect.succeed([]) }
})

/** @public */
export const entity = supply(Live.entity, { assignedTo: null, isAutomatic: false, rules: [], updatedAt: 0 })
