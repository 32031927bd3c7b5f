/** Measures each kind of request alone, at the rate of the peak. */
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { join } from "node:path"
import { say } from "../cluster/BenchCluster.ts"
import * as Steps from "../day/Steps.ts"
import * as ChildServer from "../harness/ChildServer.ts"
import { microsOf, processCpu } from "../harness/ProcessCpu.ts"
import { format } from "../harness/Table.ts"
import { paced } from "../load/Paced.ts"
import type { Name, Subject } from "./Subject.ts"
import * as Visitor from "./Visitor.ts"

type Kind = keyof typeof Steps.kinds

export const names = Object.keys(Steps.kinds) as ReadonlyArray<Kind>

/** Of one request. */
export interface Cost {
  readonly server: Name
  readonly kind: Kind
  readonly nodeMillis: number
  readonly postgresMillis: number
  readonly statements: number
  readonly buffers: number
}

interface Load {
  readonly rate: number
  readonly seconds: number
}

const atOnce = 24

/** So many requests let V8 compile their code. */
const warmRequests = 10_000

const visitsOf = Effect.fnUntraced(function*(port: number, people: number, seed: number, { rate, seconds }: Load) {
  const { send } = yield* Effect.acquireRelease(
    Effect.sync(() => Visitor.pool(port)),
    (pool) => Effect.sync(pool.close)
  )
  const random = Seeded.make(seed)
  return Array.from(
    { length: Math.ceil(rate * seconds) },
    () => Visitor.visitOf({ port, person: random.int(people), random, send, acceptsCompression: true })
  )
})

const runAll = (visits: ReadonlyArray<Steps.Visit>, step: Steps.Step): Effect.Effect<void> =>
  Effect.forEach(visits, (visit) => Effect.promise(() => step(visit)), { concurrency: atOnce, discard: true })

/** The visits take turns. Returns the number of requests, and dies if one fails. */
const runPaced = Effect.fnUntraced(function*(visits: ReadonlyArray<Steps.Visit>, step: Steps.Step, load: Load) {
  const failures: Array<unknown> = []
  let sent = 0
  yield* paced({
    ...load,
    warmSeconds: 0,
    slots: visits.length,
    seed: 1,
    begin: (_slot, _at, done) => {
      void step(visits[sent++ % visits.length]!).catch((error) => failures.push(error)).then(done)
      return failures.length === 0
    }
  })
  return failures.length === 0 ? sent : yield* Effect.die(failures[0])
})

export const measure = Effect.fnUntraced(
  function*(subject: Subject, { kinds, rate, seconds }: Load & { readonly kinds: ReadonlyArray<Kind> }) {
    const { name, people, server } = subject
    const newVisits = Effect.suspend(() => visitsOf(server.port, people, subject.nextSeed(), { rate, seconds }))
    const opened = yield* newVisits
    yield* runAll(opened, Steps.open)
    const withPosts = opened.filter(({ home }) => home.length > 0)
    return yield* Effect.forEach(
      kinds,
      Effect.fnUntraced(function*(kind) {
        // These begin a visit, so their people have not just been here.
        const visits = kind === "firstPage" || kind === "unreadCount" ? yield* newVisits : withPosts
        const measured = Effect.gen(function*() {
          const before = yield* server.cpu
          const count = yield* runPaced(visits, Steps.kinds[kind], { rate, seconds })
          return { count, micros: microsOf(before, yield* server.cpu, count) }
        })
        const [{ count, micros }, { total }] = yield* server.profiled(kind, subject.countStatements(measured))
        const cost: Cost = {
          server: name,
          kind,
          nodeMillis: micros["server"]! / 1_000,
          postgresMillis: micros["postgres"]! / 1_000,
          statements: total.statements / count,
          buffers: total.buffers / count
        }
        yield* say(`${name}, ${kind}: ${format(cost.nodeMillis)} + ${format(cost.postgresMillis)} ms`)
        return cost
      })
    )
  },
  Effect.scoped
)

/** Returns the CPU time of a request to `emptyServer.ts`, in ms. */
export const measureEmpty = Effect.fnUntraced(function*({ rate, seconds }: Load) {
  const { pid, port } = yield* ChildServer.start("node:http", {}, {}, join(import.meta.dirname, "emptyServer.ts"))
  const cpu = processCpu([{ name: "server", pid }])
  const visits = yield* visitsOf(port, 1, 1, { rate: warmRequests, seconds: 1 })
  yield* runAll(visits, Steps.kinds.markers)
  const before = yield* cpu
  const count = yield* runPaced(visits, Steps.kinds.markers, { rate, seconds })
  return microsOf(before, yield* cpu, count)["server"]! / 1_000
}, Effect.scoped)
