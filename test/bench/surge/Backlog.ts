/**
 * Home beside thousands of changes from push to pull in the outbox, as an import leaves them.
 *
 * Baseline: an empty outbox, with the same authors both pushed and pulled.
 */
import * as FanoutMode from "@rookery/domain/timelines/FanoutMode"
import { taskKinds } from "@rookery/store/outbox/OutboxTask"
import * as GraphGenerator from "@rookery/testkit/GraphGenerator"
import { Effect } from "effect"
import { connect } from "../clients/Query.ts"
import { say } from "../cluster/BenchCluster.ts"
import { loadGraph } from "../cluster/LoadGraph.ts"
import * as Embedded from "../Embedded.ts"
import type { BenchOptions, Report } from "../harness/Bench.ts"
import { format } from "../harness/Table.ts"
import { tokenOf } from "../load/Tokens.ts"
import { runPlan } from "./Generator.ts"
import { inTime } from "./Plan.ts"
import { sent, share } from "./Report.ts"
import * as Site from "./Site.ts"

/** Each account is an author whose mode changes. A change costs two messages for each shard with followers. */
const graph = { accounts: 9_000, followsMin: 40, followsMax: 80 }
const accountsMin = 300
const readers = { count: 100, rate: 50, connections: 256 }
const seconds = { "warm-up": 8, "measured": 15 }
const timesMax = 3

export const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const { scale, seed } = options
  const accounts = Math.max(accountsMin, Math.round(graph.accounts * scale))
  yield* say(`loading ${accounts} authors`)
  const postgres = yield* Embedded.postgres
  const follows = GraphGenerator.socialGraph({ ...graph, accounts, seed })
  const { ids } = yield* loadGraph(postgres.url, follows, { postsPerAccount: () => 2, token: tokenOf, seed })
  const people = Array.from(ids.subarray(0, readers.count), (id, i) => ({ accountId: String(id), token: tokenOf(i) }))
  const sql = yield* connect(postgres.url)
  yield* sql`UPDATE search_progress SET posts_to = (SELECT max(id) FROM posts)`
  yield* sql`
    UPDATE authors SET mode = ${FanoutMode.modes.indexOf("both")}::int, heading = 1, epoch = epoch + 1,
      override = ${FanoutMode.overrides.indexOf("pull")}::int`
  const site = yield* Site.on(postgres.socketUrl, options)
  const left = Effect.map(sql<{ rows: number }>`SELECT count(*)::int AS rows FROM outbox`, ([row]) => row!.rows)
  const phases = Object.entries(seconds).map(([name, full]) => (
    { name, rate: readers.rate, seconds: Site.secondsOf(options, full) }
  ))
  const readHome = Effect.fnUntraced(function*(name: string) {
    yield* say(name)
    const [before, began] = [yield* left, performance.now()]
    yield* site.start
    const listening = performance.now()
    const result = yield* runPlan({
      port: site.port,
      people,
      phases,
      connections: readers.connections,
      only: "home",
      seed
    })
    const after = yield* left
    const perSecond = 1_000 * (before - after) / (performance.now() - listening)
    return { name, startSeconds: (listening - began) / 1_000, home: result.phases[1]!.home, before, after, perSecond }
  }, Effect.scoped)

  const usual = yield* readHome("empty outbox")
  yield* sql`
    INSERT INTO outbox (owner, kind, payload, claimed_until)
    SELECT account, ${taskKinds.Transition}::int, jsonb_build_object('epoch', epoch), now() FROM authors`
  const beside = yield* readHome("backlog")
  const times = beside.home.latency.p50 / usual.home.latency.p50
  const isServed = inTime(beside.home) > sent(beside.home) / 2
  const caveat = !isServed
    ? ", but most Homes were refused or late"
    : beside.after === 0
    ? ", but the backlog ended early"
    : ""
  const report: Report = {
    tables: [{
      title: `${readers.rate} Homes a second, in ms`,
      columns: ["beside", "start, s", "within 2 s", "p50", "p99", "rows before", "after", "rows/s"],
      rows: [usual, beside].map((
        { after, before, home, name, perSecond, startSeconds }
      ) => [
        name,
        startSeconds,
        share(home, inTime(home)),
        home.latency.p50,
        home.latency.p99,
        before,
        after,
        perSecond
      ])
    }],
    charts: [],
    goals: [{
      what: "Home's median beside a backlog that shrinks, compared with the usual",
      goal: `≤ ${timesMax} times`,
      measured: `${format(times)} times${caveat}`,
      isMet: beside.after === 0 && times <= timesMax
        ? undefined
        : isServed && beside.after < beside.before && times <= timesMax
    }],
    data: { usual, beside }
  }
  return report
}, Effect.scoped)
