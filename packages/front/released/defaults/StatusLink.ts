/** `StatusLink` for programs that were written against a release. */
import * as Live from "../../src/features/signUp/StatusLink.ts"
import { supply } from "./Defaults.ts"

export * from "../../src/features/signUp/StatusLink.ts"

/** @public */
export type OptionalNeeds = { readonly [Name in keyof Live.Needs]?: Live.Needs[Name] | undefined }

/** @public */
export const refuseLogIn = supply(Live.refuseLogIn, { joining: undefined, settings: undefined })
