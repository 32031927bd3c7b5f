/** `Residency` for programs that were written against a release. */
import * as Live from "../src/timelines/memory/Residency.ts"
import { asFiber } from "./AsFiber.ts"

export * from "../src/timelines/memory/Residency.ts"

/** @public */
export const keepCurrent = asFiber(Live.keepCurrent)

/** @public */
export const dropAwayPeople = asFiber(Live.dropAwayPeople)
