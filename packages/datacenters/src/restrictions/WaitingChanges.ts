/** The job that catches up with the restrictions of one datacenter, and then applies what has waited for them. */
import * as Jobs from "@rookery/observe/Jobs"
import * as Metrics from "@rookery/observe/Metrics"
import * as PendingWork from "@rookery/store/PendingWork"
import { Effect, type Latch, Result } from "effect"
import * as Applier from "../gossip/Applier.ts"
import type { GossipContext } from "../gossip/GossipContext.ts"
import type { IncomingMessage } from "../links/DatacenterLinks.ts"
import * as Positions from "../messages/Positions.ts"
import { ageMarginMillis } from "../postgres/Settings.ts"
import { nameOf } from "../Topology.ts"
import { type Restrictions, unreachable } from "./Restrictions.ts"
import type { Waiting, WaitingStore } from "./WaitingStore.ts"

export interface Deps extends Applier.ApplierDeps {
  /** Its `apply` does not check the rule again. */
  readonly context: GossipContext & { readonly restrictions: Restrictions }
  readonly store: WaitingStore
  /** Called when the outbox has new rows. */
  readonly wake: () => void
}

const everyMillis = 1_000

/** The applier retries a change that fails, and saves it in `gossip_refused` in the end, as it does with a message. */
const applyChanges = Effect.fnUntraced(function*(deps: Deps, origin: number, ids: ReadonlyArray<bigint>) {
  const { context, store } = deps
  for (const [confirmed, rows] of Map.groupBy(yield* store.attempt(ids), (row) => row.confirmed)) {
    const done: Array<bigint> = []
    const arrivals = rows.map(({ attempts, id, message }): IncomingMessage => {
      const finish = Effect.sync(() => void done.push(id))
      return { data: message, deliveries: attempts, ack: finish, refuse: () => finish }
    })
    const apply: GossipContext["gossip"]["apply"] = (from, changes) => context.gossip.apply(from, changes, confirmed)
    yield* Applier.applyAll({ ...context, gossip: { ...context.gossip, apply } }, origin, deps, arrivals)
    yield* store.remove(done)
  }
})

const release = Effect.fnUntraced(function*(deps: Deps, origin: number, rows: ReadonlyArray<Waiting>) {
  const ids = rows.map(({ id }) => id)
  yield* applyChanges(deps, origin, ids)
  while (yield* deps.store.notifyNext(origin, ids)) deps.wake()
})

/** Catches up for all rows. If a row has no positions, it asks the origin for its present ones. */
const catchUpFor = Effect.fnUntraced(function*({ context }: Deps, origin: number, rows: ReadonlyArray<Waiting>) {
  const named = rows.map(({ positions }) => positions).filter((positions) => positions !== null)
  yield* context.restrictions.catchUp(origin, Positions.highest(named))
  if (named.length < rows.length) yield* context.restrictions.catchUp(origin, undefined)
})

/** Returns the function that says what the oldest row waits for. Without arguments, it says that nothing waits. */
const makeReport = (name: string) => {
  let gauge: { value: number } | undefined
  return (obstacle?: string, ageMillis = 0): void => {
    if (gauge !== undefined) gauge.value = 0
    gauge = obstacle === undefined ? undefined : Metrics.gossipWaitingSeconds.at(name, obstacle)
    if (gauge !== undefined) gauge.value = ageMillis / 1_000
  }
}

/** Runs until it is interrupted. Open `due` when the queue has new rows. */
export const run = (deps: Deps, origin: number, due: Latch.Latch): Effect.Effect<never> => {
  const { context, store } = deps
  const name = nameOf(context, origin)
  const report = makeReport(name)
  const round = Effect.gen(function*() {
    const rows = yield* store.next(origin, context.settings.tombstoneMillis - ageMarginMillis)
    if (rows.length === 0) return report()
    const caughtUp = yield* Effect.result(catchUpFor(deps, origin, rows))
    if (Result.isSuccess(caughtUp)) {
      report()
      return yield* Effect.as(release(deps, origin, rows), Jobs.after(0))
    }

    const error = caughtUp.failure
    if (error._tag !== "NotCaughtUp") return yield* error
    // Rows from before the change that cannot be copied need not wait for it.
    const complete = yield* context.restrictions.completeTo(origin)
    const ready = rows.filter(({ positions }) =>
      positions !== null && Positions.behind(complete, positions).length === 0
    )
    if (ready.length > 0) return yield* Effect.as(release(deps, origin, ready), Jobs.after(0))
    report(error.obstacle, rows[0]!.ageMillis)
    // The metrics of the links show a datacenter that is unavailable.
    return error.obstacle === unreachable ? Jobs.after(everyMillis) : yield* error
  })
  const job: Jobs.Job = {
    name: `gossip-waiting:${name}`,
    everyMillis,
    due,
    when: PendingWork.waitingChanges(origin),
    retryMillis: "backoff",
    failure: `private posts, follows and notifications from ${name} wait; retrying`
  }
  return Effect.ensuring(Jobs.run(job, round), Effect.sync(() => report()))
}
