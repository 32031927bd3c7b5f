/** Rate limits that all processes share: how often each key may be used in a time window. */
import type * as RateWindows from "@rookery/domain/structures/RateWindows"
import { Context, type Effect } from "effect"

export interface Rule {
  /** Part of the keys in the store; unique among all rules. */
  readonly name: string
  /** Uses in one window, at least 1. */
  readonly limit: number
  /** Whole seconds. A window begins with the first use. */
  readonly windowSeconds: number
}

export interface Usage {
  /** Whether this use was within the limit. */
  readonly isAllowed: boolean
  readonly limit: number
  readonly remaining: number
  /** When the window ends, in milliseconds since 1970. */
  readonly resetAt: number
}

/** Never fails: while the shared store is down, each process counts locally. */
export interface Limiter {
  /** Counts one use. */
  readonly take: (key: string) => Effect.Effect<Usage>
  /**
   * Counts one use without a call to the shared store, if possible. If the result is undefined, nothing was counted,
   * and the caller must call `take`.
   */
  readonly takeLocally: (key: string) => Usage | undefined
  /**
   * Returns the state of a key that this process knows to be over the limit; undefined for other keys. Counts nothing.
   */
  readonly exceeded: (key: string) => Usage | undefined
  /** Takes one use back. */
  readonly refund: (key: string) => Effect.Effect<void>
  readonly reset: (key: string) => Effect.Effect<void>
}

export class RateLimits extends Context.Service<RateLimits, {
  readonly limiter: (rule: Rule) => Limiter
}>()("rookery/store/RateLimits") {}

/** Maximum number of keys that a process counts for each rule, about 150 bytes each. The oldest keys are evicted. */
export const keysMax = 50_000

/** Implements `Limiter.exceeded`. */
export const exceeded = (rule: Rule, windows: RateWindows.RateWindows) => (key: string): Usage | undefined => {
  const window = windows.peek(key)
  return window !== undefined && window.used > rule.limit ? usageOf(rule, window) : undefined
}

export const usageOf = ({ limit }: Rule, { resetAt, used }: RateWindows.RateWindow): Usage => ({
  isAllowed: used <= limit,
  limit,
  remaining: Math.max(0, limit - used),
  resetAt
})
