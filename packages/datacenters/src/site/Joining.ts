/**
 * Opens a cell that was added to a running site (docs/decisions/0206). It gets its first account only when every
 * process of the service can find that account, and when it has the profiles, rules and sanctions of all others.
 */
import * as Jobs from "@rookery/observe/Jobs"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import * as Datacenters from "../Datacenters.ts"
import type { ApplyListener } from "../gossip/ApplyListener.ts"
import type { GossipContext } from "../gossip/GossipContext.ts"
import * as RepairLoop from "../gossip/RepairLoop.ts"
import { askAll } from "../links/AskAll.ts"
import { answer } from "../links/DatacenterCalls.ts"
import * as SiteRequests from "../messages/requests/SiteRequests.ts"
import * as TableReplication from "../tables/TableReplication.ts"
import * as Topology from "../Topology.ts"
import * as CellStore from "./CellStore.ts"
import * as Placement from "./Placement.ts"
import * as StaleProcesses from "./StaleProcesses.ts"

const job: Jobs.Job = { name: "cell-joining", everyMillis: 1_000, failure: "this cell could not catch up; retrying" }

/** Names the datacenters that do not answer, and the processes that do not know this one. Empty if there are none. */
const awaited = (context: GossipContext): Effect.Effect<string> =>
  Effect.map(askAll(context, SiteRequests.isKnown, {}), ({ answers, missing }) =>
    [
      ...answers.filter(({ answer }) => !answer.byAll).map(({ answer, datacenter }) =>
        `${Topology.nameOf(context, datacenter)} (${answer.unaware.join(", ")} without the current topology)`
      ),
      ...missing.map(({ datacenter }) => `${Topology.nameOf(context, datacenter)} (no answer)`)
    ].sort().join(", "))

const join = (
  context: GossipContext,
  listener: ApplyListener,
  store: CellStore.CellStore,
  stale: StaleProcesses.StaleProcesses
) => {
  let saved: string | undefined
  return Effect.gen(function*() {
    const isJoining = (yield* Placement.stateOf(context, store)) === "joining"
    const waitsFor = isJoining ? yield* awaited(context) : ""
    if (waitsFor !== saved) {
      yield* stale.setAwaited(waitsFor)
      saved = waitsFor
      if (waitsFor !== "") yield* Effect.logInfo(`this cell waits for ${waitsFor}`)
    }
    if (!isJoining) return Jobs.after(Infinity)
    if (waitsFor !== "") return undefined
    for (const other of Topology.others(context)) {
      if (!(yield* TableReplication.catchUp(context, other, () => true))) return undefined
      yield* Jobs.idle(RepairLoop.catchUp(context, listener, other))
    }
    yield* store.finishJoining()
    yield* Effect.logInfo("this cell has caught up with the others")
    return Jobs.after(Infinity)
  })
}

/** Answers the cells that join, and lets this one join, until the scope closes. */
export const start = Effect.fnUntraced(function*(context: GossipContext, listener: ApplyListener) {
  const { datacenters } = context
  const [store, stale] = [yield* CellStore.make, yield* StaleProcesses.make]
  yield* answer(
    context,
    SiteRequests.isKnown,
    (_, from) => Effect.map(stale.unawareOf(from), (unaware) => ({ byAll: unaware.length === 0, unaware }))
  )
  if (datacenters.site === undefined || Datacenters.hasSlots(datacenters, datacenters.own)) return
  const services = yield* Effect.context<SqlClient.SqlClient>()
  yield* Jobs.singleton(job, Effect.provideContext(join(context, listener, store, stale), services))
})
