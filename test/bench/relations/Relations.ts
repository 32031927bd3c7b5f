/**
 * Measures questions about the follow graph in a runner's memory, beside SQL on the same Postgres, and how good the
 * suggestions are.
 */
import type { ActorLists, VersionedList } from "@rookery/graph/ActorLists"
import * as FollowGraph from "@rookery/graph/FollowGraph"
import * as Client from "@rookery/store/db/Client"
import { factWords, GraphStore } from "@rookery/store/graph/GraphStore"
import * as GraphGenerator from "@rookery/testkit/GraphGenerator"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, Layer, Redacted } from "effect"
import { say } from "../cluster/BenchCluster.ts"
import { type LoadedGraph, loadGraph } from "../cluster/LoadGraph.ts"
import * as Embedded from "../Embedded.ts"
import { type Bench, type BenchOptions, type Goal, type Report, whole } from "../harness/Bench.ts"
import { format } from "../harness/Table.ts"
import * as Edges from "./Edges.ts"
import * as Quality from "./Quality.ts"
import * as Questions from "./Questions.ts"

const full = { accounts: 50_000, questions: 2_000, sql: 300, people: 10_000 }
const follows = { followsMin: 50, followsMax: 150 }
const hiddenShare = 0.1
const memoryMax = 1024 ** 3
const listsAtOnce = 10_000

const goals = { commonMillis: 2, suggestMillis: 20, timesSql: 20, edgeBytes: 6 }

const makeGraph = (options: BenchOptions, random: Seeded.Seeded): Effect.Effect<Edges.Hidden> => {
  const file = options.more.get("graph")
  if (file !== undefined) return Effect.promise(() => Edges.read(file, hiddenShare, random))
  const accounts = whole(options, "accounts", Math.round(full.accounts * options.scale))
  return Effect.sync(() => ({
    graph: GraphGenerator.socialGraph({ accounts, ...follows, seed: options.seed }),
    hidden: new Map()
  }))
}

/** Loads all lists, and returns the bytes for one follow in one direction. */
const bytesPerEdge = ({ followees }: GraphGenerator.FollowGraph, { nos }: LoadedGraph) =>
  Effect.scoped(Effect.gen(function*() {
    const { lists } = yield* FollowGraph.make(memoryMax)
    for (let at = 0; at < nos.length; at += listsAtOnce) {
      for (const kind of ["followees", "followers"] as const) {
        yield* lists.read(kind, nos.subarray(at, at + listsAtOnce))
      }
    }
    return lists.bytes() / followees.length / 2
  }))

/** Stands in for actors that hold the lists of every second account, as on one of two runners. */
const actorsOf = Effect.fnUntraced(function*({ ids, nos }: LoadedGraph) {
  const { lists } = yield* FollowGraph.make(memoryMax)
  const [followees, followers] = [new Map<number, VersionedList>(), new Map<bigint, VersionedList>()]
  const held = nos.filter((_, i) => i % 2 === 0)
  for (let at = 0; at < held.length; at += listsAtOnce) {
    const some = held.subarray(at, at + listsAtOnce)
    const [facts, followed, following] = yield* Effect.all([
      lists.read("facts", some),
      lists.read("followees", some),
      lists.read("followers", some)
    ])
    some.forEach((no, i) => {
      followees.set(no, {
        version: facts[i]![factWords.followVersion]!,
        numbers: Uint32Array.of(no, ...followed[i]!).sort()
      })
      followers.set(ids[2 * (at + i)]!, { version: facts[i]![factWords.edgeSequence]!, numbers: following[i]! })
    })
  }
  return {
    followees: (_, reader) => followees.get(reader),
    followers: (author) => followers.get(author)
  } satisfies ActorLists
})

interface Results {
  readonly accounts: number
  readonly edges: number
  readonly edgeBytes: number
  readonly answers: ReadonlyArray<Questions.Answers>
  readonly quality: Quality.Quality | undefined
}

