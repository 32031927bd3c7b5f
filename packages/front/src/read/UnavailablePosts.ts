/** Remembers posts of other datacenters that exist but could not be loaded just now. They are requested again soon. */
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"

/** How long to wait before such a post is requested again, in milliseconds. */
export const retryMillis = 1_000
/**
 * Remember unavailable posts longer than the retry interval. A reader who misses a post at the end of the interval
 * still learns why.
 */
const rememberedMillis = 2 * retryMillis
const unavailableMax = 4_096

export interface UnavailablePosts {
  readonly has: (id: bigint) => boolean
  /** Records the outcome of a load: `unavailable` lists those of the `asked` posts that could not be loaded. */
  readonly record: (asked: ReadonlyArray<bigint>, unavailable: ReadonlyArray<bigint>) => void
  /** Records a repost or a comment. It is unavailable for as long as the reposted post or the root is. */
  readonly recordRepost: (id: bigint, target: bigint) => void
}

export const make = (now: () => number = () => performance.now()): UnavailablePosts => {
  /** When each post stops counting as unavailable. */
  const until = new Map<bigint, number>()
  const reposts = new Map<bigint, { readonly target: bigint; readonly until: number }>()
  const isUnavailable = (id: bigint): boolean => (until.get(id) ?? 0) > now()
  const isRepostOfUnavailable = (id: bigint): boolean => {
    const repost = reposts.get(id)
    // A deleted repost is not recorded again, so its entry expires soon.
    return repost !== undefined && repost.until > now() && isUnavailable(repost.target)
  }
  return {
    has: (id) => until.size > 0 && (isUnavailable(id) || isRepostOfUnavailable(id)),
    record: (asked, unavailable) => {
      for (const id of asked) until.delete(id)
      for (const id of unavailable) RecentKeys.put(until, id, now() + rememberedMillis, unavailableMax)
    },
    recordRepost: (id, target) => {
      if (isUnavailable(target)) {
        RecentKeys.put(reposts, id, { target, until: now() + rememberedMillis }, unavailableMax)
      }
    }
  }
}
