/**
 * Computes live figures from the counters of a front. Counters only rise, so a figure is the difference of two samples.
 */
import type { Entity } from "../api/Api.ts"

/** Counts of times in seconds, by upper bounds. The last bucket has everything above. */
type Spread = Entity<"Histogram">

/** An answer of `/api/x/admin/figures`. */
export type Sample = Entity<"Figures">

/**
 * Returns the upper bound, in seconds, below which this share of the times between two samples was. Undefined if there
 * were none.
 */
export const quantile = (before: Spread, after: Spread, share: number): number | undefined => {
  const counts = after.buckets.map((count, i) => count - (before.buckets[i] ?? 0))
  const total = counts.reduce((sum, count) => sum + count, 0)
  if (total <= 0) return undefined
  let seen = 0
  const at = counts.findIndex((count) => (seen += count) >= total * share)
  return after.bounds[at] ?? Infinity
}

export interface Figures {
  readonly requests: number
  readonly failed: number
  readonly refused: number
  readonly events: number
  readonly published: number
  readonly deliveries: number
  /** Share of the time that the process was busy, from 0 to 1. */
  readonly busy: number
  readonly answerSeconds: number | undefined
  readonly fanoutSeconds: number | undefined
}

const slow = 0.99

/** Returns what happened between two samples, mostly per second. Undefined if they come from different processes. */
export const figuresBetween = (before: Sample, after: Sample): Figures | undefined => {
  const seconds = (Date.parse(after.at) - Date.parse(before.at)) / 1_000
  if (before.startedAt !== after.startedAt || seconds <= 0) return undefined
  const perSecond = (
    name:
      | "busySeconds"
      | "deliveries"
      | "failedRequests"
      | "published"
      | "refusedRequests"
      | "requests"
      | "streamEvents"
  ): number => (after[name] - before[name]) / seconds
  return {
    requests: perSecond("requests"),
    failed: perSecond("failedRequests"),
    refused: perSecond("refusedRequests"),
    events: perSecond("streamEvents"),
    published: perSecond("published"),
    deliveries: perSecond("deliveries"),
    busy: Math.min(1, perSecond("busySeconds")),
    answerSeconds: quantile(before.answerSeconds, after.answerSeconds, slow),
    fanoutSeconds: quantile(before.fanoutSeconds, after.fanoutSeconds, slow)
  }
}
