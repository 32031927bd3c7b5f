/** What `rookery datacenters status` reports about one link, from the metrics of the members. */
import { counted } from "../Figures.ts"
import * as Scrape from "../Scrape.ts"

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
   * samples.
   */
  readonly delay: { readonly p50: number; readonly p99: number } | undefined
  /** Ranges that differed since the members started. */
  readonly differed: number
  /** All records of those ranges that were fetched again, not only the lost ones. */
  readonly repaired: number
  /** Messages that were refused and stored for inspection, and the latest reason. */
  readonly refused: number
  readonly lastReason: string | undefined
}

interface Refusals {
  readonly origin: string
  readonly count: bigint
  readonly reason: string
}

const delayOf = (samples: ReadonlyArray<Scrape.Sample>, datacenter: string): LinkStatus["delay"] => {
  const at = (share: number) => Scrape.quantileOf(samples, "rookery_gossip_delay_seconds", { datacenter }, share)
  const [p50, p99] = [at(0.5), at(0.99)]
  return p50 === undefined || p99 === undefined ? undefined : { p50, p99 }
}

export const linkOf = (
  samples: ReadonlyArray<Scrape.Sample>,
  refused: ReadonlyArray<Refusals>,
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

/** The last bucket of a histogram has no upper bound. */
const seconds = (within: number): string => Number.isFinite(within) ? `${within} s` : "longer than the largest bucket"

const connectionOf = ({ connected, members }: LinkStatus): string => {
  if (members === 0) return "no member answered"
  if (connected === members) return "connected"
  return connected === 0 ? "disconnected" : `connected to ${connected} of ${members}`
}

export const describe = (link: LinkStatus): string => {
  const { applied, delay, differed, lastReason, members, outages, pending, refused, repaired } = link
  const late = delay === undefined ? "" : `, half within ${seconds(delay.p50)}, 99 % within ${seconds(delay.p99)}`
  const outage = `unavailable: its runners or fronts fail the probes of ${outages} of ${counted(members, "member")}`
  return [
    `${link.name.padEnd(12)} ${connectionOf(link)}, ${counted(pending, "message")} to read`,
    `${counted(applied, "change")} applied${late}`,
    `${counted(differed, "range")} differed, ${counted(repaired, "change")} repaired`,
    `${counted(refused, "message")} refused${lastReason === undefined ? "" : `, the latest: ${lastReason}`}`,
    ...outages === 0 ? [] : [outage]
  ].join(`\n${" ".repeat(13)}`)
}
