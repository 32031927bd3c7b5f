/** What `rookery datacenters status` prints for a link, given the metrics of the members. */
import { assert, it } from "@effect/vitest"
import * as LinkReport from "../../src/admin/datacenters/LinkReport.ts"
import * as Scrape from "../../src/admin/Scrape.ts"

const up = 'rookery_link_up{datacenter="west"} 1'
const linesOf = (metrics: ReadonlyArray<string>, refused = []) =>
  LinkReport.describe(LinkReport.linkOf(Scrape.parse(metrics.join("\n")), refused, "west")).split("\n").map((line) =>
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

it("counts in the singular and the plural", () => {
  const metrics = [
    up,
    'rookery_link_pending{datacenter="west"} 1',
    'rookery_gossip_applied_total{datacenter="west"} 1',
    'rookery_gossip_compared_total{datacenter="west",result="different"} 1',
    'rookery_gossip_repaired_total{datacenter="west",kind="posts"} 12'
  ]
  assert.deepStrictEqual(linesOf(metrics, [{ origin: "west", count: 1n, reason: "unknown" }]), [
    "west connected, 1 message to read",
    "1 change applied",
    "1 range differed, 12 changes repaired",
    "1 message refused, the latest: unknown"
  ])
})
