/** What `rookery datacenters status` prints for a link, given the metrics of the members. */
import { assert, it } from "@effect/vitest"
import * as LinkStatus from "../../src/admin/datacenters/LinkStatus.ts"
import * as Scrape from "../../src/admin/Scrape.ts"
import { describeLink } from "../../src/commands/Datacenters.ts"

const up = 'rookery_link_up{datacenter="west"} 1'
const linesOf = (metrics: ReadonlyArray<string>, refused = []) =>
  describeLink(LinkStatus.linkOf(Scrape.parse(metrics.join("\n")), refused, "west")).split("\n").map((line) =>
    line.replaceAll(/ +/g, " ").trim()
  )

it("adds a line for an outage behind a link that is up", () => {
  const breaker = (name, open) => `rookery_breakers_open{dependency="datacenter:${name}"} ${open}`
  const healthy = linesOf([up, breaker("west", 0), breaker("south", 1)])
  assert.lengthOf(healthy, 4)
  assert.deepStrictEqual(
    linesOf([up, breaker("west", 2), up, breaker("west", 0)]),
    [...healthy, "unavailable: its runners or fronts fail the probes of 1 of 2 members"]
  )
})

it("keeps the words that scripts read", () => {
  const metrics = [
    up,
    'rookery_link_pending{datacenter="west"} 1',
    'rookery_gossip_applied_total{datacenter="west"} 1',
    'rookery_gossip_compared_total{datacenter="west",result="different"} 1',
    'rookery_gossip_repaired_total{datacenter="west",kind="posts"} 12'
  ]
  assert.deepStrictEqual(linesOf(metrics, [{ origin: "west", count: 1n, reason: "unknown" }]), [
    "west connected, 1 messages to read",
    "1 changes applied",
    "1 ranges differed, 12 changes repaired",
    "1 messages refused, the latest: unknown"
  ])
})

it("names the largest bucket of a delay that exceeds it", () => {
  const delayOf = (...counts: ReadonlyArray<number>) =>
    linesOf(
      ["1", "300", "+Inf"].map((le, i) =>
        `rookery_gossip_delay_seconds_bucket{datacenter="west",le="${le}"} ${counts[i]}`
      )
    )[1]
  assert.strictEqual(delayOf(6, 10, 10), "0 changes applied, half within 1 s, 99 % within 300 s")
  assert.strictEqual(delayOf(6, 9, 10), "0 changes applied, half within 1 s, over 1 % took more than 300 s")
  assert.strictEqual(delayOf(0, 1, 10), "0 changes applied, over half took more than 300 s")
})