const goalsOf = ({ answers, edgeBytes, quality }: Results): ReadonlyArray<Goal> => {
  const below = (what: string, measured: number, limit: number, unit: string): Goal => ({
    what,
    goal: `≤ ${limit} ${unit}`,
    measured: `${format(measured)} ${unit}`,
    isMet: measured <= limit
  })
  const ratios = answers.map(({ memory, name, sql }): Goal => {
    const times = sql.p50 / memory.p50
    return {
      what: `${name}: median time of SQL / Rookery`,
      goal: `≥ ${goals.timesSql}`,
      measured: format(times),
      isMet: times >= goals.timesSql
    }
  })
  const found = quality?.found
  return [
    below("common follows, p99", answers[0]!.memory.p99, goals.commonMillis, "ms"),
    below("suggestions, p99", answers[1]!.memory.p99, goals.suggestMillis, "ms"),
    ...ratios,
    below("memory for a follow in one direction", edgeBytes, goals.edgeBytes, "bytes"),
    ...(found === undefined ? [] : [{
      what: "hidden follows among the first 20 suggestions",
      goal: `> ${Math.max(found.popularity, found["common neighbours"])}`,
      measured: String(found.suggestions),
      isMet: found.suggestions > Math.max(found.popularity, found["common neighbours"])
    }])
  ]
}

const reportOf = (results: Results): Report => {
  const { accounts, answers, edges, quality } = results
  return {
    tables: [
      {
        title: `${format(accounts)} accounts, ${format(edges)} follows; times in ms, everything in memory`,
        columns: ["question", "p50", "p99", "mean", "SQL p50", "SQL p99", "SQL mean"],
        rows: answers.map((
          { memory, name, sql }
        ) => [name, memory.p50, memory.p99, memory.mean, sql.p50, sql.p99, sql.mean])
      },
      ...(quality === undefined ? [] : [{
        title: `${format(quality.hidden)} hidden follows of ${
          format(quality.people)
        } people: how many are among the first 20`,
        columns: ["way", "found", "%"],
        rows: Object.entries(quality.found).map(([way, found]) => [way, found, 100 * found / quality.hidden])
      }])
    ],
    charts: [],
    goals: goalsOf(results),
    data: results
  }
}

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const random = Seeded.make(options.seed)
  const hidden = yield* makeGraph(options, random)
  const { graph } = hidden
  const { url } = yield* Embedded.postgres
  yield* say(`loading ${format(graph.followees.length)} follows into Postgres`)
  const loaded = yield* loadGraph(url, graph, { postsPerAccount: () => 0, seed: options.seed })
  const stores = Layer.provideMerge(
    Layer.effect(GraphStore, GraphStore.make),
    Client.layer({ url: Redacted.make(url), maxConnections: 8, applicationName: "bench" })
  )
  return yield* Effect.gen(function*() {
    yield* say("loading all lists")
    const edgeBytes = yield* bytesPerEdge(graph, loaded)
    const runner = yield* FollowGraph.make(memoryMax, yield* actorsOf(loaded))
    yield* say("asking")
    const questions = Questions.draw(graph, random, whole(options, "questions", full.questions))
    const answers = yield* Questions.measure(runner, loaded, questions, whole(options, "sql", full.sql))
    const quality = hidden.hidden.size === 0
      ? undefined
      : yield* Quality.measure(runner, hidden, loaded, whole(options, "people", full.people))
    return reportOf({ accounts: graph.accounts, edges: graph.followees.length, edgeBytes, answers, quality })
  }).pipe(Effect.provide(stores))
})

export const relations: Bench = {
  name: "relations",
  about:
    "common follows and suggestions in a runner's memory, beside SQL; with a file, also how good the suggestions are",
  options: {
    graph: "file with lines `follower followee`, plain or gzipped. A tenth of its follows is hidden, to be found again",
    accounts:
      `accounts of the generated graph, with ${follows.followsMin} to ${follows.followsMax} follows each (${full.accounts} × scale)`,
    questions: `questions of each kind (${full.questions})`,
    sql: `questions of each kind in SQL (${full.sql})`,
    people: `people whose hidden follows are looked for (${full.people})`
  },
  run: (options) => Effect.scoped(measure(options))
}
