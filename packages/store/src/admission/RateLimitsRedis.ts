/**
 * Rate limits that all processes share through Redis. A call to Redis for each request would often cost more than the
 * request. So each process counts locally, and reports to Redis after every 5 % of a limit. With n processes, a key can
 * exceed the limit by n × 5 % at most; limits below 40 are exact.
 */
import * as RateWindows from "@rookery/domain/structures/RateWindows"
import * as Outages from "@rookery/observe/Outages"
import { Effect, Layer } from "effect"
import type { Redis } from "ioredis"
import { RateLimiterRedis } from "rate-limiter-flexible"
import { acquire, attempt, type Connection } from "../redis/Connection.ts"
import { exceeded, keysMax, type Limiter, RateLimits, type Rule, type Usage, usageOf } from "./RateLimits.ts"

export interface Settings extends Connection {
  /** Prefix of every key; unique for each cluster. */
  readonly keyPrefix: string
}

/** How long a request waits for Redis, in milliseconds. After that the process's own count decides. */
const timeoutMillis = 250

const limiter = (redis: Redis, { keyPrefix }: Settings) => (rule: Rule): Limiter => {
  const windows = RateWindows.make(rule.windowSeconds * 1_000, keysMax)
  const reportEvery = Math.max(1, Math.floor(rule.limit / 20))
  const shared = new RateLimiterRedis({
    storeClient: redis,
    keyPrefix: `${keyPrefix}limit:${rule.name}`,
    points: rule.limit,
    duration: rule.windowSeconds,
    rejectIfRedisNotReady: true
  })
  const callRedis = <A>(run: () => Promise<A>): Effect.Effect<A | undefined> =>
    attempt("RateLimits", run).pipe(
      Effect.timeout(timeoutMillis),
      // Does not log: the check that `requestCheck` starts logs the outage.
      Effect.catch(() => Effect.as(Effect.sync(() => Outages.requestCheck("Redis")), undefined))
    )

  const report = (key: string, window: RateWindows.RateWindow): Effect.Effect<Usage> => {
    const points = window.unshared
    window.unshared = 0
    // `penalty` adds the points and, unlike `consume`, does not reject above the limit.
    return Effect.map(callRedis(() => shared.penalty(key, points)), (total) => {
      if (total !== undefined) {
        window.used = total.consumedPoints + window.unshared
        window.resetAt = Date.now() + total.msBeforeNext
      }
      return usageOf(rule, window)
    })
  }

  const takeLocally = (key: string): Usage | undefined => {
    const window = windows.at(key)
    if (window.used > rule.limit) return usageOf(rule, window)
    if (window.unshared + 1 >= reportEvery) return undefined
    window.used++
    window.unshared++
    return usageOf(rule, window)
  }

  return {
    takeLocally,
    take: (key) =>
      Effect.suspend(() => {
        const localUsage = takeLocally(key)
        if (localUsage !== undefined) return Effect.succeed(localUsage)
        const window = windows.at(key)
        window.used++
        window.unshared++
        return report(key, window)
      }),
    exceeded: exceeded(rule, windows),
    refund: (key) =>
      Effect.suspend(() => {
        const window = windows.at(key)
        if (window.used > 0) window.used--
        if (window.unshared === 0) return Effect.asVoid(callRedis(() => shared.reward(key, 1)))
        window.unshared--
        return Effect.void
      }),
    reset: (key) =>
      Effect.suspend(() => {
        windows.forget(key)
        return Effect.asVoid(callRedis(() => shared.delete(key)))
      })
  }
}

/** Can also start while Redis is down. */
export const layer = (settings: Settings): Layer.Layer<RateLimits> =>
  Layer.effect(RateLimits, Effect.map(acquire(settings), (redis) => ({ limiter: limiter(redis, settings) })))
