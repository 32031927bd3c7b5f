/** Hides reposts that repeat a post in the same timeline. The rule is in domain/timelines/TimelineRules.ts. */
import * as TimelineRules from "@rookery/domain/internal/timelines/TimelineRules"
import { Effect } from "effect"
import type { Hydrated } from "./Hydration.ts"

/** Reads the next `limit` visible entries below an id, newest first. Returns fewer only at the end of the timeline. */
export type ReadOlder<E> = (below: bigint, limit: number) => Effect.Effect<ReadonlyArray<Hydrated>, E>

const isRepost = (item: Hydrated): boolean => item.inner !== undefined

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
  const older = missing <= 0 ? Effect.succeed([]) : readOlder(items.at(-1)!.rendered.id, missing)
  return Effect.map(
    older,
    (more) => TimelineRules.withoutRepeats([...items, ...more], items.length, (item) => item.rendered)
  )
}
