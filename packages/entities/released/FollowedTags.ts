/** `FollowedTags` for programs that were written against a release. */
import { PublicTimelineStore } from "@rookery/store/internal/timelines/PublicTimelineStore"
import { Effect } from "effect"
import * as Live from "../src/hashtags/FollowedTags.ts"
import type { CacheOptions } from "../src/timelines/PublicTimelineCache.ts"
import { asFiber } from "./AsFiber.ts"

export * from "../src/hashtags/FollowedTags.ts"

/** @public It needs no scope, and so cannot batch its loads. */
export const make = (
  options: Omit<CacheOptions, "page">
): Effect.Effect<Live.FollowedTags, never, PublicTimelineStore> =>
  Effect.map(PublicTimelineStore, ({ page }) => Live.withOptions({ ...options, page }))

/** @public */
export const listen = asFiber(Live.listen)
