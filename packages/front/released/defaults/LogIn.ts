/** `LogIn` for programs that were written against a release. */
import * as Live from "../../src/features/logIn/passwords/LogIn.ts"
import { supply } from "./Defaults.ts"

export * from "../../src/features/logIn/passwords/LogIn.ts"

/** @public */
export const logIn = supply(Live.logIn, { joining: undefined, settings: undefined })
