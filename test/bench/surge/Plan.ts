/** Plan and result of the surge. Both are plain data, since the load generator runs in a separate process. */
import type { Summary } from "../harness/Histogram.ts"
import type { Person } from "../load/Plan.ts"

/**
 * The first three are the priorities of requests (`packages/front/src/admission/Admission.ts`). `new` is a home
 * timeline over a new connection.
 */
export const kinds = ["core", "normal", "extra", "new"] as const
export type Kind = (typeof kinds)[number]

/** A later answer is of no use to anybody. */
export const goodMillisMax = 2_000

/** The mix of a day on the hot data set. Threads, likes and replies are those of one of `posts`. */
export interface Day {
  readonly posts: ReadonlyArray<string>
}

/** A part of the run with a fixed rate. */
export interface Phase {
  readonly name: string
  /** Requests per second, at random times that do not depend on the server. */
  readonly rate: number
  readonly seconds: number
}

export interface SurgePlan {
  readonly port: number
  readonly people: ReadonlyArray<Person>
  readonly phases: ReadonlyArray<Phase>
  readonly connections: number
  /** Only sends requests of these kinds. */
  readonly only?: Kind | "home"
  readonly day?: Day
  readonly seed: number
}

/** Requests that were planned for one second or phase. */
export interface Tally {
  readonly good: number
  /** Those of `good` that took longer than `goodMillisMax`. */
  readonly late: number
  /** Answers with status 503. */
  readonly refused: number
  /** Other answers, broken connections, and requests that were never sent. */
  readonly failed: number
  /** Milliseconds from the planned time of sending to the last byte of a good answer. */
  readonly latency: Summary
}

/** `home` is the part of `core` that reads the home timeline. */
export type Tallies = Readonly<Record<Kind | "home", Tally>>

export const inTime = ({ good, late }: Tally): number => good - late

/** Answers that came in time, without those over new connections. */
export const goodOf = ({ core, extra, normal }: Tallies): number => inTime(core) + inTime(normal) + inTime(extra)

export interface SurgeResult {
  readonly phases: ReadonlyArray<Tallies>
  readonly seconds: ReadonlyArray<Tallies>
  /** Share of one core that the generator used. */
  readonly generatorCpu: number
}
