/** `ListTimeline` for programs that were written against a release. */
import * as Live from "../../src/features/lists/ListTimeline.ts"
import { supplyListCache } from "./Lists.ts"

/** @public */
export const page = supplyListCache(Live.page)

/** @public */
export const find = supplyListCache(Live.find)
