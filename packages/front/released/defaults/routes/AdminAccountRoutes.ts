/** `AdminAccountRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/moderation/AdminAccountRoutes.ts"
import { interactions, supply } from "../Defaults.ts"
import { supplyGroups } from "../Groups.ts"

export * from "../../../src/features/moderation/AdminAccountRoutes.ts"

/** @public */
export const routes = supply(supplyGroups(Live.routes), { interactions })
