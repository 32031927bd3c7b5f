/** The ranges of records that the loops of repair compare. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { GossipContext } from "./GossipContext.ts"
import { buckets, type GossipKind, type GossipRange } from "./GossipStore.ts"

export const hour = 3_600_000
export const day = 24 * hour

const byId: ReadonlyArray<GossipKind> = [
  "posts",
  "direct",
  "accounts",
  "counts",
  "accountCounts",
  "polls",
  "references"
]
const byBucket: ReadonlyArray<GossipKind> = ["follows", "answers", "blocks", "likes"]

/** Steps that the full scan takes for one turn through the buckets. */
export const turnSteps = 64
const bucketParts = BigInt(turnSteps)

/** Margin for clock differences, and for tombstones that one datacenter deletes before the other. */
const tombstoneMarginMillis = day

/** The ranges of records that can be compared with `origin` at `time`, while new ids are ahead of it by `lead`. */
export const rangesAt = (
  { datacenters: { own }, settings }: GossipContext,
  origin: number,
  time: number,
  lead: number
) => {
  const now = time + lead
  const deletedAfter = time - settings.tombstoneMillis + tombstoneMarginMillis
  const ranges = (kinds: ReadonlyArray<GossipKind>, from: bigint, to: bigint): ReadonlyArray<GossipRange> =>
    from >= to ? [] : kinds.map((kind) => ({ kind, origin, asker: own, from, to, deletedAfter }))
  const days = Math.ceil((now - Snowflake.epochMillis) / day) + 1

  /**
   * Ids created between `oldest` and `newest` milliseconds ago. Records younger than `graceMillis` are left out, since
   * their messages may still be on the way.
   */
  const between = (oldest: number, newest: number) =>
    ranges(byId, Snowflake.floorAt(now - oldest), Snowflake.floorAt(now - Math.max(newest, settings.graceMillis)))

  return {
    days,
    between,
    /**
     * Ids from a clock that is ahead of ours by more than `graceMillis`. Otherwise they would not be compared until our
     * clock reaches them.
     */
    ahead: () => ranges(byId, Snowflake.floorAt(now + settings.graceMillis), Snowflake.floorAt(now + day)),
    /** One step of the full scan: one day of ids, and a part of the buckets. */
    scanStep: (step: number) => {
      const ago = (step % days) * day
      const part = BigInt(step) % bucketParts
      const width = buckets / bucketParts
      return [...between(ago + day, ago), ...ranges(byBucket, part * width, (part + 1n) * width)]
    },
    /** The ids of that step's day. The newest day has no upper limit, since this check is not repeated soon. */
    dayOf: (step: number): readonly [from: bigint, to: bigint] => {
      const ago = (step % days) * day
      return [Snowflake.floorAt(now - ago - day), ago === 0 ? Snowflake.idMax : Snowflake.floorAt(now - ago)]
    },
    /** One range with all records, for each kind. */
    everything: () => [...between(days * day, 0), ...ranges(byBucket, 0n, buckets)]
  }
}
