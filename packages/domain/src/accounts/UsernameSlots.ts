/** Usernames hash to slots. Each slot belongs to one datacenter, which decides who gets the name. */

/** Slots are numbered from 0 to 1023. Never change this number: names would move to other slots. */
export const slotCount = 1_024

/** A range of numbers. Both ends are inclusive. */
export interface Range {
  readonly first: number
  readonly last: number
}

/** The slot of a normalized name (NFKC, case-folded). Hashes its UTF-8 with FNV-1a. */
export const slotOf = (usernameKey: string): number => {
  let hash = 0x811c_9dc5
  for (const byte of new TextEncoder().encode(usernameKey)) hash = Math.imul(hash ^ byte, 0x0100_0193) >>> 0
  // The lowest bits of FNV are the least random, so the upper ones are mixed in.
  return (hash ^ (hash >>> 10) ^ (hash >>> 20)) & (slotCount - 1)
}

/** Splits the slots evenly, in order. With more than `slotCount` datacenters, some get none. */
const split = (count: number): Array<Range> =>
  Array.from({ length: count }, (_, i) => ({
    first: Math.floor((i * slotCount) / count),
    last: Math.floor(((i + 1) * slotCount) / count) - 1
  }))

/** Returns the slots of each datacenter: those given, or an even split if none has any. */
export const rangesOf = (given: ReadonlyArray<ReadonlyArray<Range> | undefined>): ReadonlyArray<ReadonlyArray<Range>> =>
  given.every((ranges) => ranges === undefined)
    ? split(given.length).map((range) => [range])
    : given.map((ranges) => ranges ?? [])

/** Returns the number of each slot's datacenter. It is -1 for a slot without one, which {@link problem} reports. */
export const assign = (given: ReadonlyArray<ReadonlyArray<Range> | undefined>): Int16Array => {
  const slots = new Int16Array(slotCount).fill(-1)
  rangesOf(given).forEach((ranges, i) => {
    for (const { first, last } of ranges) slots.fill(i, first, last + 1)
  })
  return slots
}

/** Checks that each slot has exactly one datacenter. Returns what is wrong, or undefined. */
export const problem = (given: ReadonlyArray<ReadonlyArray<Range> | undefined>): string | undefined => {
  const owners = new Int16Array(slotCount)
  for (const { first, last } of rangesOf(given).flat()) {
    if (first > last) return `the first username slot of ${first}–${last} is above its last`
    for (let slot = first; slot <= last; slot++) owners[slot]!++
  }
  const twice = owners.findIndex((count) => count > 1)
  if (twice !== -1) return `the username slot ${twice} is given twice`
  const free = owners.indexOf(0)
  return free === -1 ? undefined : `the username slot ${free} is given to nobody`
}
