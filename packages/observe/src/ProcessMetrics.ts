/** Measures this process: CPU, memory, the event loop and pauses for garbage collection. */
import { Effect, type Scope } from "effect"
import { PerformanceObserver } from "node:perf_hooks"
import { getHeapStatistics } from "node:v8"
import * as Metrics from "./Metrics.ts"

/**
 * Time between two measurements of the event loop's delay, in milliseconds. Node's own monitor has no histogram that
 * only rises.
 */
const delayMillis = 100

/** Updates the numbers that Node keeps anyway. Call it before the metrics are rendered. */
export const refresh = (): void => {
  const { system, user } = process.cpuUsage()
  const heap = getHeapStatistics()
  Metrics.processStart.value = performance.timeOrigin / 1_000
  Metrics.cpuSeconds.value = (system + user) / 1e6
  Metrics.busySeconds.value = performance.eventLoopUtilization().active / 1_000
  Metrics.memoryBytes.value = process.memoryUsage.rss()
  Metrics.heapBytes.value = heap.used_heap_size
  Metrics.heapBytesMax.value = heap.heap_size_limit
}

/** Measures delays of the event loop and garbage collections until the scope closes. */
export const watchPauses: Effect.Effect<void, never, Scope.Scope> = Effect.suspend(() => {
  let last = performance.now()
  const timer = setInterval(() => {
    const now = performance.now()
    Metrics.eventLoopDelay.observe(Math.max(0, now - last - delayMillis) / 1_000)
    last = now
  }, delayMillis)
  const collections = new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries()) Metrics.gcSeconds.observe(duration / 1_000)
  })
  collections.observe({ type: "gc" })
  return Effect.addFinalizer(() =>
    Effect.sync(() => {
      clearInterval(timer)
      collections.disconnect()
    })
  )
})
