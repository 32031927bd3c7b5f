/** `AdminAccountRoutes` for programs that were written against a release. The front does not use it. */
import * as Live from "../../../src/features/moderation/AdminAccountRoutes.ts"
import { interactions, supply } from "../Defaults.ts"

export * from "../../../src/features/moderation/AdminAccountRoutes.ts"

/** @public */
export const routes = supply(Live.routes, { interactions })
