/** `OwnAccountRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/accounts/OwnAccountRoutes.ts"
import { supply } from "../Defaults.ts"

export * from "../../../src/features/accounts/OwnAccountRoutes.ts"

/** @public */
export const routes = supply(Live.routes, { joining: undefined })
