/** `WebLogInRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/logIn/WebLogInRoutes.ts"
import { supply } from "../Defaults.ts"

export * from "../../../src/features/logIn/WebLogInRoutes.ts"

/** @public */
export const routes = supply(Live.routes, { joining: undefined })
