/**
 * Cache of posts that other datacenters own, shared by this datacenter and limited in size. Each read moves the time
 * stamp of a copy forward. The copy with the earliest time stamp is evicted first, so rarely read copies go early.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { StoreError } from "@rookery/store/StoreError"
import { Clock, Context, Effect } from "effect"
import type { PostContent } from "./PostContent.ts"

/** `missing`: the owner has no such post, or does not show the post to this datacenter. */
export type CachedContent = PostContent | "missing"

export interface RemotePostCacheSettings {
  /** Maximum number of copies. */
  readonly copiesMax: number
  /** How far a read moves the time stamp, and how long an unread copy stays; in milliseconds. */
  readonly readMillis: number
  readonly idleMillis: number
  /** How long to remember that the owner has no such post, in milliseconds. At most a minute. */
  readonly missingMillis: number
}

export const defaults: RemotePostCacheSettings = {
  copiesMax: 500_000,
  readMillis: 600_000,
  idleMillis: 86_400_000,
  missingMillis: 60_000
}

export class RemotePostCache extends Context.Service<RemotePostCache, {
  /** Returns the cached posts and counts as a read of each. At most 1,000. */
  readonly get: (ids: ReadonlyArray<PostId>) => Effect.Effect<ReadonlyMap<PostId, CachedContent>, StoreError>
  /** Stores posts. An older version never replaces a newer version. At most 1,000 posts. */
  readonly put: (contents: ReadonlyArray<PostContent>) => Effect.Effect<void, StoreError>
  readonly putMissing: (ids: ReadonlyArray<PostId>) => Effect.Effect<void, StoreError>
  /**
   * Removes the copies, and what is known of missing posts. At most 10,000. A copy stays if `current` has a version for
   * the post, and the copy is not older.
   */
  readonly drop: (ids: ReadonlyArray<PostId>, current?: ReadonlyMap<PostId, number>) => Effect.Effect<void, StoreError>
  readonly size: Effect.Effect<number, StoreError>
}>()("rookery/store/RemotePostCache") {}

/** Stores an owner's answer, without posts older than `ageMillisMax`. After a failure, the owner is asked again. */
export const saveCopies = Effect.fnUntraced(function*(
  copies: RemotePostCache["Service"],
  ageMillisMax: number,
  contents: ReadonlyArray<PostContent>,
  missing: ReadonlyArray<PostId> = []
) {
  const oldest = (yield* Clock.currentTimeMillis) - ageMillisMax
  if (contents.length > 0) yield* copies.put(contents.filter(({ id }) => Snowflake.millisOf(id) >= oldest))
  if (missing.length > 0) yield* copies.putMissing(missing)
}, Effect.catch((error) => Effect.logDebug("contents could not be cached", error)))
