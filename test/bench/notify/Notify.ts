/** Measures likes over HTTP until the notification arrives at the recipient's socket: events per second and latency. */
import * as Client from "@rookery/store/db/Client"
import type { FollowGraph } from "@rookery/testkit/GraphGenerator"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import * as BenchCluster from "../cluster/BenchCluster.ts"
import { loadGraph } from "../cluster/LoadGraph.ts"
import { type Bench, type BenchOptions, rates, whole } from "../harness/Bench.ts"
import * as Sockets from "../live/Sockets.ts"
import * as HttpConnection from "../load/HttpConnection.ts"
import { tokenOf } from "../load/Tokens.ts"
import { profiled } from "../memory/Probing.ts"
import { bareSide } from "./Bare.ts"
import { makeLedger, pairs } from "./Likes.ts"
import { notifyReport } from "./Report.ts"
import { makeFrameCollector, type Side, type Step, steps } from "./Steps.ts"

const full = { recipients: 1_000, likers: 2_000, history: 10, connections: 256, runners: 1 }
const likeRates = [250, 500, 1_000, 1_500, 2_000, 2_500, 3_000, 4_000, 5_000, 6_000, 8_000]

export interface NotifyResult {
  readonly recipients: number
  readonly likers: number
  readonly rookery: ReadonlyArray<Step>
  readonly redis: ReadonlyArray<Step>
  readonly strange: number
}

/** Returns a graph without follows. */
export const graphWithoutFollows = (accounts: number): FollowGraph => ({
  accounts,
  starts: new Uint32Array(accounts + 1),
  followees: new Uint32Array(0)
})

const postIds = (postgresUrl: string) =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const rows = yield* sql<{ id: bigint; author: bigint }>`SELECT id, author FROM posts ORDER BY id`
    return rows.map((row) => ({ id: String(row.id), author: String(row.author) }))
  }).pipe(Effect.provide(Client.operatorLayer({ url: Redacted.make(postgresUrl), applicationName: "bench" })))

const prepare = Effect.fnUntraced(function*(options: BenchOptions) {
  const recipients = whole(options, "recipients", Math.max(10, Math.round(full.recipients * options.scale)))
  const likers = whole(options, "likers", full.likers)
  const cluster = yield* BenchCluster.make(options)
  const loaded = yield* loadGraph(cluster.postgresUrl, graphWithoutFollows(recipients + likers), {
    postsPerAccount: (i) => (i < recipients ? full.history : 0),
    token: tokenOf,
    seed: options.seed
  })
  const posts = yield* postIds(cluster.postgresUrl)
  const ids = Array.from(loaded.ids, String)
  return { cluster, likers: ids.slice(recipients), posts, recipients: ids.slice(0, recipients) }
})
export type Setup = Effect.Success<ReturnType<typeof prepare>>

const rookerySide = (
  options: BenchOptions,
  setup: Setup,
  front: { readonly url: string },
  watched: Side["watched"]
): Side => {
  const { host, port } = new URL(front.url)
  const slots = whole(options, "connections", full.connections)
  const connections = Array.from({ length: slots }, () => HttpConnection.open(Number(port)))
  const tokens = new Map(setup.likers.map((id, i) => [id, tokenOf(setup.recipients.length + i)]))
  return {
    watched,
    slots,
    ledger: makeLedger(),
    next: pairs(setup.likers, setup.posts.map((post) => post.id)),
    like: (slot, { liker, post }, onEnd) =>
      connections[slot]!.send(
        HttpConnection.request("POST", `/api/v1/statuses/${post}/favourite`, host, tokens.get(liker)!),
        (answer) => onEnd(answer?.status === 200)
      )
  }
}

/** Returns the steps, and one received frame as a sample. */
const measureRookery = Effect.fnUntraced(function*(options: BenchOptions, setup: Setup) {
  const { cluster } = setup
  const runners = yield* BenchCluster.startRunners(cluster, whole(options, "runners", full.runners))
  const front = yield* cluster.startFront()
  const members = [...runners, front]
  const side = rookerySide(options, setup, front, BenchCluster.watched(cluster, members))
  const collector = makeFrameCollector()
  let sample = ""
  const onText = (frame: Buffer) => {
    if (sample === "") sample = frame.toString("utf8")
    side.ledger.take(frame, collector.seen, collector.from, collector.to)
  }
  const tokens = setup.recipients.map((_, i) => tokenOf(i))
  yield* Sockets.open({ ...Sockets.streamOf(front.url, "user:notification"), tokens, onText })
  yield* BenchCluster.say(`${tokens.length} sockets are open`)
  const asked = rates(options, "rates", likeRates)
  const run = steps(side, collector, asked, options.seconds, options.seed)
  const done = yield* options.isProfiled
    ? profiled(members.map(({ pid }) => pid), cluster.probeFolder, "notify", options.out, run)
    : run
  return { done, sample, strange: side.ledger.strange() }
})

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const setup = yield* prepare(options)
  const { done, sample, strange } = yield* Effect.scoped(measureRookery(options, setup))
  for (const member of setup.cluster.members()) yield* member.stop
  yield* BenchCluster.say("measuring the baseline: one transaction each, Redis and a plain ws server")
  const collector = makeFrameCollector()
  const side = yield* bareSide(setup, sample, collector)
  const redis = yield* steps(side, collector, rates(options, "rates", likeRates), options.seconds, options.seed)
  return {
    likers: setup.likers.length,
    recipients: setup.recipients.length,
    rookery: done,
    redis,
    strange
  } satisfies NotifyResult
})

export const notify: Bench = {
  name: "notify",
  about: "likes/s until the notification is on the recipient's socket, and the latency",
  options: {
    recipients: `people with a socket (${full.recipients} × scale)`,
    likers: `people who send likes (${full.likers})`,
    rates: `likes/s to try, in order (${likeRates.join(",")})`,
    connections: `HTTP connections (${full.connections})`,
    runners: `runner processes (${full.runners})`
  },
  run: (options) => Effect.map(Effect.scoped(measure(options)), notifyReport)
}
