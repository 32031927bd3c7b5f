/**
 * How much of the primary's CPU time one read replica takes over, for reads that memory cannot answer.
 *
 * Baseline: the replica runs, but gets no reads.
 */
import { Effect } from "effect"
import { mkdir } from "node:fs/promises"
import { say } from "../cluster/BenchCluster.ts"
import { type Bench, type BenchOptions, type Report, whole } from "../harness/Bench.ts"
import * as Fixture from "./Fixture.ts"
import { type Kind, type Phase, readKinds, readsPerPost, run, warmAccounts } from "./Run.ts"

const full = { accounts: 5_000, requests: 600, clients: 8, rounds: 2 }
const goalShare = 0.5

type Runs = ReadonlyArray<Record<Kind, Phase>>

const mean = (runs: Runs, kinds: ReadonlyArray<Kind>, of: (phase: Phase) => number): number =>
  runs.flatMap((one) => kinds.map((kind) => of(one[kind]))).reduce((sum, value) => sum + value, 0) /
  (runs.length * kinds.length)

const cpuOf = (name: string) => (phase: Phase): number => phase.micros[name]! / 1_000
const percent = (share: number): string => `${Math.round(100 * share)} %`

const fall = (without: Runs, withOne: Runs, kinds: ReadonlyArray<Kind>): number =>
  1 - mean(withOne, kinds, cpuOf("primary")) / mean(without, kinds, cpuOf("primary"))

const report = (without: Runs, withOne: Runs, about: string): Report => {
  const groups: ReadonlyArray<readonly [string, ReadonlyArray<Kind>]> = [
    ...readKinds.map((kind) => [kind, [kind]] as const),
    ["all reads", readKinds],
    ["post", ["post"]]
  ]
  const both = (kinds: ReadonlyArray<Kind>, of: (phase: Phase) => number) =>
    [without, withOne].map((runs) => mean(runs, kinds, of))
  const share = (kinds: ReadonlyArray<Kind>): string => {
    const all = mean(withOne, kinds, ({ heavyReads }) => heavyReads.all)
    return all === 0 ? "" : percent(mean(withOne, kinds, ({ heavyReads }) => heavyReads.replica) / all)
  }
  const rounds = without.map((one, i) => percent(fall([one], [withOne[i]!], readKinds)))
  return {
    tables: [{
      title: `CPU time of a request in ms, without and with a replica; ${about}`,
      columns: ["request", "primary without", "with", "falls by", "replica", "Rookery without", "with"],
      rows: groups.map(([name, kinds]) => [
        name,
        ...both(kinds, cpuOf("primary")),
        percent(fall(without, withOne, kinds)),
        mean(withOne, kinds, cpuOf("replica")),
        ...both(kinds, cpuOf("server"))
      ])
    }, {
      title: "Answers",
      columns: ["request", "p50 in ms without", "with", "heavy reads on the replica", "posts in all without", "with"],
      rows: groups.map(([name, kinds]) => [
        name,
        ...both(kinds, (phase) => phase.medianMillis),
        share(kinds),
        ...both(kinds, (phase) => phase.posts)
      ])
    }],
    charts: [],
    goals: [{
      what: "fall of the primary's CPU time for all reads",
      goal: `≥ ${percent(goalShare)}`,
      measured: `${percent(fall(without, withOne, readKinds))} (rounds: ${rounds.join(", ")})`,
      isMet: fall(without, withOne, readKinds) >= goalShare
    }],
    data: { without, withOne }
  }
}

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const requests = Math.max(1, whole(options, "requests", Math.round(full.requests * options.scale)))
  const accounts = Math.max(requests + warmAccounts, 300, Math.round(full.accounts * options.scale))
  const plan = { requests, clients: Math.max(1, whole(options, "clients", full.clients)) }
  yield* Effect.promise(() => mkdir(options.out, { recursive: true }))
  const fixture = yield* Fixture.make(accounts, options.seed)
  const without: Array<Record<Kind, Phase>> = []
  const withOne: Array<Record<Kind, Phase>> = []
  for (let round = 0; round < Math.max(1, whole(options, "rounds", full.rounds)); round++) {
    // Both runs of a round send the same requests. They alternate in running first.
    for (const withReplica of round % 2 === 0 ? [false, true] : [true, false]) {
      yield* say(`round ${round + 1}, ${withReplica ? "with" : "without"} the replica`)
      const runs = withReplica ? withOne : without
      runs.push(yield* run(fixture, plan, options, options.seed + round, withReplica))
    }
  }
  const about = `${accounts} accounts, ${accounts * Fixture.postsPerAccount} posts, ${plan.clients} clients, ` +
    `a post after every ${readsPerPost} reads`
  return report(without, withOne, about)
})

export const replicas: Bench = {
  name: "replicas",
  about: "the primary's CPU time for cold timelines, old pages and search, without and with a read replica",
  options: {
    requests: `requests of each kind in a run (${full.requests} × scale)`,
    clients: `requests at a time (${full.clients})`,
    rounds: `pairs of runs (${full.rounds})`
  },
  run: measure
}
