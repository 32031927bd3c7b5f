/**
 * Loads the feed caches of pulled authors: from a snapshot and newer posts in the database, or from the database alone. The result is saved
 * as a snapshot, so that the next runner reads little.
 */
import { AccountId, PostId } from "@rookery/domain/Ids"
import * as Limits from "@rookery/domain/Limits"
import * as Snowflake from "@rookery/domain/Snowflake"
import { snapshotFailures } from "@rookery/observe/Metrics"
import { type FeedCacheSnapshot, SnapshotStore } from "@rookery/store/SnapshotStore"
import { TimelineStore } from "@rookery/store/TimelineStore"
import { Effect } from "effect"

/** The newest post ids of an author, newest first. Ids below `floor` may be missing. */
export interface FeedCacheIds {
  readonly ids: ReadonlyArray<bigint>
  readonly floor: bigint
}

/** Reads the ids at or above `since`. Without `since`, it reads as many as a feed cache holds. */
export type ReadFeedCache = (author: bigint, since: bigint | undefined) => Effect.Effect<FeedCacheIds, unknown>

/** Returns the id below which no post can be committed any more at `now`, since no transaction lasts longer than the overlap. */
export const committedBelow = (now: number): bigint => Snowflake.floorAt(now - Limits.overlapMillis)

export const make = (options: {
  readonly entriesMax: number
  readonly now: () => number
  readonly runFork: (effect: Effect.Effect<void>) => void
}): Effect.Effect<ReadFeedCache, never, SnapshotStore | TimelineStore> =>
  Effect.gen(function*() {
    const { entriesMax: max, now, runFork } = options
    const timelines = yield* TimelineStore
    const snapshots = yield* SnapshotStore

    const newest = (author: AccountId, since: bigint): Effect.Effect<FeedCacheIds, unknown> =>
      Effect.map(timelines.newestOf([{ author, since }], max), (found) => {
        const ids = found.get(author) ?? []
        return { ids, floor: ids.length < max ? since : ids[ids.length - 1]! }
      })

    const orUndefined = <A>(effect: Effect.Effect<A, unknown>): Effect.Effect<A | undefined> =>
      Effect.catch(effect, (error) => {
        snapshotFailures.value++
        return Effect.as(Effect.logDebug("the snapshot of a feed cache could not be used", error), undefined)
      })

    /** Joins a snapshot with newer posts. If the newer posts alone reach the limit, the snapshot is not used. */
    const continueFrom = (author: AccountId, snapshot: FeedCacheSnapshot) =>
      Effect.map(newest(author, snapshot.completeBelow), (newer): FeedCacheIds => {
        if (newer.floor > snapshot.completeBelow) return newer
        const known = new Set(newer.ids)
        const ids = [...newer.ids, ...snapshot.ids.filter((id) => !known.has(id))]
        return ids.length <= max ? { ids, floor: snapshot.floor } : { ids: ids.slice(0, max), floor: ids[max - 1]! }
      })

    const readAll = (author: AccountId): Effect.Effect<FeedCacheIds, unknown> =>
      Effect.gen(function*() {
        const completeBelow = committedBelow(now())
        const snapshot = yield* orUndefined(snapshots.loadFeedCache(author))
        // A restore brings deleted posts back, which an older snapshot lacks.
        const isValid = snapshot !== undefined && Snowflake.millisOf(snapshot.completeBelow) > (yield* timelines.rebuiltAt)
        const feedCache = yield* isValid ? continueFrom(author, snapshot) : newest(author, 0n)
        const saved = { floor: feedCache.floor, completeBelow, ids: feedCache.ids.map((id) => PostId.make(id)) }
        runFork(Effect.asVoid(orUndefined(snapshots.saveFeedCache(author, saved))))
        return feedCache
      })

    return (author, since) =>
      since === undefined ? readAll(AccountId.make(author)) : newest(AccountId.make(author), since)
  })
