/**
 * 64-bit ids: 42 bits of milliseconds since 2025-01-01, 10 bits of machine, 12 bits of sequence
 * (the layout of `effect/cluster`'s Snowflake, after Twitter's of 2010).
 *
 * An id is a `bigint` in most code and a decimal string for clients. Code that handles millions of ids
 * uses pairs of 32-bit words.
 */

/** 2025-01-01T00:00:00Z, in milliseconds since 1970. */
export const epochMillis = 1_735_689_600_000

/** Machines are numbered 0…1023; sequences within a millisecond 0…4095. */
export const machineMax = 1023
export const sequenceMax = 4095

/** The largest id that fits into Postgres' signed `bigint`. Ids reach this limit in 2094. */
export const idMax = 0x7fff_ffff_ffff_ffffn

const machineShift = 12n
const timeShift = 22n

/** Makes an id from its parts. `millis` is in milliseconds since 1970. */
export const make = (millis: number, machine: number, sequence: number): bigint =>
  (BigInt(millis - epochMillis) << timeShift) | (BigInt(machine) << machineShift) | BigInt(sequence)

/** When the id was generated, in milliseconds since 1970. */
export const millisOf = (id: bigint): number => Number(id >> timeShift) + epochMillis

export const machineOf = (id: bigint): number => Number((id >> machineShift) & 1023n)

export const sequenceOf = (id: bigint): number => Number(id & 4095n)

/** The id with the same time and sequence on another machine. */
export const withMachine = (id: bigint, machine: number): bigint => make(millisOf(id), machine, sequenceOf(id))

/** The lowest possible id at `millis` (since 1970) on any machine. 0 for times before 2025. */
export const floorAt = (millis: number): bigint =>
  millis <= epochMillis ? 0n : BigInt(Math.floor(millis) - epochMillis) << timeShift

/** Parses an id from a client: decimal digits, from 1 to 2^63-1. Returns undefined for anything else. */
export const parse = (text: string): bigint | undefined => {
  if (!/^[0-9]{1,19}$/.test(text)) return undefined
  const id = BigInt(text)
  return id > 0n && id <= idMax ? id : undefined
}

/**
 * A shared buffer to split and join ids, as a `bigint` and as two words. Shifts and masks would allocate another `bigint`
 * each time.
 */
const written = new BigUint64Array(1)
const words = new Uint32Array(written.buffer)
// The position of the upper word, 0 or 1, depends on the machine's byte order.
written[0] = 1n
const highAt = words[0]!
const lowAt = 1 - highAt

/** The upper 32 bits. */
export const high = (id: bigint): number => {
  written[0] = id
  return words[highAt]!
}

/** The lower 32 bits. */
export const low = (id: bigint): number => {
  written[0] = id
  return words[lowAt]!
}

export const fromWords = (hi: number, lo: number): bigint => {
  words[highAt] = hi
  words[lowAt] = lo
  return written[0]!
}
