/** `AccountTimelineRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/timelines/AccountTimelineRoutes.ts"
import { supplyGroups } from "../Groups.ts"

export * from "../../../src/features/timelines/AccountTimelineRoutes.ts"

/** @public */
export const routes = supplyGroups(Live.routes)

/** @public */
export const answer = supplyGroups(Live.answer)
