/** Plan and result of the surge. Both are plain data, since the load generator runs in a separate process. */
import type { Summary } from "../harness/Histogram.ts"
import type { Person } from "../load/Plan.ts"

/**
 * The first three are the priorities of requests (`packages/front/src/admission/Admission.ts`). `new` is a home
 * timeline over a new connection.
 */
export const kinds = ["core", "normal", "extra", "new"] as const
export type Kind = (typeof kinds)[number]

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
  readonly only?: Kind
  readonly seed: number
}

/** Requests that were planned for one second or phase. */
export interface Tally {
  readonly good: number
  /** Answers with status 503. */
  readonly refused: number
  /** Other answers, broken connections, and requests that were never sent. */
  readonly failed: number
  /** Milliseconds from the planned time of sending to the last byte of a good answer. */
  readonly latency: Summary
}

export type Tallies = Readonly<Record<Kind, Tally>>

export interface SurgeResult {
  readonly phases: ReadonlyArray<Tallies>
  readonly seconds: ReadonlyArray<Tallies>
  /** Share of one core that the generator used. */
  readonly generatorCpu: number
}
