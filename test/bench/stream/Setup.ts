/** Prepares the cluster for `stream`: authors that the active people follow, a runner and a front. */
import * as GraphGenerator from "@rookery/testkit/GraphGenerator"
import { Effect } from "effect"
import * as BenchCluster from "../cluster/BenchCluster.ts"
import { loadGraph } from "../cluster/LoadGraph.ts"
import * as Member from "../cluster/Member.ts"
import { type BenchOptions, whole } from "../harness/Bench.ts"
import { requireOpenFiles } from "../harness/OpenFiles.ts"
import { tokenOf } from "../load/Tokens.ts"

export const full = { idle: 10_000, active: 2_000, authors: 50 }

/** Sockets opened before the first measurement, so that code and caches do not count. */
export const warmSockets = 200

export const prepare = Effect.fnUntraced(function*(options: BenchOptions) {
  const idle = whole(options, "idle", Math.round(full.idle * options.scale))
  const active = whole(options, "active", Math.round(full.active * options.scale))
  yield* requireOpenFiles(idle + active)
  const { authors } = full
  // The active people follow every author, and nobody else does.
  const graph = GraphGenerator.nested(Array.from({ length: authors }, () => active), idle + active)
  const cluster = yield* BenchCluster.make(options)
  const loaded = yield* loadGraph(cluster.postgresUrl, graph, {
    postsPerAccount: () => 0,
    token: tokenOf,
    seed: options.seed
  })
  const [runner] = yield* BenchCluster.startRunners(cluster, 1)
  const front = yield* cluster.startFront()
  const member = yield* Member.join(cluster.postgresUrl)
  // Load the timelines first, so that a connection only adds a session to the runner.
  const people = Array.from({ length: idle + active }, (_, i) => ({
    id: loaded.ids[authors + i]!,
    no: loaded.nos[authors + i]!
  }))
  yield* member.makeResident(people, () => {})
  return { active, authors, cluster, front, idle, loaded, member, runner: runner! }
})

export type Setup = Effect.Success<ReturnType<typeof prepare>>
