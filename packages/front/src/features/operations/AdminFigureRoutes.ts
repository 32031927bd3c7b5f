/**
 * Live figures of this front, for a page that operators keep open. `/metrics` on the operators' port has all metrics of
 * every process.
 */
import * as Counters from "@rookery/observe/Counters"
import { awayIn, type State } from "@rookery/observe/Dependencies"
import * as Metrics from "@rookery/observe/Metrics"
import { Effect } from "effect"
import { performance } from "node:perf_hooks"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import type { Route } from "../../http/Route.ts"
import { administrative } from "../moderation/AdminAccess.ts"
import * as OperationsSchemas from "./OperationsSchemas.ts"

interface Needs extends Pick<Deps, "accounts"> {
  readonly readiness: Effect.Effect<State>
}

interface Spread {
  /** Upper bounds in seconds. The last bucket has everything above. */
  readonly bounds: ReadonlyArray<number>
  readonly buckets: ReadonlyArray<number>
}

const startedAt = new Date(performance.timeOrigin).toISOString()

const membersOf = (name: string) => {
  for (const metric of Counters.registered()) if (metric.name === name) return [...metric.members.values()]
  return []
}

/** Adds up the histograms of all routes. */
const answerSeconds = (): Spread => {
  const histograms = Metrics.httpSeconds.all()
  const bounds = histograms[0]?.bounds ?? []
  return {
    bounds,
    buckets: Array.from(
      { length: bounds.length + 1 },
      (_, i) => histograms.reduce((sum, { buckets }) => sum + buckets[i]!, 0)
    )
  }
}

const sumOf = (name: string, isCounted: (labels: ReadonlyArray<string>) => boolean): number =>
  membersOf(name).reduce(
    (sum, { metric, values }) => "value" in metric && isCounted(values) ? sum + metric.value : sum,
    0
  )

const figures = () => {
  const memory = process.memoryUsage()
  return {
    started_at: startedAt,
    at: new Date().toISOString(),
    requests: Counters.total(Metrics.httpRequests),
    failed_requests: sumOf("rookery_http_requests_total", ([, status = ""]) => status.startsWith("5")),
    refused_requests: Counters.total(Metrics.rateLimited),
    answer_seconds: answerSeconds(),
    streams: Counters.gaugeValue(Metrics.streams),
    stream_events: Metrics.streamEvents.value,
    busy_seconds: performance.eventLoopUtilization().active / 1_000,
    memory_bytes: memory.rss,
    heap_bytes: memory.heapUsed,
    published: Metrics.published.value,
    deliveries: Metrics.deliveries.value,
    fanout_seconds: { bounds: Metrics.fanoutSeconds.bounds, buckets: [...Metrics.fanoutSeconds.buckets] },
    waiting_tasks: Counters.gaugeValue(Metrics.outboxRows),
    oldest_task_seconds: Counters.gaugeValue(Metrics.outboxOldestSeconds)
  }
}

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  administrative(
    deps,
    "GET",
    "figures",
    "admin:read",
    { summary: "Live figures of the front that answers", answer: OperationsSchemas.Figures },
    () =>
      Effect.map(
        deps.readiness,
        (state) => Answer.json({ ...figures(), away: awayIn(state) })
      )
  )
]
