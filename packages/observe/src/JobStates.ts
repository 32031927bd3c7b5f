/** The state of the jobs that run in this process, and their metrics. `Jobs.ts` writes it. */
import { type Clock, Effect, type Latch } from "effect"
import * as Metrics from "./Metrics.ts"

/** Times are in milliseconds of `now`. */
export interface State {
  readonly name: string
  readonly everyMillis: number
  readonly due: Latch.Latch
  readonly now: () => number
  /** 0 before the first success. */
  succeededAt: number
  /** Since when a success is expected: the start of the first round after the last one. `Infinity` until then. */
  dueAt: number
  /** The job waits for input, or only for `due`. */
  isIdle: boolean
  /** Failures since the last success, and the last of them that was a warning. */
  failures: number
  warning: { readonly reason: string; readonly isOutage: boolean; readonly at: number } | undefined
}

export const make = (name: string, everyMillis: number, due: Latch.Latch, clock: Clock.Clock): State => ({
  name,
  everyMillis,
  due,
  now: () => clock.currentTimeMillisUnsafe(),
  succeededAt: 0,
  dueAt: Infinity,
  isIdle: false,
  failures: 0,
  warning: undefined
})

const states = new Set<State>()

/** A singleton is among them only on the runner that holds it. */
export const running = (): ReadonlyArray<State> => [...states]

/** Grace before a round counts as overdue, as in the alert rules. */
const graceMillis = 300_000

/** The jobs whose last round failed with a warning, or whose round is long overdue. */
export const failing = (): ReadonlyArray<State> =>
  running().filter(({ dueAt, everyMillis, isIdle, now, warning }) =>
    warning !== undefined || (!isIdle && now() - dueAt > (everyMillis === Infinity ? 0 : 2 * everyMillis) + graceMillis)
  )

/** Reports the job while `rounds` runs. */
export const during = <R>(state: State, rounds: Effect.Effect<never, never, R>): Effect.Effect<never, never, R> =>
  Effect.acquireUseRelease(
    Effect.sync(() => {
      states.add(state)
      // Prometheus sees the first failure only if the counter was 0 before.
      Metrics.jobFailures.at(state.name)
    }),
    () => rounds,
    () => Effect.sync(() => void states.delete(state))
  )

/** Updates the gauges. Those of jobs that have ended disappear. */
export const refresh = (): void => {
  for (const family of [Metrics.jobLastSuccess, Metrics.jobInterval, Metrics.jobOverdue]) family.clear()
  for (const { dueAt, everyMillis, failures, isIdle, name, now, succeededAt } of states) {
    Metrics.jobLastSuccess.at(name).value = (isIdle && failures === 0 ? now() : succeededAt) / 1_000
    Metrics.jobInterval.at(name).value = everyMillis === Infinity ? 0 : everyMillis / 1_000
    Metrics.jobOverdue.at(name).value = isIdle ? 0 : Math.max(0, now() - dueAt) / 1_000
  }
}
