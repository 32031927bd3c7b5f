/**
 * Ids for imported accounts and posts, which sort by their original times. Ids begin with 2025, so all earlier times
 * share its first 20 days, one second to a millisecond. No server minted ids in those days.
 */
import * as RecentKeys from "../structures/RecentKeys.ts"
import * as Snowflake from "./Snowflake.ts"

/** The time that an id gets for an original time. Both are in milliseconds since 1970. */
const idMillisOf = (millis: number): number => Math.max(millis, Snowflake.epochMillis + Math.floor(millis / 1000))

/** The lowest id of what was made at this time or later, imported or not. */
export const floorAt = (millis: number): bigint => Snowflake.floorAt(idMillisOf(millis))

/** The original time of an id, in milliseconds since 1970. Before 21 January 2025 it is cut to whole seconds. */
export const millisOf = (id: bigint): number => {
  const millis = Snowflake.millisOf(id)
  return Math.min(millis, (millis - Snowflake.epochMillis) * 1000)
}

/** The earliest original time whose ids are above this id, on every machine. */
export const after = (id: bigint): number => millisOf(Snowflake.floorAt(Snowflake.millisOf(id) + 1))

const sequences = Snowflake.sequenceMax + 1
const rememberedMax = 10_000

/**
 * Returns a function that proposes an id for a time. Ids for the same time ascend from the sequence `first`, and go on
 * in the next millisecond. Somebody may have had the machine at that time, so the caller checks that an id is free.
 */
export const make = (machine: number, first: number): (millis: number) => bigint => {
  const next = new Map<number, number>()
  return (millis) => {
    const at = idMillisOf(millis)
    const place = next.get(at) ?? first
    RecentKeys.put(next, at, place + 1, rememberedMax)
    return Snowflake.make(at + Math.floor(place / sequences), machine, place % sequences)
  }
}

/**
 * Like {@link make}, where the order within one time does not matter. It uses all ids of a millisecond before it goes on,
 * since an account has its time only in its id.
 */
export const makeUnordered = (machine: number, first: number): (millis: number) => bigint => {
  const propose = make(machine, 0)
  return (millis) => {
    const id = propose(millis)
    return Snowflake.make(Snowflake.millisOf(id), machine, (Number(id % BigInt(sequences)) + first) % sequences)
  }
}
