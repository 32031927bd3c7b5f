/**
 * Generates ids under a machine lease, which a store grants. Mutable, synchronous, owned by one process.
 *
 * Ids always rise, even if the clock goes back or the machine changes.
 * Two holders of one machine never generate the same id, because of the high water: a holder stays above the
 * previous holder's high water and never exceeds its own. The lease's expiry alone would not guarantee that.
 *
 * All processes share the account machines (decision 217). There, a sequence begins with the last 4 bits of the leased
 * machine, and goes on with the lease's part, if it has one. So the lease protects these ids too.
 */
import * as Snowflake from "./Snowflake.ts"

/** A shared machine has this many holders, each with its own range of sequences: 256 ids in a millisecond. */
export const parts = 16
const partLength = (Snowflake.sequenceMax + 1) / parts

/** So many consecutive machines can be leased for the same account machines. Each has 256 of their sequences. */
export const processMachinesMax = 16

/** All times are in milliseconds since 1970, on the same clock as `now` of `next`. */
export interface Lease {
  readonly machine: number
  /** Which of the machine's `parts` it has. Without one, it has all sequences. */
  readonly part?: number | undefined
  /** The machines that belong to accounts, and on which the holder may generate ids too. */
  readonly accountMachines?: ReadonlyArray<number> | undefined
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
  /** Time, machine and sequence of the newest id. */
  lastMillis: number
  machine: number
  sequence: number
}

/**
 * Why there is no id now.
 * - `Wait`: this millisecond has no higher id on the machine; try again in `millis`.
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
  machine: Snowflake.machineMax,
  sequence: Snowflake.sequenceMax
})

/** Sets a renewed or a new lease. After a change of machine, the next id has a later millisecond. */
export const grant = (generator: IdGenerator, lease: Lease): void => {
  const isRenewal = generator.lease?.machine === lease.machine && generator.lease.part === lease.part
  generator.lease = lease
  if (isRenewal) return
  generator.lastMillis = Math.max(generator.lastMillis, lease.startAbove)
  generator.machine = Snowflake.machineMax
  generator.sequence = Snowflake.sequenceMax
}

/** Removes the lease, since another process holds it now. There are no ids until the next `grant`. */
export const revoke = (generator: IdGenerator): void => {
  generator.lease = undefined
}

/** An account machine, or undefined for the leased machine. */
export type Wanted = number | undefined

const machineFor = (lease: Lease, wanted: Wanted): number =>
  wanted !== undefined && lease.accountMachines?.includes(wanted) === true ? wanted : lease.machine

/** The number of ids that the lease allows in a millisecond on a machine: 4,096, 256 or 16. */
const lengthOn = (lease: Lease, machine: number): number =>
  (lease.part === undefined ? Snowflake.sequenceMax + 1 : partLength) /
  (machine === lease.machine ? 1 : processMachinesMax)

const firstSequenceOn = (lease: Lease, machine: number): number =>
  (machine === lease.machine ? 0 : lease.machine % processMachinesMax * partLength) +
  (lease.part ?? 0) * lengthOn(lease, machine)

export const next = (generator: IdGenerator, now: number, wanted?: Wanted): bigint | Refusal => {
  const { lease } = generator
  if (lease === undefined || now >= lease.expiresAt) return leaseOver
  const time = now + leadAt(lease, now)
  const machine = machineFor(lease, wanted)
  let millis = Math.max(Math.floor(time), generator.lastMillis)
  let sequence = firstSequenceOn(lease, machine)
  const last = sequence + lengthOn(lease, machine) - 1
  if (millis === generator.lastMillis && machine <= generator.machine) {
    if (machine === generator.machine && generator.sequence < last) sequence = generator.sequence + 1
    else {
      const wait = millis + 1 - time
      if (wait <= waitMillisMax) return { _tag: "Wait", millis: wait }
      millis++
    }
  }
  if (millis > lease.highWater || millis > lastMillisMax) return aboveHighWater
  generator.lastMillis = millis
  generator.machine = machine
  generator.sequence = sequence
  return Snowflake.make(millis, machine, sequence)
}

/** Ids that are being generated, each at the position of its wanted machine. */
export interface Batch {
  readonly wanted: ReadonlyArray<Wanted>
  readonly ids: Array<bigint>
  /** The positions that have no id yet. The last one is next. */
  readonly open: Array<number>
}

/**
 * Orders the work so that it takes few milliseconds: in each, the machines ascend, and get as many ids as they allow.
 * The ids of one machine keep their order.
 */
export const batchOf = ({ lease }: IdGenerator, wanted: ReadonlyArray<Wanted>): Batch => {
  const counts = new Map<number, number>()
  const ranks = wanted.map((one) => {
    if (lease === undefined) return 0
    const machine = machineFor(lease, one)
    const earlier = counts.get(machine) ?? 0
    counts.set(machine, earlier + 1)
    return Math.floor(earlier / lengthOn(lease, machine)) * (Snowflake.machineMax + 1) + machine
  })
  return { wanted, ids: wanted.map(() => 0n), open: [...wanted.keys()].sort((a, b) => ranks[b]! - ranks[a]! || b - a) }
}

/** Generates the missing ids. Returns the reason if it must stop earlier. */
export const fill = (generator: IdGenerator, { ids, open, wanted }: Batch, now: () => number): Refusal | undefined => {
  while (open.length > 0) {
    const id = next(generator, now(), wanted[open.at(-1)!])
    if (typeof id !== "bigint") return id
    ids[open.pop()!] = id
  }
  return undefined
}
