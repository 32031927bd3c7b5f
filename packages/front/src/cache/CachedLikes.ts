/**
 * Keeps a cached post when it gets a like. A popular post would otherwise be read again by every front for each like.
 *
 * Messages and loads overtake each other, and counters have no version. But a number that only rises needs none: the
 * higher one is the newer one. Whatever takes a like back drops the post. So a number is ignored, and the post dropped,
 * if the post was dropped after the number's commit may have begun.
 */
import * as Snowflake from "@rookery/domain/internal/ids/Snowflake"
import * as Limits from "@rookery/domain/internal/Limits"
import * as Counters from "@rookery/domain/internal/posts/Counters"
import type { Post } from "@rookery/domain/internal/posts/Post"
import type { RenderedPost } from "../features/posts/StatusJson.ts"
import * as CompactPosts from "../read/CompactPosts.ts"
import type { LoadingCache } from "./LoadingCache.ts"

export interface CachedLikes {
  readonly drop: (id: bigint) => void
  readonly clear: () => void
  /**
   * A commit that began after `since` has left the post with this many likes, and has taken none back. `since` is in
   * milliseconds since 1970, by the writer's clock.
   */
  readonly rose: (id: bigint, likes: number, since: number) => void
  /** Drops the cached copy, unless it equals `post`. */
  readonly dropUnlessEqual: (post: Post) => void
}

type Cache = LoadingCache<bigint, RenderedPost>

/** Posts share this many places for the time of their last drop. A shared place only causes another drop. It is prime. */
const places = 16_381

const placeOf = (id: bigint): number => (Snowflake.high(id) + Snowflake.low(id)) % places

const isEqual = (a: Post, b: Post): boolean =>
  Counters.isCovered(a) && Counters.isCovered(b) && a.version === b.version && a.likes === b.likes &&
  a.reposts === b.reposts && a.replies === b.replies && a.quotes === b.quotes && a.bookmarks === b.bookmarks &&
  a.pinned === b.pinned

/** `own` has the posts of this datacenter. Only their commits return whole numbers. `all` includes remote posts. */
export const make = (
  own: Pick<Cache, "change">,
  all: Pick<Cache, "clear" | "invalidate">,
  isRemote: (id: bigint) => boolean
): CachedLikes => {
  const droppedAt = new Float64Array(places)
  const change: Cache["change"] = (id, to) => isRemote(id) ? all.invalidate(id) : own.change(id, to)
  return {
    drop: (id) => {
      droppedAt[placeOf(id)] = Date.now()
      all.invalidate(id)
    },
    clear: () => {
      droppedAt.fill(Date.now())
      all.clear()
    },
    rose: (id, likes, since) =>
      droppedAt[placeOf(id)]! >= since - Limits.clockSkewMillisMax ? all.invalidate(id) : change(id, (cached) => {
        const { post } = cached
        // A higher number may also be wrong, as after a repair of the counters.
        return post.likes > likes ? undefined : CompactPosts.withLikes(cached, { ...post, likes })
      }),
    dropUnlessEqual: (post) => change(post.id, (cached) => isEqual(cached.post, post) ? cached : undefined)
  }
}
