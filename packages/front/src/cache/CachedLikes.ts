/**
 * Updates the like count of a cached post in place. Otherwise every front would reload a popular post after each like.
 *
 * Messages and loads can arrive out of order, and counters have no version. But while a count only rises, the higher
 * count is the newer count. An unlike drops the cached post. So if the post was dropped after a count's commit may have
 * begun, the count may be stale: the count is ignored, and the post is dropped again.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Limits from "@rookery/domain/Limits"
import * as Counters from "@rookery/domain/posts/Counters"
import type { Post } from "@rookery/domain/posts/Post"
import { type RenderedPost, withLikes } from "../features/posts/StatusJson.ts"
import type { LoadingCache } from "./LoadingCache.ts"

export interface CachedLikes {
  readonly drop: (id: bigint) => void
  readonly clear: () => void
  /**
   * A commit that began after `since` has left the post with this many likes, and had no unlike. `since` is in
   * milliseconds since 1970, by the writer's clock.
   */
  readonly rose: (id: bigint, likes: number, since: number) => void
  /** Drops a cached copy that differs from `post`. */
  readonly dropUnlessEqual: (post: Post) => void
}

type Cache = LoadingCache<bigint, RenderedPost>

/** The size of the hash table with the times of drops, a prime. A collision only causes an extra drop. */
const slotCount = 16_381

const slotOf = (id: bigint): number => (Snowflake.high(id) + Snowflake.low(id)) % slotCount

const isEqual = (a: Post, b: Post): boolean =>
  Counters.isCovered(a) && Counters.isCovered(b) && a.version === b.version && a.likes === b.likes &&
  a.reposts === b.reposts && a.replies === b.replies && a.quotes === b.quotes && a.bookmarks === b.bookmarks &&
  a.pinned === b.pinned

/**
 * `own` has the posts of this datacenter, the only posts whose commits return total counts. `all` includes remote
 * posts.
 */
export const make = (
  own: Pick<Cache, "change">,
  all: Pick<Cache, "clear" | "invalidate">,
  isRemote: (id: bigint) => boolean
): CachedLikes => {
  const droppedAt = new Float64Array(slotCount)
  const change: Cache["change"] = (id, to) => isRemote(id) ? all.invalidate(id) : own.change(id, to)
  return {
    drop: (id) => {
      droppedAt[slotOf(id)] = Date.now()
      all.invalidate(id)
    },
    clear: () => {
      droppedAt.fill(Date.now())
      all.clear()
    },
    rose: (id, likes, since) =>
      droppedAt[slotOf(id)]! >= since - Limits.clockSkewMillisMax ? all.invalidate(id) : change(id, (cached) => {
        // A higher cached count may be newer, or wrong after a repair of the counters. So drop the post.
        return cached.post.likes > likes ? undefined : withLikes(cached, likes)
      }),
    dropUnlessEqual: (post) => change(post.id, (cached) => isEqual(cached.post, post) ? cached : undefined)
  }
}
