/** Reads the state of the links to other datacenters: what waits on each side, and what went wrong. */
import * as Status from "@rookery/datacenters/internal/postgres/Status"
import * as Restored from "@rookery/datacenters/internal/rejoin/Restored"
import { Effect } from "effect"
import * as Scrape from "../Scrape.ts"
import * as status from "../Status.ts"

export interface LinkStatus {
  readonly name: string
  /** Members of this datacenter that see the other one, out of the `members` that answered. */
  readonly connected: number
  readonly members: number
  /** Members whose probes find an outage of the other datacenter's runners or fronts. */
  readonly outages: number
  /** Messages from the other datacenter that we have not read yet. */
  readonly pending: number
  readonly applied: number
  /**
   * Seconds from the creation of a post until its announcement is applied here, as bucket bounds. Undefined without
   * samples. A quantile above `bound`, the largest finite one, is `Infinity`.
   */
  readonly delay: { readonly p50: number; readonly p99: number; readonly bound: number } | undefined
  /** Ranges that differed since the members started. */
  readonly differed: number
  /** All records of those ranges that were fetched again, not only the lost ones. */
  readonly repaired: number
  /** Messages that were refused and stored for inspection, and the latest reason. */
  readonly refused: number
  readonly lastReason: string | undefined
}

export interface DatacentersStatus {
  readonly own: string
  readonly links: ReadonlyArray<LinkStatus>
  /** Changes that are not sent yet. */
  readonly backlog: { readonly rows: number; readonly oldestSeconds: number }
  /** Share of requested remote posts that were in the cache, 0…1. Undefined if none was requested. */
  readonly cacheHitRate: number | undefined
  /** The datacenters that the last rejoin has left out. */
  readonly unasked?: ReadonlyArray<string>
}

const delayOf = (samples: ReadonlyArray<Scrape.Sample>, datacenter: string): LinkStatus["delay"] => {
  const at = (share: number) => Scrape.quantileOf(samples, "rookery_gossip_delay_seconds", { datacenter }, share)
  const [p50, p99] = [at(0.5), at(0.99)]
  if (p50 === undefined || p99 === undefined) return undefined
  const buckets = samples.filter(({ name }) => name === "rookery_gossip_delay_seconds_bucket")
  const bounds = new Set(buckets.map(({ labels }) => Number(labels["le"])).filter(Number.isFinite))
  return { p50, p99, bound: Math.max(...bounds) }
}

export const linkOf = (
  samples: ReadonlyArray<Scrape.Sample>,
  refused: ReadonlyArray<Status.Refusals>,
  name: string
): LinkStatus => {
  const labels = { datacenter: name }
  const up = Scrape.valuesOf(samples, "rookery_link_up", labels)
  const breakers = Scrape.valuesOf(samples, "rookery_breakers_open", { dependency: `datacenter:${name}` })
  const refusals = refused.find((row) => row.origin === name)
  return {
    name,
    connected: up.filter((value) => value === 1).length,
    members: up.length,
    outages: breakers.filter((open) => open > 0).length,
    pending: Math.max(0, ...Scrape.valuesOf(samples, "rookery_link_pending", labels)),
    applied: Scrape.sumOf(samples, "rookery_gossip_applied_total", labels),
    delay: delayOf(samples, name),
    differed: Scrape.sumOf(samples, "rookery_gossip_compared_total", { ...labels, result: "different" }),
    repaired: Scrape.sumOf(samples, "rookery_gossip_repaired_total", labels),
    refused: Number(refusals?.count ?? 0n),
    lastReason: refusals?.reason
  }
}

/** Undefined if there are no others. */
export const read = Effect.gen(function*() {
  const { others, own, refusals, waiting } = yield* Status.read
  if (others.length === 0) return undefined
  const single = yield* status.singleProcess
  const members = single === undefined ? yield* status.members : [single]
  const samples =
    (yield* Effect.forEach(members, ({ opsUrl }) => opsUrl === undefined ? Effect.succeed([]) : Scrape.member(opsUrl), {
      concurrency: 8
    })).flat()
  const hits = Scrape.sumOf(samples, "rookery_remote_content_cache_hits_total")
  const requests = hits + Scrape.sumOf(samples, "rookery_remote_content_cache_misses_total")
  const found: DatacentersStatus = {
    own,
    links: others.map((name) => linkOf(samples, refusals, name)),
    backlog: waiting,
    cacheHitRate: requests === 0 ? undefined : hits / requests,
    unasked: yield* Restored.unaskedNames
  }
  return found
})
