/** One run: a new server, whose caches are empty, answers a fixed list of requests of each kind. */
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import * as Words from "../archive/Words.ts"
import * as Metrics from "../cluster/Metrics.ts"
import type { BenchOptions } from "../harness/Bench.ts"
import { microsOf, processCpu } from "../harness/ProcessCpu.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import { tokenOf } from "../load/Tokens.ts"
import { launch } from "../neighbours/Server.ts"
import type { Fixture } from "./Fixture.ts"

export const readKinds = ["cold timeline", "old page", "search"] as const
export const kinds = [...readKinds, "post"] as const
export type Kind = (typeof kinds)[number]

export interface Plan {
  /** Requests of each kind. Each comes from another account. */
  readonly requests: number
  readonly clients: number
}

export interface Phase {
  /** CPU time of a request in microseconds: `primary`, `replica` and `server`. */
  readonly micros: Readonly<Record<string, number>>
  readonly medianMillis: number
  readonly heavyReads: { readonly replica: number; readonly all: number }
  /** Posts in all answers to reads. */
  readonly posts: number
}

/** After this many reads somebody posts, so that the replica has something to catch up with. */
export const readsPerPost = 50
/** Accounts of the warm-up, in which Postgres opens its connections and plans its statements. */
export const warmAccounts = 60

const dayMillis = 86_400_000

interface Request {
  readonly path: string
  readonly body?: URLSearchParams
}

const requestOf = (kind: Kind, { ids }: Fixture, random: Seeded.Seeded): Request => {
  switch (kind) {
    case "cold timeline":
      return { path: "/api/v1/timelines/home" }
    case "old page": {
      // A window holds about the last two days.
      const before = Snowflake.floorAt(Date.now() - Math.round((2.5 + 2 * random.next()) * dayMillis))
      const timeline = random.chance(0.75) ? "timelines/home" : `accounts/${ids[random.int(ids.length)]}/statuses`
      return { path: `/api/v1/${timeline}?max_id=${before}` }
    }
    case "search":
      return { path: `/api/v2/search?q=${/[a-z]+/i.exec(Words.text(random))![0]}` }
    case "post":
      return { path: "/api/v1/statuses", body: new URLSearchParams({ status: Words.text(random) }) }
  }
}

/** Returns the number of posts in the answer. */
const send = (port: number, account: number, { body, path }: Request) =>
  Effect.tryPromise(async (signal) => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, {
      signal,
      headers: { authorization: `Bearer ${tokenOf(account)}` },
      ...(body === undefined ? {} : { method: "POST", body })
    })
    const text = await response.text()
    if (!response.ok) throw new Error(`${path}: ${response.status} ${text}`)
    return text.split(`"spoiler_text"`).length - 1
  })

const heavyReadsAt = (opsUrl: string) =>
  Effect.map(Metrics.read(opsUrl), (metrics) => {
    const sum = (prefix: string) =>
      [...metrics].reduce((total, [name, value]) => name.startsWith(prefix) ? total + value : total, 0)
    const name = "rookery_postgres_heavy_reads_total"
    return { replica: sum(`${name}{server="replica"`), all: sum(name) }
  })

export const run = Effect.fnUntraced(
  function*(fixture: Fixture, plan: Plan, options: BenchOptions, seed: number, withReplica: boolean) {
    const [port, opsPort] = [yield* findFreePort, yield* findFreePort]
    const place = { postgresUrl: fixture.primary.url, dataDir: yield* temporaryFolder, port }
    const server = yield* launch(place, options, {
      DATABASE_REPLICA_URLS: withReplica ? fixture.replica.url : "",
      OPS_PORT: `${opsPort}`,
      RATE_LIMITS: "off",
      RATE_LIMIT_EXEMPT: "127.0.0.1",
      GRAPH_RUN_AT: "off"
    })
    const watched = [...fixture.watched, { name: "server", pid: server.pid }]
    const heavyReads = heavyReadsAt(`http://127.0.0.1:${opsPort}`)
    const random = Seeded.make(seed)

    const phase = Effect.fnUntraced(function*(kind: Kind, firstAccount: number, count: number) {
      const work = Array.from({ length: count }, (_, i) => ({
        account: firstAccount + i,
        request: requestOf(kind, fixture, random),
        post: kind !== "post" && i % readsPerPost === 0 ? requestOf("post", fixture, random) : undefined
      }))
      const [readsBefore, cpuBefore] = [yield* heavyReads, yield* processCpu(watched)]
      const answers = yield* Effect.forEach(
        work,
        Effect.fnUntraced(function*({ account, post, request }) {
          if (post !== undefined) yield* send(port, account, post)
          const began = performance.now()
          return { posts: yield* send(port, account, request), millis: performance.now() - began }
        }),
        { concurrency: plan.clients }
      )
      const [cpu, reads] = [yield* processCpu(watched), yield* heavyReads]
      return {
        micros: microsOf(cpuBefore, cpu, count),
        medianMillis: answers.map(({ millis }) => millis).sort((a, b) => a - b)[count >> 1]!,
        heavyReads: { replica: reads.replica - readsBefore.replica, all: reads.all - readsBefore.all },
        posts: answers.reduce((sum, { posts }) => sum + posts, 0)
      } satisfies Phase
    })

    // The first accounts have the most followers, so the readers are the last.
    const first = fixture.ids.length - plan.requests
    for (const kind of kinds) yield* phase(kind, first - warmAccounts, warmAccounts)
    const phases = yield* Effect.forEach(kinds, (kind) => phase(kind, first, plan.requests))
    return Object.fromEntries(kinds.map((kind, i) => [kind, phases[i]!])) as Record<Kind, Phase>
  },
  Effect.scoped
)
