/** `SignUpRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/signUp/SignUpRoutes.ts"
import { supply } from "../Defaults.ts"

export * from "../../../src/features/signUp/SignUpRoutes.ts"

/** @public */
export const makeSignUp = supply(Live.makeSignUp, { joining: undefined })

/** @public */
export const routes = supply(Live.routes, { joining: undefined })

/** @public */
export const makeJoin = supply(Live.makeJoin, { joining: undefined })
