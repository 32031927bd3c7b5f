/** `TokenRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/auth/TokenRoutes.ts"
import { supply } from "../Defaults.ts"

export * from "../../../src/features/auth/TokenRoutes.ts"

/** @public */
export const routes = supply(Live.routes, { joining: undefined })
