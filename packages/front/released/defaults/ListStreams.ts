/** `ListStreams` for programs that were written against a release. */
import * as Live from "../../src/features/lists/ListStreams.ts"
import { retries, supply } from "./Defaults.ts"
import { supplyListCache } from "./Lists.ts"

export * from "../../src/features/lists/ListStreams.ts"

/** @public */
export const make = supplyListCache(supply(Live.make, { retries }))
