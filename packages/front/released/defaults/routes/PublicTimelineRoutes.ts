/** `PublicTimelineRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/timelines/PublicTimelineRoutes.ts"
import { supplyRemotePosts } from "../Defaults.ts"

export * from "../../../src/features/timelines/PublicTimelineRoutes.ts"

/** @public */
export const routes = supplyRemotePosts(Live.routes)
