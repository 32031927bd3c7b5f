/** Leads all datacenters through the steps of a split (`split/Steps.ts` in `datacenters`). */
import type { Configuration } from "@rookery/config/Load"
import { ask } from "@rookery/datacenters/links/DatacenterCalls"
import * as SplitRequests from "@rookery/datacenters/messages/requests/SplitRequests"
import * as Steps from "@rookery/datacenters/split/Steps"
import * as Topology from "@rookery/datacenters/Topology"
import { Effect } from "effect"
import * as DatabaseLock from "../../../dependencies/DatabaseLock.ts"
import * as OtherDatacenters from "../../../dependencies/OtherDatacenters.ts"
import * as TopologyWatch from "../../../dependencies/TopologyWatch.ts"
import * as CellNats from "../../../local/CellNats.ts"
import * as Derive from "../../../programs/Derive.ts"
import { sessionName } from "./Halves.ts"

/** Short, since a step is repeated, and another process may answer then. */
const askMillis = 5_000

/**
 * Opens the links until the scope closes. Returns the function that runs a step once in every datacenter but the new cell
 * `to`, and returns the obstacles. It needs the database of the cell that is split.
 */
export const open = Effect.fnUntraced(function*(configuration: Configuration, to: string, isServed: boolean) {
  const { datacenter: from, datacenters } = configuration
  const isAlone = datacenters.every(({ name }) => name === from || name === to)
  // A cell that runs restarts its NATS server for the new files. It would end if this command took the port meanwhile.
  if (!isAlone && !isServed) yield* CellNats.startIfStopped(configuration)
  const links = isAlone
    ? undefined
    : yield* OtherDatacenters.link(configuration, sessionName, Derive.retryPolicy(configuration))
  const linked = links && TopologyWatch.forSplit(configuration, links)
  const about = (name: string) => (obstacles: ReadonlyArray<string>) => obstacles.map((one) => `${name} ${one}`)
  return Effect.fnUntraced(function*(step: SplitRequests.Step) {
    if (linked === undefined) return step === "check" ? about("this server")(yield* Steps.oldProcesses) : []
    const others = Topology.others(linked).filter((other) => Topology.nameOf(linked, other) !== to)
    const theirs = Effect.forEach(
      others,
      (other) =>
        ask(linked, other, SplitRequests.step, { step, to }, askMillis).pipe(
          Effect.match({
            onFailure: ({ reason }) => [`does not answer, or runs an earlier release (${reason})`],
            onSuccess: ({ obstacles }) => obstacles
          }),
          Effect.map(about(Topology.nameOf(linked, other)))
        ),
      { concurrency: "unbounded" }
    )
    const own = about(from)(yield* (yield* Steps.make(linked))[step](from, to))
    return [...own, ...(yield* theirs).flat()]
  })
})

/** Like `open`, on the database of a cell that may run. */
export const openOnDatabase = Effect.fnUntraced(function*(configuration: Configuration, to: string) {
  const [single, members] = [yield* DatabaseLock.singleProcessSession, yield* DatabaseLock.memberSessions]
  return yield* open(configuration, to, (single !== undefined && single !== sessionName) || members.size > 0)
})

export type Parties = Effect.Success<ReturnType<typeof open>>
