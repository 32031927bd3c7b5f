/** Counts requests and measures latencies by route. Costs two lookups for each request. */
import type { Counter, Histogram } from "@rookery/observe/Counters"
import * as Metrics from "@rookery/observe/Metrics"

export interface RouteMetrics {
  readonly record: (route: string, status: number, millis: number) => void
}

interface RouteEntry {
  readonly seconds: Histogram
  readonly statuses: Map<number, Counter>
}

export const make = (): RouteMetrics => {
  const entries = new Map<string, RouteEntry>()
  const entryOf = (route: string): RouteEntry => {
    const known = entries.get(route)
    if (known !== undefined) return known
    const entry: RouteEntry = { seconds: Metrics.httpSeconds.at(route), statuses: new Map() }
    entries.set(route, entry)
    return entry
  }
  return {
    record: (route, status, millis) => {
      const entry = entryOf(route)
      let counter = entry.statuses.get(status)
      if (counter === undefined) {
        counter = Metrics.httpRequests.at(route, String(status))
        entry.statuses.set(status, counter)
      }
      counter.value++
      entry.seconds.observe(millis / 1_000)
    }
  }
}
