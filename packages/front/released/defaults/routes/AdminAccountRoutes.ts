/** `AdminAccountRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/moderation/AdminAccountRoutes.ts"
import { groups, interactions, supply } from "../Defaults.ts"

export * from "../../../src/features/moderation/AdminAccountRoutes.ts"

/** @public */
export const routes = supply(Live.routes, { groups, interactions })
