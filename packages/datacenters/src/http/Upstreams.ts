/** Chooses a front of another datacenter for each request. A front that failed gets none for a while. */
import * as Breaker from "@rookery/observe/Breaker"

export interface Upstream {
  /** Without a slash at the end. */
  readonly url: string
  /** Failures in a row. */
  failures: number
  slow: number
  /** It gets no requests until this time, by `performance.now()`. */
  pausedUntil: number
}

export interface Upstreams {
  /**
   * Returns the next front that is not in `tried`; undefined if all are paused. After its pause, a front gets a single
   * request first.
   */
  readonly pick: (tried: ReadonlySet<Upstream>) => Upstream | undefined
  readonly answered: (upstream: Upstream) => void
  /** It could not be reached, or its connection broke. */
  readonly failed: (upstream: Upstream) => void
  /**
   * It was reached, but did not answer in time. Several times in a row mean that it is down. A single time means that
   * one request is slow.
   */
  readonly timedOut: (upstream: Upstream) => void
  /** Seconds until a front is tried again, rounded up; at least 1. */
  readonly retryAfter: () => number
}

const pauseMillis = 250
const pauseMillisMax = 8_000
const slowMax = 3

export const make = (
  urls: ReadonlyArray<string>,
  trialMillis: number,
  now: () => number = () => performance.now()
): Upstreams => {
  const all = urls.map((url): Upstream => ({ url, failures: 0, slow: 0, pausedUntil: 0 }))
  /** Shows in the metrics that all fronts have failed. The pauses decide which requests are sent. */
  const breaker = Breaker.make("forwarding")
  let turn = 0

  const pause = (upstream: Upstream): void => {
    upstream.pausedUntil = now() + Math.min(pauseMillisMax, pauseMillis * 2 ** Math.min(upstream.failures, 10))
    upstream.failures++
    breaker.setOpen(all.every(({ failures }) => failures > 0))
  }

  return {
    pick: (tried) => {
      const time = now()
      for (let i = 0; i < all.length; i++) {
        const upstream = all[(turn + i) % all.length]!
        if (tried.has(upstream) || upstream.pausedUntil > time) continue
        turn = (turn + i + 1) % all.length
        // Other requests wait for the result of this one.
        if (upstream.failures > 0) upstream.pausedUntil = time + trialMillis
        return upstream
      }
      if (tried.size === 0) breaker.refuse()
      return undefined
    },
    answered: (upstream) => {
      breaker.setOpen(false)
      upstream.failures = 0
      upstream.slow = 0
      upstream.pausedUntil = 0
    },
    failed: pause,
    timedOut: (upstream) => {
      if (upstream.failures > 0 || ++upstream.slow >= slowMax) pause(upstream)
    },
    retryAfter: () => Math.max(1, Math.ceil((Math.min(...all.map(({ pausedUntil }) => pausedUntil)) - now()) / 1_000))
  }
}
