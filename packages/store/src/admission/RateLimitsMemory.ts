/** Rate limits within one process. */
import * as RateWindows from "@rookery/domain/structures/RateWindows"
import { Effect, Layer } from "effect"
import { exceeded, keysMax, type Limiter, RateLimits, type Rule, type Usage, usageOf } from "./RateLimits.ts"

const limiter = (rule: Rule): Limiter => {
  const windows = RateWindows.make(rule.windowSeconds * 1_000, keysMax)
  const takeLocally = (key: string): Usage => {
    const window = windows.at(key)
    // Stop counting one above the limit: the answer does not change after that.
    if (window.used <= rule.limit) window.used++
    return usageOf(rule, window)
  }
  return {
    take: (key) => Effect.sync(() => takeLocally(key)),
    takeLocally,
    exceeded: exceeded(rule, windows),
    refund: (key) =>
      Effect.sync(() => {
        const window = windows.at(key)
        if (window.used > 0) window.used--
      }),
    reset: (key) => Effect.sync(() => windows.forget(key))
  }
}

export const layer: Layer.Layer<RateLimits> = Layer.succeed(RateLimits, { limiter })
