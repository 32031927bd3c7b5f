/**
 * Measures how fast a server with empty memory answers home timelines, and how long people notice a restart under load.
 */
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as Client from "@rookery/store/db/Client"
import * as GraphGenerator from "@rookery/testkit/GraphGenerator"
import { Effect, Fiber, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { mkdir } from "node:fs/promises"
import { say } from "../cluster/BenchCluster.ts"
import { loadGraph } from "../cluster/LoadGraph.ts"
import * as Embedded from "../Embedded.ts"
import { type Bench, type BenchOptions, whole } from "../harness/Bench.ts"
import { microsOf, processCpu, type Watched } from "../harness/ProcessCpu.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import * as HttpConnection from "../load/HttpConnection.ts"
import type { Person } from "../load/Plan.ts"
import { tokenOf } from "../load/Tokens.ts"
import * as Probing from "../memory/Probing.ts"
import * as Server from "../neighbours/Server.ts"
import { runPlan } from "../surge/Generator.ts"
import { type Reads, restartReport } from "./Report.ts"

/** The same follows and posts for each person as in `feed`. */
const full = { accounts: 8_000, followsMin: 100, followsMax: 400, history: 20, rate: 500 }
const connections = 128
/** Seconds of load. The warm-up is long enough for one round of snapshots. */
const seconds = { warmUp: 35, before: 10, after: 40 }

/** Reads the first page of each person once, as fast as the server answers. Fails on any answer but a page. */
const readAll = Effect.fnUntraced(
  function*(name: string, port: number, people: ReadonlyArray<Person>, watched: ReadonlyArray<Watched>) {
    const waiting = [...people]
    const work = Effect.callback<void, Error>((resume) => {
      const connection = HttpConnection.open(port)
      const end = (result: Effect.Effect<void, Error>): void => {
        connection.close()
        resume(result)
      }
      const next = (): void => {
        const person = waiting.pop()
        if (person === undefined) return end(Effect.void)
        connection.send(
          HttpConnection.request("GET", "/api/v1/timelines/home?limit=20", "127.0.0.1", person.token),
          (answer) => {
            if (answer?.status !== 200) {
              return end(Effect.fail(new Error(`a home timeline got status ${answer?.status}`)))
            }
            next()
          }
        )
      }
      next()
    })
    const before = yield* processCpu(watched)
    const startedAt = performance.now()
    yield* Effect.timeout(
      Effect.all(Array.from({ length: connections }, () => work), { concurrency: connections }),
      "5 minutes"
    )
    const perSecond = 1_000 * people.length / (performance.now() - startedAt)
    yield* say(`${name}: ${Math.round(perSecond)} reads/s`)
    return { name, perSecond, micros: microsOf(before, yield* processCpu(watched), people.length) } satisfies Reads
  }
)

/** A server that restarts has indexed its old posts long ago. Here that would take half of the CPU time. */
const skipSearchIndex = (url: string) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql`UPDATE search_progress SET posts_to = (SELECT max(id) FROM posts)`)
    .pipe(
      Effect.provide(Client.operatorLayer({ url: Redacted.make(url), applicationName: "rookery bench" }))
    )

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const { seed } = options
  const checkout = Server.otherCheckout(options)
  yield* Effect.promise(() => mkdir(options.out, { recursive: true }))
  yield* say("preparing the database")
  const postgres = yield* Embedded.postgresFor(checkout)
  const graph = GraphGenerator.socialGraph({ ...full, accounts: Math.round(full.accounts * options.scale), seed })
  const { ids } = yield* loadGraph(postgres.url, graph, { postsPerAccount: () => full.history, token: tokenOf, seed })
  yield* skipSearchIndex(postgres.url)
  const people = Array.from(ids, (id, i) => ({ accountId: String(id), token: tokenOf(i) }))
  const place = { postgresUrl: postgres.socketUrl, dataDir: yield* temporaryFolder, port: yield* findFreePort }
  const probeFolder = yield* temporaryFolder
  const settings = {
    RATE_LIMITS: "off",
    RATE_LIMIT_EXEMPT: "127.0.0.1",
    GRAPH_RUN_AT: "off",
    ...Probing.environment(probeFolder)
  }
  // To show its capacity, a server must refuse nothing. Only the one that starts under load protects itself.
  const start = Server.launch(place, options, { ...settings, REQUEST_WAIT_MILLIS_MAX: "0" }, checkout)
  const read = (name: string, { pid }: { readonly pid: number }) => {
    const reading = readAll(name, place.port, people, [
      { name: "server", pid },
      { name: "postgres", pid: postgres.pid }
    ])
    return options.isProfiled
      ? Probing.profiled([pid], probeFolder, name.replaceAll(" ", "-"), options.out, reading)
      : reading
  }

  const first = yield* start
  const reads = [yield* read("first reads after a crash", first), yield* read("later reads", first)]

  yield* say("restarting under load")
  const rate = whole(options, "rate", full.rate)
  const phases = Object.entries(seconds).map(([name, length]) => ({ name, rate, seconds: length }))
  const load = yield* Effect.forkChild(
    runPlan({ port: place.port, people, connections: 4 * connections, only: "core", phases, seed })
  )
  // The generator needs some seconds to start, and the stop must not fall into its phase "before".
  yield* Effect.sleep(1_000 * (seconds.warmUp + seconds.before + 6))
  const second = yield* Effect.andThen(first.stop, Server.launch(place, options, settings, checkout))
  const underLoad = yield* Fiber.join(load)

  reads.push(yield* read("first reads after a restart", yield* Effect.andThen(second.stop, start)))
  return restartReport({
    reads,
    rate,
    before: underLoad.phases[1]!.core,
    seconds: underLoad.seconds.slice(seconds.warmUp).map(({ core }) => core)
  })
})

export const restart: Bench = {
  name: "restart",
  about: "first reads of home timelines after a start, and a restart under load",
  options: {
    checkout: "folder of another checkout, whose server is measured instead",
    rate: `requests/s during the restart (${full.rate})`
  },
  run: (options) => Effect.scoped(measure(options))
}
