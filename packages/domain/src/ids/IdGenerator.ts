/**
 * Generates ids under a machine lease, which a store grants. Mutable, synchronous, owned by one process.
 *
 * Ids always rise, even if the clock goes back or the machine changes.
 * Two holders of one machine never generate the same id, because of the high water: a holder stays above the
 * previous holder's high water and never exceeds its own. The lease's expiry alone would not guarantee that.
 */
import * as Snowflake from "./Snowflake.ts"

/** A shared machine has this many holders, each with its own range of sequences: 256 ids in a millisecond. */
export const parts = 16
const partLength = (Snowflake.sequenceMax + 1) / parts

/** All times are in milliseconds since 1970, on the same clock as `now` of `next`. */
export interface Lease {
  readonly machine: number
  /** Which of the machine's `parts` it has. Without one, it has all sequences. */
  readonly part?: number | undefined
  /** The previous holder's high water. All ids have a later time. */
  readonly startAbove: number
  /** The latest time that an id may have. */
  readonly highWater: number
  /** From this time on, another process may hold the lease. */
  readonly expiresAt: number
  /** Set while ids run ahead of the clock: by `millis` at the time `at`. */
  readonly lead?: { readonly millis: number; readonly at: number } | undefined
}

/**
 * How far ids are ahead of the clock at `now`. Their time runs at half speed until the clock has caught up. If it stood
 * still, the ids of two processes would sort by machine.
 */
export const leadAt = ({ lead }: Lease, now: number): number =>
  lead === undefined ? 0 : Math.max(0, lead.millis - (now - lead.at) / 2)

export interface IdGenerator {
  lease: Lease | undefined
  /** Time and sequence of the newest id. */
  lastMillis: number
  sequence: number
}

/**
 * Why there is no id now.
 * - `Wait`: this millisecond has no ids left; try again in `millis`.
 * - `AboveHighWater`: the lease must be renewed first, with a higher high water.
 * - `LeaseOver`: there is no lease, or it has expired.
 */
export type Refusal =
  | { readonly _tag: "Wait"; readonly millis: number }
  | { readonly _tag: "AboveHighWater" }
  | { readonly _tag: "LeaseOver" }

/**
 * The longest wait that `next` asks for, in milliseconds. If the clock is further behind the newest id, somebody set it
 * back. Then ids continue from the newest one, ahead of the clock, so that callers need not wait.
 */
export const waitMillisMax = 50

/** The last millisecond whose ids fit into Postgres' `bigint`, in 2094. */
const lastMillisMax = Snowflake.millisOf(Snowflake.idMax)

const aboveHighWater: Refusal = { _tag: "AboveHighWater" }
const leaseOver: Refusal = { _tag: "LeaseOver" }

export const make = (): IdGenerator => ({
  lease: undefined,
  lastMillis: Snowflake.epochMillis,
  sequence: Snowflake.sequenceMax
})

/** Sets a renewed or a new lease. After a change of machine, the next id has a later millisecond. */
export const grant = (generator: IdGenerator, lease: Lease): void => {
  const isRenewal = generator.lease?.machine === lease.machine && generator.lease.part === lease.part
  generator.lease = lease
  if (isRenewal) return
  generator.lastMillis = Math.max(generator.lastMillis, lease.startAbove)
  generator.sequence = Snowflake.sequenceMax
}

/** Removes the lease, since another process holds it now. There are no ids until the next `grant`. */
export const revoke = (generator: IdGenerator): void => {
  generator.lease = undefined
}

export const next = (generator: IdGenerator, now: number): bigint | Refusal => {
  const { lease } = generator
  if (lease === undefined || now >= lease.expiresAt) return leaseOver
  const time = now + leadAt(lease, now)
  let millis = Math.max(Math.floor(time), generator.lastMillis)
  let sequence = (lease.part ?? 0) * partLength
  const last = lease.part === undefined ? Snowflake.sequenceMax : sequence + partLength - 1
  if (millis === generator.lastMillis) {
    if (generator.sequence < last) sequence = generator.sequence + 1
    else {
      const wait = millis + 1 - time
      if (wait <= waitMillisMax) return { _tag: "Wait", millis: wait }
      millis++
    }
  }
  if (millis > lease.highWater || millis > lastMillisMax) return aboveHighWater
  generator.lastMillis = millis
  generator.sequence = sequence
  return Snowflake.make(millis, lease.machine, sequence)
}
