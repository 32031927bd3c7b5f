/** `PollRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/polls/PollRoutes.ts"
import { interactions, supply } from "../Defaults.ts"

export * from "../../../src/features/polls/PollRoutes.ts"

/** @public */
export const routes = supply(Live.routes, { interactions })
