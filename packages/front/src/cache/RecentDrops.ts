/**
 * Tells whether a like count may be stale. Messages and loads can arrive out of order, and counters have no version. But
 * while a count only rises, the higher count is the newer count. An unlike drops the cached post. So a count may be stale
 * only if its post was dropped after the count's commit may have begun.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Limits from "@rookery/domain/Limits"

export interface RecentDrops {
  readonly add: (post: bigint) => void
  readonly addAll: () => void
  /** `since` is in milliseconds since 1970, by the writer's clock. */
  readonly hasSince: (post: bigint, since: number) => boolean
}

/** The size of the hash table with the times of drops, a prime. A collision only causes an extra drop. */
const slotCount = 16_381

const slotOf = (id: bigint): number => (Snowflake.high(id) + Snowflake.low(id)) % slotCount

export const make = (): RecentDrops => {
  const droppedAt = new Float64Array(slotCount)
  return {
    add: (post) => void (droppedAt[slotOf(post)] = Date.now()),
    addAll: () => void droppedAt.fill(Date.now()),
    hasSince: (post, since) => droppedAt[slotOf(post)]! >= since - Limits.clockSkewMillisMax
  }
}
