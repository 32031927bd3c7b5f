/** Measures "For you" over HTTP on a large server, and what it costs home timelines and likes. */
import * as Client from "@rookery/store/db/Client"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import * as BenchCluster from "../cluster/BenchCluster.ts"
import * as Metrics from "../cluster/Metrics.ts"
import type { BenchOptions } from "../harness/Bench.ts"
import * as Histogram from "../harness/Histogram.ts"
import { microsOf, processCpu, type Watched } from "../harness/ProcessCpu.ts"
import * as HttpConnection from "../load/HttpConnection.ts"
import { paced } from "../load/Paced.ts"
import { profiled } from "../memory/Probing.ts"
import * as Data from "./Data.ts"
import * as Search from "./Search.ts"

const { say } = BenchCluster

const path = "/api/x/timelines/for-you"
const connections = 32

/** Requests/s while the CPU time of other requests is measured. */
const homeRate = 1_000
const likeRate = 300

/** Likes are measured in turns with and without the trigger that logs them, so that a drift affects both alike. */
const likeTurns = [true, false, false, true, true, false]

interface Target {
  readonly port: number
  readonly watched: ReadonlyArray<Watched>
  readonly readers: ReadonlyArray<Data.Person>
  readonly random: Seeded.Seeded
}

export interface Load {
  readonly latency: Histogram.Summary
  readonly answered: number
  /** Errors, unsent requests, and answers with the popular list. */
  readonly failed: number
  /** CPU time of a request in all processes, in microseconds. */
  readonly micros: number
  readonly byProcess: Readonly<Record<string, number>>
}

const run = Effect.fnUntraced(
  function*(target: Target, rate: number, seconds: number, next: () => readonly [method: string, path: string]) {
    const { port, random, readers, watched } = target
    const open = Array.from({ length: connections }, () => HttpConnection.open(port))
    const histogram = Histogram.make()
    let [answered, failed] = [0, 0]
    const before = yield* processCpu(watched)
    const { unsent } = yield* paced({
      rate,
      seconds,
      warmSeconds: 0,
      slots: connections,
      seed: random.int(2 ** 31),
      begin: (slot, at, done) => {
        open[slot]!.send(
          HttpConnection.request(...next(), `127.0.0.1:${port}`, random.pick(readers).token),
          (answer) => {
            Histogram.record(histogram, performance.now() - at)
            if (answer?.status === 200 && !answer.body.includes('"common_list"')) answered++
            else failed++
            done()
          }
        )
        return true
      }
    })
    const byProcess = microsOf(before, yield* processCpu(watched), answered + failed)
    for (const connection of open) connection.close()
    const load: Load = {
      latency: Histogram.summary(histogram),
      answered,
      failed: failed + unsent,
      micros: Object.values(byProcess).reduce((sum, one) => sum + one, 0),
      byProcess
    }
    return load
  }
)

/** Returns whether the reader got a personal list. */
const readOnce = (port: number, { token }: Data.Person) =>
  Effect.promise(async () => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { headers: { authorization: `Bearer ${token}` } })
    await response.arrayBuffer()
    return response.ok && !response.headers.has("x-rookery-degraded")
  })

export interface Scaled {
  readonly size: Data.Size
  readonly rate: number
  readonly searches: Search.Searches
  readonly firstPages: Load
  readonly loadSeconds: number
  readonly inMemory: { readonly engagements: number; readonly bytes: number }
  /** Before the first reader of "For you", and with the engagement in memory. */
  readonly home: Readonly<Record<"off" | "on", Load>>
  readonly likes: Readonly<Record<"off" | "on", ReadonlyArray<Load>>>
}

export const measure = Effect.fnUntraced(
  function*(options: BenchOptions, size: Data.Size, rate: number, runnerCount: number) {
    const { seconds, seed } = options
    const cluster = yield* BenchCluster.make(options, { WEB_APP: "false" })
    const database = { url: Redacted.make(cluster.postgresUrl), maxConnections: 1, applicationName: "rookery bench" }
    return yield* Effect.provide(
      Effect.gen(function*() {
        const sql = yield* SqlClient.SqlClient
        const readers = yield* Data.load(cluster.postgresUrl, size, seed)
        const searches = yield* Search.measure(readers, size.engagements)
        const posts = yield* sql<{ id: bigint }>`SELECT id FROM posts ORDER BY id DESC LIMIT 5000`
        yield* sql`CHECKPOINT`
        const runners = yield* BenchCluster.startRunners(cluster, runnerCount)
        const front = yield* cluster.startFront()
        const port = Number(new URL(front.url).port)
        const random = Seeded.make(seed)
        const target = { port, readers, random, watched: BenchCluster.watched(cluster, [...runners, front]) }

        const readHome = () =>
          run(target, homeRate * Math.min(1, rate / 100), seconds / 2, () => ["GET", "/api/v1/timelines/home"])
        yield* say("reading home")
        // V8 compiles for about half a minute.
        for (let round = 0; round < 3; round++) yield* readHome()
        const homeOff = yield* readHome()

        yield* say("loading the engagement")
        const start = performance.now()
        const inAllRunners = (name: string) => Metrics.total(runners, name)
        yield* Metrics.until(
          "the engagement is loaded",
          120,
          250,
          Effect.andThen(
            readOnce(port, readers[0]!),
            Effect.map(inAllRunners("rookery_engagements"), (count) => count >= size.engagements)
          )
        )
        const loadSeconds = (performance.now() - start) / 1000
        const inMemory = {
          engagements: yield* inAllRunners("rookery_engagements"),
          bytes: yield* inAllRunners("rookery_engagement_bytes")
        }

        yield* say("reading first pages")
        yield* Effect.forEach(readers, (reader) => readOnce(port, reader), { concurrency: 2 })
        const reading = run(target, rate, seconds, () => ["GET", path])
        const pids = [...runners, front].map(({ pid }) => pid)
        const firstPages = yield* options.isProfiled
          ? profiled(pids, cluster.probeFolder, "for-you", options.out, reading)
          : reading
        const home = { off: homeOff, on: yield* readHome() }

        yield* say("liking")
        const like = () =>
          run(
            target,
            likeRate * Math.min(1, rate / 100),
            seconds / 5,
            () => ["POST", `/api/v1/statuses/${random.pick(posts).id}/favourite`]
          )
        const likes = { on: [] as Array<Load>, off: [] as Array<Load> }
        yield* like()
        for (const isOn of likeTurns) {
          yield* sql.unsafe(`ALTER TABLE likes ${isOn ? "ENABLE" : "DISABLE"} TRIGGER engagement_liked`)
          likes[isOn ? "on" : "off"].push(yield* like())
        }
        return { size, rate, searches, firstPages, loadSeconds, inMemory, home, likes } satisfies Scaled
      }),
      Client.operatorLayer(database)
    )
  }
)
