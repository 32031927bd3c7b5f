/** Compares a search for a common word with and without its other forms, over HTTP. */
import * as Stores from "@rookery/store/db/AllStores"
import * as Client from "@rookery/store/db/Client"
import * as Autovacuum from "@rookery/testkit/databases/Autovacuum"
import * as Graph from "@rookery/testkit/GraphGenerator"
import type * as Seeded from "@rookery/testkit/Seeded"
import { Effect, Layer, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import * as Words from "../archive/Words.ts"
import * as BenchCluster from "../cluster/BenchCluster.ts"
import { loadGraph } from "../cluster/LoadGraph.ts"
import { type Bench, type BenchOptions, type Report, whole } from "../harness/Bench.ts"
import { microsOf, processCpu } from "../harness/ProcessCpu.ts"
import { format } from "../harness/Table.ts"
import { tokenOf } from "../load/Tokens.ts"
import { indexPosts } from "../replicas/Fixture.ts"

const full = { posts: 300_000, searches: 500, rounds: 3 }
const postsPerAccount = 100
const pageSize = 20

/** Each is added to this share of the posts, in one of its forms. The first form is searched. */
const words = [
  { share: 0.2, forms: ["cancel", "cancelled", "cancelling", "cancels"] },
  { share: 0.02, forms: ["magpie", "magpies"] }
]

/** A search with other forms may cost at most this many times as much. */
const goal = 2

interface Step {
  readonly word: string
  readonly anyForm: boolean
  readonly micros: number
  readonly medianMillis: number
}

const text = (random: Seeded.Seeded): string =>
  [Words.text(random), ...words.flatMap(({ forms, share }) => random.chance(share) ? [random.pick(forms)] : [])].join(
    " "
  )

const load = Effect.fnUntraced(function*(url: string, accounts: number, seed: number) {
  yield* BenchCluster.say(`loading and indexing ${accounts * postsPerAccount} posts`)
  const graph = Graph.socialGraph({ accounts, followsMin: 3, followsMax: 10, seed })
  yield* loadGraph(url, graph, { postsPerAccount: () => postsPerAccount, text, token: tokenOf, seed })
  const pool = { url: Redacted.make(url), maxConnections: 2, applicationName: "rookery bench" }
  yield* Effect.provide(indexPosts, Layer.provide(Stores.layer, Client.layer(pool)))
  yield* Effect.provide(SqlClient.SqlClient.use(Autovacuum.withHousekeeping), Client.operatorLayer(pool))
})

/** Returns the milliseconds of one search. Fails unless its page is full, and has other forms only on request. */
const timeSearch = (url: string, reader: number, word: string, anyForm: boolean) =>
  Effect.promise(async () => {
    const path = `/api/v2/search?type=statuses&limit=${pageSize}&q=${word}&word_forms=${anyForm}`
    const start = performance.now()
    const response = await fetch(url + path, { headers: { authorization: `Bearer ${tokenOf(reader)}` } })
    const body = await response.text()
    const millis = performance.now() - start
    const { statuses, word_forms: forms = [] } = JSON.parse(body) as Partial<Record<string, ReadonlyArray<unknown>>>
    if (statuses?.length !== pageSize || forms.length > 0 !== anyForm) throw new Error(`${path}: ${body.slice(0, 200)}`)
    return millis
  })

const report = (posts: number, steps: ReadonlyArray<Step>): Report => ({
  tables: [{
    title: `A search among ${format(posts)} posts`,
    columns: ["word", "forms", "CPU time in all processes, µs", "median, ms"],
    rows: steps.map((
      { anyForm, medianMillis, micros, word }
    ) => [word, anyForm ? "all" : "exact", micros, medianMillis])
  }],
  charts: [],
  goals: words.map(({ forms: [word], share }) => {
    // Other work on the machine only ever adds time.
    const least = (anyForm: boolean) =>
      Math.min(...steps.filter((step) => step.word === word && step.anyForm === anyForm).map(({ micros }) => micros))
    const ratio = least(true) / least(false)
    return {
      what: `CPU time with other forms, of a word in ${100 * share} % of the posts`,
      goal: `≤ ${goal} × exact`,
      measured: `${format(ratio)} × exact`,
      isMet: ratio <= goal
    }
  }),
  data: steps
})

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const accounts = Math.max(30, Math.round(full.posts * options.scale / postsPerAccount))
  const count = whole(options, "searches", full.searches)
  const cluster = yield* BenchCluster.make(options)
  yield* load(cluster.postgresUrl, accounts, options.seed)
  const runners = yield* BenchCluster.startRunners(cluster, 1)
  const front = yield* cluster.startFront()
  const cpu = processCpu(BenchCluster.watched(cluster, [...runners, front]))
  const step = Effect.fnUntraced(function*(word: string, anyForm: boolean) {
    const before = yield* cpu
    const readers = Array.from({ length: count }, (_, i) => i % accounts)
    const times = yield* Effect.forEach(readers, (reader) => timeSearch(front.url, reader, word, anyForm))
    const micros = Object.values(microsOf(before, yield* cpu, count)).reduce((sum, one) => sum + one, 0)
    return { word, anyForm, micros, medianMillis: times.toSorted((a, b) => a - b)[count >> 1]! } satisfies Step
  })
  const round = Effect.all(words.flatMap(({ forms }) => [step(forms[0]!, false), step(forms[0]!, true)]))
  yield* BenchCluster.say("searching")
  const [_warmUp, ...rounds] = yield* Effect.replicateEffect(round, 1 + whole(options, "rounds", full.rounds))
  return report(accounts * postsPerAccount, rounds.flat())
})

export const search: Bench = {
  name: "search",
  about: `CPU time of a search for a common word among ${format(full.posts)} posts, with and without its other forms`,
  options: {
    searches: `searches of each measurement (${full.searches})`,
    rounds: `times that all are measured, in turn (${full.rounds})`
  },
  run: (options) => Effect.scoped(measure(options))
}
