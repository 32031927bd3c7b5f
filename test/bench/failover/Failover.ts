/**
 * Measures what clients behind HAProxy notice while runners and fronts are added, drained, frozen and killed. Locks
 * have their default times.
 */
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as LocalCluster from "@rookery/cluster/local/LocalCluster"
import { ensureServers } from "@rookery/cluster/servers/Debian"
import * as Logs from "@rookery/observe/Logs"
import { Effect } from "effect"
import { join } from "node:path"
import * as Balancer from "../../faults/Balancer.ts"
import * as Traffic from "../../faults/Traffic.ts"
import { openLog, say } from "../cluster/BenchCluster.ts"
import { type Bench, type BenchOptions, whole } from "../harness/Bench.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import { type Change, failoverReport, type Step } from "./Report.ts"

const defaults = { people: 1_000, streams: 200, rate: 50, handover: 8_000 }
const warmUpMillis = 12_000
/** Time before each change that counts as a part of it. The change hits requests and live events that are under way. */
const beforeMillis = 500
/** Time after each change that counts as a part of it. */
const afterMillis = 3_000
/** Longer than shard locks last. */
const frozenMillis = 9_000
/** A live event counts as lost if it has not come this long after the last request. */
const lateMillis = 5_000

/** All requests come from one address. The load balancer needs a second to notice that a front stops. */
const env = { RATE_LIMITS: "off", RATE_LIMIT_EXEMPT: "127.0.0.1", SHUTDOWN_DELAY_MILLIS: "2000", WEB_APP: "false" }

/** Makes all changes to members of one kind. Each `add` makes three of them out of two. */
const changeMembers = Effect.fnUntraced(
  function*(cluster: LocalCluster.LocalCluster, kind: LocalCluster.Kind, add: Effect.Effect<unknown, Error>) {
    const steps: Array<Step> = []
    const oldest = () => cluster.members().find((member) => member.kind === kind)!
    const step = Effect.fnUntraced(function*(change: Change, effect: Effect.Effect<unknown, Error>) {
      yield* say(`${kind}: ${change}`)
      const from = performance.now()
      yield* Effect.sleep(beforeMillis)
      const at = performance.now()
      yield* Effect.andThen(effect, Effect.sleep(afterMillis))
      steps.push({ kind, change, from, at, to: performance.now() })
    })
    yield* step("no change", Effect.void)
    yield* step("added", add)
    yield* step("drained", oldest().stop)
    yield* step("added", add)
    yield* step("killed", oldest().kill("SIGKILL"))
    yield* step(
      "frozen",
      Effect.andThen(oldest().kill("SIGSTOP"), Effect.sleep(frozenMillis - afterMillis - beforeMillis))
    )
    yield* step("continued", Effect.andThen(oldest().kill("SIGCONT"), Effect.sleep(afterMillis)))
    return steps
  }
)

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  yield* ensureServers(["haproxy"], console.log)
  const option = (name: keyof typeof defaults) => whole(options, name, defaults[name])
  const scaled = (name: keyof typeof defaults) => Math.ceil(option(name) * options.scale)
  const plan = { people: scaled("people"), streams: scaled("streams"), rate: scaled("rate"), seed: options.seed }
  const only = options.more.get("only")
  if (only !== undefined && only !== "runner" && only !== "front") {
    throw new RangeError(`--only must be runner or front, not "${only}"`)
  }

  const log = yield* openLog(options)
  const warnedAt: Array<number> = []
  const cluster = yield* LocalCluster.make({
    folder: join(yield* temporaryFolder, "servers"),
    checkout: options.more.get("checkout"),
    env: { ...env, HANDOVER_MILLIS: String(option("handover")) },
    onLine: (member, line) => {
      log(member, line)
      if (line.includes(Logs.names.runnerSilent)) warnedAt.push(performance.now())
    }
  })
  const graph = yield* Traffic.populate(cluster.postgresUrl, plan)
  const ports = yield* Effect.all([findFreePort, findFreePort, findFreePort])
  let fronts = 0
  const add = {
    runner: cluster.startRunner(),
    front: Effect.suspend(() => cluster.startFront({ port: ports[fronts++ % ports.length] }))
  }
  yield* Effect.all([Effect.andThen(add.runner, add.runner), Effect.andThen(add.front, add.front)], { concurrency: 2 })
  const url = yield* Balancer.start(
    ports.map((port) => `http://127.0.0.1:${port}`),
    plan.streams + plan.rate * frozenMillis / 1_000
  )
  const traffic = yield* Traffic.start(url, graph, plan)
  yield* Effect.sleep(warmUpMillis)

  const kinds = (["runner", "front"] as const).filter((kind) => kind === (only ?? kind))
  const steps = (yield* Effect.forEach(kinds, (kind) => changeMembers(cluster, kind, add[kind]))).flat()
  yield* traffic.finish(steps[0]!.from, lateMillis)
  return failoverReport(plan, steps, traffic, warnedAt)
})

export const failover: Bench = {
  name: "failover",
  about: "what clients notice while runners and fronts are added, drained, killed and frozen",
  options: {
    checkout: "folder of another checkout, whose runners and fronts are measured instead",
    only: "runner or front: changes only these (both)",
    handover: `HANDOVER_MILLIS of the runners (${defaults.handover})`,
    people: `accounts (${defaults.people})`,
    streams: `open streams (${defaults.streams})`,
    rate: `requests per second; one in ten is a post (${defaults.rate})`
  },
  run: (options) => Effect.scoped(measure(options))
}
