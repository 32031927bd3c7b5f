/**
 * Implements the port `Availability` of fronts. A link can be up while nothing behind it works. So each front sends two
 * empty questions that every release knows: runners answer the first and fronts the second, both from their database.
 */
import type { Availability } from "@rookery/front/internal/datacenters/Availability"
import type { Gathered } from "@rookery/front/internal/datacenters/ScatterGather"
import * as Jobs from "@rookery/observe/internal/Jobs"
import { Effect } from "effect"
import * as FollowRequests from "../messages/requests/FollowRequests.ts"
import * as IdentityRequests from "../messages/requests/IdentityRequests.ts"
import * as Topology from "../Topology.ts"
import { askAll } from "./AskAll.ts"

const job: Jobs.Job = { name: "datacenter-probes", everyMillis: 3_000, hasJitter: true }
/** The pause while a datacenter is unavailable, so that its return shows soon. */
const retryMillis = 500
/** Long enough that a busy datacenter does not count as unavailable. */
const deadline = { millis: 5_000 }

export interface Probes extends Availability {
  readonly isDown: (datacenter: number) => boolean
}

const missingIn = ({ missing }: Gathered<unknown>): ReadonlySet<number> =>
  new Set(missing.map(({ datacenter }) => datacenter))

/** Probes until the scope closes. */
export const start = Effect.fnUntraced(function*(topology: Topology.Linked) {
  let withoutRunners: ReadonlySet<number> = new Set()
  let withoutFronts: ReadonlySet<number> = new Set()
  const round = Effect.gen(function*() {
    const [runners, fronts] = yield* Effect.all([
      askAll(topology, FollowRequests.followees, { accounts: [] }, deadline),
      askAll(topology, IdentityRequests.emailAddress, { email: "" }, deadline)
    ], { concurrency: 2 })
    withoutRunners = missingIn(runners)
    withoutFronts = missingIn(fronts)
    return withoutRunners.size + withoutFronts.size > 0 ? Jobs.after(retryMillis) : undefined
  })
  yield* Jobs.start(job, round)
  const lacksData = (datacenter: number): boolean =>
    withoutRunners.has(datacenter) || !topology.links.state(Topology.nameOf(topology, datacenter)).connected
  const isDown = (datacenter: number): boolean => lacksData(datacenter) || withoutFronts.has(datacenter)
  const probes: Probes = {
    isDown,
    lacksData: (among) => (among === "site" ? Topology.otherCells : Topology.others)(topology).some(lacksData),
    isAnyDown: () => Topology.others(topology).some(isDown),
    namesOfDown: () => Topology.others(topology).filter(isDown).map((one) => Topology.nameOf(topology, one))
  }
  return probes
})
