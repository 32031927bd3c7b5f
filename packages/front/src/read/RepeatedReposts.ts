/** Hides reposts that repeat a post in the same timeline. The rule is in domain/timelines/TimelineRules.ts. */
import * as Snowflake from "@rookery/domain/internal/ids/Snowflake"
import * as Limits from "@rookery/domain/internal/Limits"
import * as TimelineRules from "@rookery/domain/internal/timelines/TimelineRules"
import { Effect } from "effect"
import type { Hydrated } from "./Hydration.ts"

/**
 * Reads the next `limit` visible entries below an id, newest first. Returns fewer only at the end of the timeline, or
 * at `sinceId`.
 */
export type ReadOlder<E> = (below: bigint, limit: number, sinceId?: bigint) => Effect.Effect<ReadonlyArray<Hydrated>, E>

const isRepost = (item: Hydrated): boolean => item.inner !== undefined

/** An id below the reposted posts and all their reposts. Those are newer than their post, as far as clocks agree. */
const belowOriginals = (items: ReadonlyArray<Hydrated>): bigint => {
  const oldest = Math.min(
    ...items.map(({ inner }) => inner === undefined ? Infinity : Snowflake.millisOf(inner.rendered.id))
  )
  return Snowflake.floorAt(oldest - Limits.overlapMillis)
}

/**
 * Returns the items that do not repeat a post. `items` are consecutive entries of the timeline, newest first. It reads
 * older entries only if there is a repost, and only as many as it needs.
 */
export const hide = <E>(
  items: ReadonlyArray<Hydrated>,
  readOlder: ReadOlder<E>
): Effect.Effect<ReadonlyArray<Hydrated>, E> => {
  const last = items.findLastIndex(isRepost)
  if (last === -1) return Effect.succeed(items)
  const missing = TimelineRules.repostDistance - (items.length - 1 - last)
  const below = items.at(-1)!.rendered.id
  const sinceId = missing <= 0 ? below : belowOriginals(items)
  const older = sinceId >= below ? Effect.succeed([]) : readOlder(below, missing, sinceId)
  return Effect.map(
    older,
    (more) => TimelineRules.withoutRepeats([...items, ...more], items.length, (item) => item.rendered)
  )
}
