/** The state that `/ready` of a front shows: whether it should get requests, and which dependencies are unavailable. */
import * as Dependencies from "@rookery/observe/Dependencies"
import { hardTimeout } from "@rookery/observe/HardTimeout"
import * as Metrics from "@rookery/observe/Metrics"
import * as PageBatch from "@rookery/protocol/PageBatch"
import { Clock, Effect } from "effect"
import type { Deps } from "../../Deps.ts"

interface Needs extends Pick<Deps, "calls" | "directory"> {
  /** Whether the front is stopping and accepts no new clients. */
  readonly isDraining: () => boolean
}

const probeMillis = 2_000
/** Minimum time between two probes, however often `/ready` is called. */
const apartMillis = 1_000

const noPages = PageBatch.encodeRequests([])

const stopping: Dependencies.State = { missing: ["front (stopping)"], degraded: [] }

/**
 * Returns the result of the last probe of the runners at once, and starts the next probe. If it waited for a frozen
 * runner, the load balancer would time out and remove the front.
 */
export const make = (deps: Needs): Effect.Effect<Dependencies.State> => {
  let shard = 0
  let nextProbeAt = 0
  let areRunnersAway = false
  const runners: Dependencies.Part = { name: "runners", isAway: () => areRunnersAway }

  /** Probes another shard each time, so that every runner gets its turn. */
  const probe = Effect.suspend(() => {
    shard = shard % deps.directory.shardCount + 1
    return Effect.map(Effect.exit(hardTimeout(deps.calls.readPages(shard, noPages), probeMillis)), (exit) => {
      areRunnersAway = exit._tag === "Failure"
      Metrics.dependencyUp.at(runners.name).value = areRunnersAway ? 0 : 1
    })
  })
  return Effect.gen(function*() {
    if (deps.isDraining()) return stopping
    const now = yield* Clock.currentTimeMillis
    if (now >= nextProbeAt) {
      nextProbeAt = Number.POSITIVE_INFINITY
      yield* Effect.forkDetach(
        Effect.andThen(probe, Effect.map(Clock.currentTimeMillis, (end) => void (nextProbeAt = end + apartMillis)))
      )
    }
    return Dependencies.stateOf([runners])
  })
}
