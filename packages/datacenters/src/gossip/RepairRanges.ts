/**
 * The ranges of records that repair compares, and when. Time is divided into ticks of `repairMillis`. The ranges of a
 * tick depend only on its number, so all datacenters compare the same ones at the same time, and share their scans.
 * Comments give times for the default of 15 s.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { GossipContext } from "./GossipContext.ts"
import { buckets, type GossipKind, type GossipRange } from "./GossipStore.ts"

export const minute = 60_000
export const hour = 60 * minute
const day = 24 * hour

/** The owner lists the edits and deletions of these records, so they need no frequent comparison. */
const postKinds: ReadonlyArray<GossipKind> = ["posts", "direct", "references"]
const counterKinds: ReadonlyArray<GossipKind> = ["counts", "accountCounts", "polls"]
const byId: ReadonlyArray<GossipKind> = [...postKinds, "accounts", ...counterKinds]
const byBucket: ReadonlyArray<GossipKind> = ["follows", "answers", "blocks", "likes"]

/** Busy counters differ at any moment, since they are sent only now and then. So their difference is no sign of a loss. */
export const isCounter = ({ kind }: GossipRange): boolean => counterKinds.includes(kind)

/** One turn through the buckets takes this many steps. */
export const turnSteps = 64
/** A turn takes 48 minutes. */
const ticksPerStep = 3

export const hourTicks = 240

/** Each day of ids is compared once in this many ticks, which is 20 hours. */
export const cycleTicks = 4_800
/** Has no factor in common with `cycleTicks`. It spreads the recent days, which have most rows, over the cycle. */
const dayStride = 1_237

/** Margin for clock differences, and for tombstones that one datacenter deletes before the other. */
const tombstoneMarginMillis = day

export type Ids = readonly [from: bigint, to: bigint]

/** The ranges of records that can be compared with `origin` when new ids have the time `now`, ahead of the clock by `lead`. */
export const rangesAt = (
  { datacenters: { own }, settings }: GossipContext,
  origin: number,
  now: number,
  lead: number
) => {
  const { graceMillis, repairMillis, tombstoneMillis } = settings
  const deletedAfter = now - lead - tombstoneMillis + tombstoneMarginMillis
  const ranges = (kinds: ReadonlyArray<GossipKind>, [from, to]: Ids): ReadonlyArray<GossipRange> =>
    from >= to ? [] : kinds.map((kind) => ({ kind, origin, asker: own, from, to, deletedAfter }))
  const days = Math.ceil((now - Snowflake.epochMillis) / day) + 1
  const tick = Math.floor(now / repairMillis)
  const every = (ticks: number, due: ReadonlyArray<GossipRange>) => tick % ticks === 0 ? due : []

  /** The messages of younger records may still be on the way. */
  const settled = now - graceMillis
  const idsOf = (from: number, to: number): Ids => [Snowflake.floorAt(from), Snowflake.floorAt(Math.min(to, settled))]
  const aged = (oldest: number, newest: number): Ids => idsOf(settled - oldest, settled - newest)
  const bucketsOf = (step: number) => {
    const [part, width] = [BigInt(step % turnSteps), buckets / BigInt(turnSteps)]
    return ranges(byBucket, [part * width, (part + 1n) * width])
  }

  /** Compares each id once more, between `ticks` and twice as many after it has settled. */
  const again = (ticks: number) =>
    every(ticks, ranges([...postKinds, ...counterKinds], aged(2 * ticks * repairMillis, ticks * repairMillis)))

  /** For records whose changes nobody lists. */
  const windows = (kinds: ReadonlyArray<GossipKind>) => [
    ...ranges(kinds, aged(10 * minute, 0)),
    ...every(4, ranges(kinds, aged(2 * hour, 10 * minute))),
    ...every(hourTicks, ranges(kinds, aged(26 * hour, 2 * hour)))
  ]

  const dueDays: Array<Ids> = []
  for (let due = tick % cycleTicks * dayStride % cycleTicks; due < days; due += cycleTicks) {
    dueDays.push(idsOf(Snowflake.epochMillis + due * day, Snowflake.epochMillis + (due + 1) * day))
  }

  return {
    days,
    /**
     * The ids that have settled since the last tick, and those from a clock that is ahead of ours. They are compared
     * again after a minute and after four, for late commits and for clocks that are behind.
     */
    recent: [
      ...ranges([...postKinds, ...counterKinds], aged(repairMillis, 0)),
      ...ranges(byId, [Snowflake.floorAt(now + graceMillis), Snowflake.floorAt(now + day)]),
      ...windows(["accounts"]),
      ...again(4),
      ...again(16)
    ],
    /** The days of ids that are part of `older`. */
    dueDays,
    /** The ranges that may take long. */
    older: [
      ...again(hourTicks),
      ...every(hourTicks, ranges(counterKinds, aged(26 * hour, 0))),
      ...every(ticksPerStep, bucketsOf(Math.floor(tick / ticksPerStep))),
      ...dueDays.flatMap((ids) => ranges(byId, ids))
    ],
    /** Where to look for edits and deletions, if the origin does not list them. */
    postWindows: () => windows(postKinds),
    ofPost: (id: bigint) => ranges(postKinds, [id, id + 1n]),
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
