/**
 * A circuit breaker. While the breaker is open, calls of a dependency fail at once instead of waiting for a timeout.
 * Decision 153 says why we do not use Effect's breaker.
 */
import { Cause, Data, Effect, Exit } from "effect"
import * as Metrics from "./Metrics.ts"

/** The call was not sent. */
export class BreakerOpen extends Data.TaggedError("BreakerOpen")<{ readonly dependency: string }> {
  override get message(): string {
    return `the circuit breaker for ${this.dependency} is open`
  }
}

export interface Breaker {
  readonly isOpen: () => boolean
  /** Opens or closes the breaker, for code with a separate probe of the dependency. */
  readonly setOpen: (isOpen: boolean) => void
  /** Counts a call that is not sent, and returns the error. */
  readonly refuse: () => BreakerOpen
  /**
   * Runs a call, unless the breaker refuses. An open breaker lets trial calls through, and the first success closes the
   * breaker. `isFailure` says whether an error counts towards opening. Other errors and interruptions change nothing.
   */
  readonly guard: <A, E, R>(
    call: Effect.Effect<A, E, R>,
    isFailure: (error: E) => boolean
  ) => Effect.Effect<A, E | BreakerOpen, R>
}

/** Failures in a row that open a breaker. */
const failuresMin = 5
/**
 * Time after which the next trial starts although the last trial has not ended, in milliseconds. A trial that hangs
 * must not delay recovery.
 */
const trialMillis = 250

/** `dependency` is the label in the metrics; several breakers may share a label. `now` returns milliseconds. */
export const make = (dependency: string, now: () => number = () => performance.now()): Breaker => {
  const openCount = Metrics.breakersOpen.at(dependency)
  const openings = Metrics.breakerOpenings.at(dependency)
  const refusals = Metrics.breakerRefused.at(dependency)
  const refusal = new BreakerOpen({ dependency })
  let isOpen = false
  let failures = 0
  /** The latest trial call, while in flight. */
  let trial: { readonly since: number } | undefined

  const setOpen = (to: boolean): void => {
    failures = 0
    if (to === isOpen) return
    isOpen = to
    openCount.value += to ? 1 : -1
    if (to) openings.value++
  }
  const refuse = (): BreakerOpen => {
    refusals.value++
    return refusal
  }
  const guard = <A, E, R>(call: Effect.Effect<A, E, R>, isFailure: (error: E) => boolean) =>
    Effect.suspend((): Effect.Effect<A, E | BreakerOpen, R> => {
      if (isOpen && trial !== undefined && now() - trial.since < trialMillis) return Effect.fail(refuse())
      const ownTrial = isOpen ? { since: now() } : undefined
      trial = ownTrial
      // After a pause of this process, all calls under way time out together. So only a call that began after a failure
      // opens the breaker.
      const mayOpen = failures > 0
      return Effect.onExit(call, (exit) => {
        if (trial === ownTrial) trial = undefined
        if (Exit.isSuccess(exit)) setOpen(false)
        else if (exit.cause.reasons.some((reason) => Cause.isFailReason(reason) && isFailure(reason.error))) failures++
        if (mayOpen && failures >= failuresMin) setOpen(true)
        return Effect.void
      })
    })
  return { isOpen: () => isOpen, setOpen, refuse, guard }
}
