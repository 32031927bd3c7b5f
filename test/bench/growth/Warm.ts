/** Measures all work of Rookery and Postgres in a site with warm caches, also repair and polls. */
import * as Seeded from "@rookery/testkit/Seeded"
import { Array as Arrays, Effect, Record } from "effect"
import * as Words from "../archive/Words.ts"
import { awaitQuiet } from "../cells/Cell.ts"
import type { Person } from "../cells/Population.ts"
import { say } from "../cluster/BenchCluster.ts"
import { processCpu } from "../harness/ProcessCpu.ts"
import * as DataSets from "./DataSets.ts"
import * as Layouts from "./Layouts.ts"
import * as Visits from "./Visits.ts"
import * as Work from "./Work.ts"

/** Sums over all cells. The WAL includes page images. */
export type Cost = Readonly<Record<"statements" | "buffers" | "walBytes" | "postgresMillis" | "nodeMillis", number>>

export interface Run {
  readonly cells: number
  readonly requestsPerSecond: number
  /** Responses that lacked an owner's answer, and so may have cost less. */
  readonly partial: number
  /** All work during the visits, divided by their requests. */
  readonly request: Cost
  /** The same in each cell's database, without repair and rare jobs. */
  readonly requestByCell: ReadonlyArray<Work.Work>
  /** All work during posts without reads, divided by the posts. */
  readonly post: Cost
  readonly idleSecond: Cost
  readonly heaviest: Readonly<Record<"request" | "post" | "idleSecond", Work.Counted["heaviest"]>>
}

export interface Plan {
  readonly people: number
  readonly visitsPerSecond: number
  /** Of the warm-up, and again of the measured visits. Idle time takes half as long, and posts a quarter. */
  readonly seconds: number
  readonly seed: number
}

const pauseMillis = 500
const postsPerSecond = 40

/** Returns a function that counts all work of the site while an effect runs. */
const meter = Effect.fnUntraced(function*({ cells, postgresPid, postgresUrl }: Layouts.Site) {
  const countWork = yield* Work.counter(postgresUrl, cells.map(({ database }) => database))
  const { sql } = cells[0]!
  const servers = cells.flatMap(({ processes }) => processes)
  const read = Effect.all([
    sql<{ bytes: number }>`SELECT (pg_current_wal_insert_lsn() - '0/0')::float8 AS bytes`,
    processCpu([{ name: "postgres", pid: postgresPid }, ...servers])
  ]).pipe(Effect.map(([[wal], cpu]) => ({
    walBytes: wal!.bytes,
    postgresMillis: 1_000 * cpu["postgres"]!,
    nodeMillis: 1_000 * servers.reduce((sum, { name }) => sum + cpu[name]!, 0)
  })))
  return Effect.fnUntraced(function*(effect: Effect.Effect<unknown, unknown>) {
    const before = yield* read
    const [, { all, heaviest, seconds, work }] = yield* countWork(effect)
    const cost: Cost = { ...all, ...Record.map(yield* read, (value, name) => value - before[name]) }
    return { seconds, heaviest, work, per: (count: number): Cost => Record.map(cost, (value) => value / count) }
  })
})

export const measureOn = Effect.fnUntraced(function*(site: Layouts.Site, people: ReadonlyArray<Person>, plan: Plan) {
  const { seconds, seed, visitsPerSecond } = plan
  const cells = site.cells.length
  const count = yield* meter(site)
  // Page images follow a checkpoint, so each measurement of writes begins with one.
  const checkpoint = site.cells[0]!.sql`CHECKPOINT`
  const random = Seeded.make(seed)

  yield* say(`warm, ${cells}: visits`)
  const play = Visits.play({
    people,
    portOf: ({ cell }) => cell.port,
    random,
    visits: Math.ceil(2 * seconds * visitsPerSecond),
    visitsPerSecond,
    pauseMillis,
    hasWrites: true
  })
  const secondHalf = Effect.gen(function*() {
    yield* Effect.sleep(1_000 * seconds)
    yield* checkpoint
    return { from: performance.now(), ...yield* count(Effect.sleep(1_000 * seconds)), until: performance.now() }
  })
  const [all, visits] = yield* Effect.all([play, secondHalf], { concurrency: 2 })
  const samples = all.filter(({ startedAt }) => startedAt >= visits.from && startedAt < visits.until)

  yield* awaitQuiet(site.cells)
  const idle = yield* count(Effect.sleep(500 * seconds))

  const writes = Arrays.makeBy(Math.ceil(postsPerSecond * seconds / 4), (i) => {
    const person = random.pick(people)
    const write = Visits.request(person.cell.port, person, "statuses", { status: Words.text(random) })
    return Effect.delay(write, 1_000 * i / postsPerSecond)
  })
  yield* checkpoint
  // The last posts need up to a second to reach the other cells.
  const posts = yield* count(Effect.andThen(Effect.all(writes, { concurrency: "unbounded" }), Effect.sleep(1_000)))

  return {
    cells,
    requestsPerSecond: samples.length / visits.seconds,
    partial: samples.filter(({ isPartial }) => isPartial).length,
    request: visits.per(samples.length),
    requestByCell: visits.work.map((work) => Record.map(work, (value) => value / samples.length)),
    post: posts.per(writes.length),
    idleSecond: idle.per(idle.seconds),
    heaviest: { request: visits.heaviest, post: posts.heaviest, idleSecond: idle.heaviest }
  } satisfies Run
}, Effect.scoped)

export const measure = Effect.fnUntraced(function*(cells: number, plan: Plan) {
  yield* say(`warm, ${cells}: starting, and loading ${plan.people} people`)
  const site = yield* Layouts.cells(cells)
  return yield* measureOn(
    site,
    yield* DataSets.load(site.cells, DataSets.small(plan.people, plan.seed), plan.seed),
    plan
  )
}, Effect.scoped)
