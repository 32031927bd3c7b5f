/** `FollowedTags` for programs that were written against a release. */
import * as Live from "../src/hashtags/FollowedTags.ts"
import { asFiber } from "./AsFiber.ts"

export * from "../src/hashtags/FollowedTags.ts"

/** @public */
export const listen = asFiber(Live.listen)
