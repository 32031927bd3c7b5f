/**
 * `http/RequestBatcher` for programs that were written against a release. It starts work in batches, some milliseconds
 * apart. The front does not use it (docs/decisions/0010).
 */
import * as Metrics from "@rookery/observe/internal/Metrics"

/** Up to this many active requests, no request waits. A client that sends one request after the other loses no time. */
const quietMax = 4
/** Above this many active requests, the processor is the bottleneck, and the interval is longest. */
const fewMax = 16

/** Returns the minimum time between two batches, in milliseconds. People do not notice such a short delay. */
export const intervalMillis = (active: number): number => {
  if (active <= quietMax) return 0
  return active <= fewMax ? 8 : 16
}

/** Starts each function that it gets, in order. `begin` must not throw. */
export type RequestBatcher = (begin: () => void) => void

/**
 * Starts batches at least `interval()` ms apart. Calls `interval` when the first request of a batch arrives; 0 starts
 * it at once.
 */
export const make = (interval: () => number): RequestBatcher => {
  let waiting: Array<() => void> = []
  let startedAt = Number.NEGATIVE_INFINITY

  const startAll = (): void => {
    const all = waiting
    waiting = []
    Metrics.httpWaiting.value -= all.length
    startedAt = performance.now()
    for (const begin of all) begin()
  }
  return (begin) => {
    waiting.push(begin)
    Metrics.httpWaiting.value++
    // The first request of this batch has set the timer.
    if (waiting.length > 1) return
    const left = startedAt + interval() - performance.now()
    if (left <= 0) startAll()
    else setTimeout(startAll, left)
  }
}
