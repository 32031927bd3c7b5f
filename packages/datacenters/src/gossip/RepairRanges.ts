/**
 * The ranges of records that repair compares, and when. The origin's time is divided into ticks of `repairMillis`. The
 * ranges of a tick depend only on its time, so all datacenters compare the same ones, and share their scans.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { GossipContext, GossipSettings } from "./GossipContext.ts"
import { buckets, type GossipKind, type GossipRange } from "./GossipStore.ts"

export const minute = 60_000
export const hour = 60 * minute
export const day = 24 * hour

/** Clocks that differ by at most this count as the same. */
export const skewMillisMax = ({ graceMillis }: GossipSettings): number => graceMillis / 5

/** The owner lists the changes of these records, so they need no frequent comparison. Each kind reads the post's row. */
export const listedKinds: ReadonlyArray<GossipKind> = ["posts", "direct", "references", "polls"]
const countKinds: ReadonlyArray<GossipKind> = ["counts", "accountCounts"]
const byId: ReadonlyArray<GossipKind> = [...listedKinds, "accounts", ...countKinds]
const byBucket: ReadonlyArray<GossipKind> = ["follows", "answers", "blocks", "likes"]

/** Busy counters differ at any moment, since they are sent only now and then. So their difference is no sign of a loss. */
export const isCounter = ({ kind }: GossipRange): boolean => kind === "polls" || countKinds.includes(kind)

/** One turn through the buckets takes this many steps, and 48 minutes. */
export const turnSteps = 64
const stepMillis = 45_000

/** Each day of ids has one of this many slots, and so is compared every 20 hours. */
const cycleSlots = 4_800
const slotMillis = 15_000
/** Has no factor in common with `cycleSlots`. It spreads the recent days, which have most rows, over the cycle. */
const dayStride = 1_237

/** Margin for clock differences, and for tombstones that one datacenter deletes before the other. */
const tombstoneMarginMillis = day

export type Ids = readonly [from: bigint, to: bigint]

/** What a loop knows when it reaches a tick. Times are those of the origin's ids. */
export interface Standing {
  /** The time now. It is later than the tick while the loop catches up. */
  readonly present: number
  /** The last time at which posts may have changed without being in the origin's list. */
  readonly unlistedAt: number
}

