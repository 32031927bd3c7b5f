/** `AccountTimelineRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/timelines/AccountTimelineRoutes.ts"
import { groups, supply } from "../Defaults.ts"

export * from "../../../src/features/timelines/AccountTimelineRoutes.ts"

/** @public */
export const routes = supply(Live.routes, { groups })
