/** Estimates the database's time between two answers of the lease store. */
import type { Lease } from "@rookery/domain/ids/IdGenerator"
import type { Clock } from "effect"
import type { MachineLease } from "./LeaseStore.ts"

/** The same moment on both clocks of this process, in milliseconds. */
interface ClockReading {
  readonly monotonic: number
  readonly wall: number
}

export interface LeaseClock {
  readonly read: () => ClockReading
  /** When the last answer came, and the database's time in it. */
  lastAnswer: (ClockReading & { readonly database: number }) | undefined
}

/**
 * The monotonic clock stops while the machine is suspended; the wall clock does not. If they differ by more than this,
 * in milliseconds, the database's time is unknown until the next answer.
 */
const suspensionMillis = 1_000

export const make = (
  clock: Pick<Clock.Clock, "monotonicTimeNanosUnsafe" | "currentTimeMillisUnsafe">
): LeaseClock => ({
  read: () => ({
    monotonic: Number(clock.monotonicTimeNanosUnsafe() / 1_000n) / 1_000,
    wall: clock.currentTimeMillisUnsafe()
  }),
  lastAnswer: undefined
})

/**
 * Sets the clock from an answer to a request that was sent at `asked`. Returns the lease in this clock's time. The
 * answer may be as old as the call was long. So this clock is never ahead of the database's, and the lease ends that
 * much earlier.
 */
export const synchronize = (self: LeaseClock, asked: ClockReading, lease: MachineLease): Lease => {
  const now = self.read()
  self.lastAnswer = { ...now, database: lease.databaseNow }
  return {
    machine: lease.machine,
    ...lease.part !== undefined && { part: lease.part },
    ...lease.lead !== undefined && { lead: { millis: lease.lead, at: lease.databaseNow } },
    startAbove: lease.startAbove,
    highWater: lease.highWater,
    expiresAt: lease.expiresAt - (now.monotonic - asked.monotonic)
  }
}

/** Milliseconds since 1970 by the database's clock. Infinite, and so after every lease, if the time is unknown. */
export const now = (self: LeaseClock): number => {
  if (self.lastAnswer === undefined) return Number.POSITIVE_INFINITY
  const { monotonic, wall } = self.read()
  const elapsed = monotonic - self.lastAnswer.monotonic
  const isSuspended = wall - self.lastAnswer.wall > elapsed + suspensionMillis
  return isSuspended ? Number.POSITIVE_INFINITY : self.lastAnswer.database + elapsed
}