/** The ranges of records that can be compared with `origin` when new ids have the time `now`, ahead of the clock by `lead`. */
export const rangesAt = (
  { datacenters: { own }, settings }: GossipContext,
  origin: number,
  now: number,
  lead: number
) => {
  const { graceMillis, repairMillis, tombstoneMillis } = settings
  // Rounded, since all askers must name the same time.
  const deletedAfter = now - Math.round(lead / hour) * hour - tombstoneMillis + tombstoneMarginMillis
  const ranges = (kinds: ReadonlyArray<GossipKind>, [from, to]: Ids): ReadonlyArray<GossipRange> =>
    from >= to ? [] : kinds.map((kind) => ({ kind, origin, asker: own, from, to, deletedAfter }))
  const days = Math.ceil((now - Snowflake.epochMillis) / day) + 1

  /** The messages of younger records may still be on the way. */
  const settled = now - graceMillis
  const aged = (oldest: number, newest: number): Ids => [
    Snowflake.floorAt(settled - oldest),
    Snowflake.floorAt(settled - newest)
  ]
  const bucketsOf = (step: number) => {
    const [part, width] = [BigInt(step % turnSteps), buckets / BigInt(turnSteps)]
    return ranges(byBucket, [part * width, (part + 1n) * width])
  }

  /** Numbers the periods of this length that have begun since the last tick. */
  const begun = (period: number): ReadonlyArray<number> => {
    const last = Math.floor((now - repairMillis) / period)
    return Array.from({ length: Math.floor(now / period) - last }, (_, i) => last + 1 + i)
  }

  /** Compares each id once: in the first period that begins at least `delay` after the id has settled. */
  const once = (kinds: ReadonlyArray<GossipKind>, period: number, delay: number) => {
    const newest = now % period + delay
    return ranges(kinds, aged(newest + begun(period).length * period, newest))
  }

  /** A loop that catches up leaves out what it will repeat anyway. */
  const isDue = (period: number, { present }: Standing): boolean =>
    begun(period).length > 0 && present < now + Math.max(period, repairMillis)

  /** Compares accounts in each period. Posts join them if they may have changed unlisted since the last one. */
  const window = (ids: Ids, period: number, standing: Standing) => {
    const isUnlisted = standing.unlistedAt >= now - Math.max(period, repairMillis)
    return isDue(period, standing) ? ranges(isUnlisted ? [...listedKinds, "accounts"] : ["accounts"], ids) : []
  }

  /** Leaves out the newest hours, so that the cycle reads a post only once on its first day. */
  const dueDays = begun(slotMillis).flatMap((slot) => {
    const found: Array<Ids> = []
    for (let due = slot % cycleSlots * dayStride % cycleSlots; due < days; due += cycleSlots) {
      const from = Snowflake.epochMillis + due * day
      found.push([Snowflake.floorAt(from), Snowflake.floorAt(Math.min(from + day, now - 5 * hour))])
    }
    return found
  })

  const lastDay = aged(26 * hour, 0)

  return {
    days,
    /** The ids that have settled since the last tick. Posts are compared twice more, for late commits. */
    newest: (standing: Standing) => [
      ...once([...listedKinds, ...countKinds], repairMillis, 0),
      ...once(listedKinds, slotMillis, slotMillis),
      ...once(listedKinds, slotMillis, 2 * slotMillis),
      ...window(aged(10 * minute, 0), repairMillis, standing)
    ],
    /** Ids from a clock that is ahead. */
    ahead: () => ranges(byId, [Snowflake.floorAt(now + graceMillis), Snowflake.floorAt(now + day)]),
    lastHours: (standing: Standing) => window(aged(2 * hour, 10 * minute), Math.min(4 * repairMillis, hour), standing),
    /** What is compared about once an hour. */
    hourly: (standing: Standing) => [
      ...begun(stepMillis).slice(-turnSteps).flatMap(bucketsOf),
      ...once(listedKinds, hour, hour),
      ...window(aged(26 * hour, 2 * hour), hour, standing),
      ...isDue(hour, standing) ? ranges(countKinds, lastDay) : []
    ],
    /** The ids of the polls whose versions are due. */
    duePolls: (standing: Standing): Ids | undefined => isDue(hour, standing) ? lastDay : undefined,
    dueDays,
    ofDays: () => dueDays.flatMap((ids) => ranges(byId, ids)),
    /** Few small ranges with these posts: one of each kind for each minute. */
    around: (posts: ReadonlyArray<bigint>, kinds = listedKinds) => {
      const sorted = posts.toSorted((a, b) => Number(a - b))
      const groups = Map.groupBy(sorted, (id) => Math.floor(Snowflake.millisOf(id) / minute))
      return [...groups.values()].flatMap((ids) => ranges(kinds, [ids[0]!, ids.at(-1)! + 1n]))
    },
    /** One step of a full scan: one day of ids, from the newest one back, and a part of the buckets. */
    scanStep: (step: number) => [...ranges(byId, aged((step % days + 1) * day, step % days * day)), ...bucketsOf(step)],
    /** The ids of that step's day. The newest day has no upper limit, since this check is not repeated soon. */
    dayOf: (step: number): Ids => {
      const [from, to] = aged((step % days + 1) * day, step % days * day)
      return [from, step % days === 0 ? Snowflake.idMax : to]
    },
    /** One range with all records, for each kind. */
    everything: () => [...ranges(byId, aged(days * day, 0)), ...ranges(byBucket, [0n, buckets])]
  }
}

export type Ranges = ReturnType<typeof rangesAt>

/**
 * Cuts a range at `id`, and at the five-minute marks around it. Askers with almost the same `id` then differ only in
 * two small parts.
 */
export const cutAt = (range: GossipRange, id: bigint): ReadonlyArray<GossipRange> => {
  if (id <= range.from || id >= range.to) return [range]
  const mark = Math.floor(Snowflake.millisOf(id) / (5 * minute)) * 5 * minute
  const cuts = new Set([Snowflake.floorAt(mark), id, Snowflake.floorAt(mark + 5 * minute)])
  const bounds = [range.from, ...[...cuts].filter((cut) => cut > range.from && cut < range.to), range.to]
  return bounds.slice(1).map((to, i) => ({ ...range, from: bounds[i]!, to }))
}
