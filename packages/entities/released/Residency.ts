/** `Residency` for programs that were written against a release. */
import * as Live from "../src/userTimeline/Residency.ts"
import { asFiber } from "./AsFiber.ts"

export * from "../src/userTimeline/Residency.ts"

/** @public */
export const keepCurrent = asFiber(Live.keepCurrent)

/** @public */
export const dropAwayPeople = asFiber(Live.dropAwayPeople)
