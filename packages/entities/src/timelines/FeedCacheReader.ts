/**
 * Loads the feed caches of pulled authors from Postgres. They have no snapshots, since one scan of an index is enough.
 */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Limits from "@rookery/domain/Limits"
import type { StoreError } from "@rookery/store/StoreError"
import { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect } from "effect"

/** The newest post ids of an author, newest first. Ids below `floor` may be missing. */
export interface FeedCacheIds {
  readonly ids: ReadonlyArray<bigint>
  readonly floor: bigint
}

/** Reads the ids at or above `since`. Without `since`, it reads as many as a feed cache holds. */
export type ReadFeedCache = (author: bigint, since: bigint | undefined) => Effect.Effect<FeedCacheIds, StoreError>

/**
 * Returns the id below which no post can be committed any more at `now`, since no transaction lasts longer than the
 * overlap.
 */
export const committedBelow = (now: number): bigint => Snowflake.floorAt(now - Limits.overlapMillis)

/** A read returns at most `entriesMax` ids. */
export const make = (entriesMax: number): Effect.Effect<ReadFeedCache, never, TimelineStore> =>
  Effect.map(TimelineStore, (timelines) => (id, since = 0n) => {
    const author = AccountId.make(id)
    return Effect.map(timelines.newestOf([{ author, since }], entriesMax), (found) => {
      const ids = found.get(author) ?? []
      return { ids, floor: ids.length < entriesMax ? since : ids.at(-1)! }
    })
  })
