/**
 * Measures the CPU time that the access log, traces and the check of home timelines add. Fronts with different settings
 * alternate on one runner.
 */
import { defaultLimits } from "@rookery/front/Settings"
import { Effect, Number as Num, Record } from "effect"
import { startCollector } from "../../monitoring/Collector.ts"
import * as BenchCluster from "../cluster/BenchCluster.ts"
import * as Metrics from "../cluster/Metrics.ts"
import { measureCost } from "../feed/Cost.ts"
import { mixed, prepare } from "../feed/Feed.ts"
import { type Bench, type BenchOptions, type Report, whole } from "../harness/Bench.ts"
import { runLoad } from "../load/Child.ts"

const full = { accounts: 2_000, rate: 500, rounds: 3, warm: 30 }
const turnSeconds = 5
const equalChecks = `rookery_home_checks_total{result="equal"}`

const settingsOf = (traces: Readonly<Record<string, string>>) => ({
  defaults: {},
  "access log": { ACCESS_LOG: "all", LOG_LEVEL: "Info" },
  "1 % traced": traces,
  // At their usual pace, checks would vanish in the noise.
  "many checks": { HOME_CHECK_MILLIS: "10" }
})

/** What one front did in one turn: microseconds of CPU time in all processes, and checks, both for each request. */
interface Turn {
  readonly micros: number
  readonly checks: number
}

type Turns = Readonly<Record<keyof ReturnType<typeof settingsOf>, ReadonlyArray<Turn>>>

const mean = (turns: ReadonlyArray<Turn>, of: keyof Turn): number =>
  Num.sumAll(turns.map((turn) => turn[of])) / turns.length

const report = (turns: Turns, rate: number): Report => {
  const request = mean(turns.defaults, "micros")
  const added = (of: keyof Turn) => mean(turns["many checks"], of) - mean(turns.defaults, of)
  const check = added("micros") / added("checks")
  const share = check / (request * rate * defaultLimits.homeCheckMillis / 1_000)
  return {
    tables: [{
      title: `CPU time of a request in all processes, at ${rate} requests/s`,
      columns: ["front", "µs", "µs in each turn"],
      rows: Object.entries(turns).map((
        [name, own]
      ) => [name, mean(own, "micros"), own.map(({ micros }) => Math.round(micros)).join(" ")])
    }],
    charts: [],
    goals: [{
      what: "share of the load for checks of home timelines",
      goal: "< 1 %",
      measured: `${(100 * share).toFixed(2)} %; a check takes ${Math.round(check)} µs`,
      isMet: check > 0 ? share < 0.01 : undefined
    }],
    data: turns
  }
}

const run = Effect.fnUntraced(function*(options: BenchOptions) {
  const rate = whole(options, "rate", full.rate)
  const collector = yield* startCollector("bench")
  const traces = { OTEL_EXPORTER_OTLP_ENDPOINT: collector.url, OTEL_EXPORTER_OTLP_HEADERS: "authorization=bench" }
  const more = new Map([["accounts", String(Math.round(full.accounts * options.scale))]])
  const { cluster, target } = yield* prepare({ ...options, more }, { withBaseline: false, runnerEnv: traces })
  const runners = cluster.members().filter(({ kind }) => kind === "runner")
  yield* Effect.forEach(cluster.members().filter(({ kind }) => kind === "front"), ({ stop }) => stop)
  const variants = yield* Effect.all(
    Record.map(
      settingsOf(traces),
      (env) =>
        Effect.map(cluster.startFront({ env: { ...env, REQUEST_WAIT_MILLIS_MAX: "0" } }), (front) => ({
          front,
          turns: new Array<Turn>()
        }))
    )
  )
  const all = Object.values(variants)
  let { seed } = options
  const plan = (url: string) => ({
    ...target,
    port: Number(new URL(url).port),
    connections: 64,
    mix: mixed,
    warmSeconds: 0,
    seed: seed++
  })

  yield* BenchCluster.say("warming up")
  yield* Effect.forEach(
    all,
    ({ front }) => runLoad({ ...plan(front.url), rate: rate / 2, seconds: whole(options, "warm", full.warm) }),
    { concurrency: all.length }
  )
  for (let round = 0; round < whole(options, "rounds", full.rounds); round++) {
    yield* BenchCluster.say(`round ${round + 1}`)
    for (const { front, turns } of round % 2 === 0 ? all : all.toReversed()) {
      const members = [front, ...runners]
      const before = yield* Metrics.total([front], equalChecks)
      const { costs, result } = yield* measureCost(
        { members, watched: BenchCluster.watched(cluster, members) },
        { ...plan(front.url), rate, seconds: turnSeconds }
      )
      const checks = (yield* Metrics.total([front], equalChecks)) - before
      turns.push({
        micros: Num.sumAll(Object.values(costs.micros)),
        checks: checks / (result.goodPerSecond * turnSeconds)
      })
    }
  }
  yield* BenchCluster.say(`the collector got ${collector.spans.length} spans`)
  return report(Record.map(variants, ({ turns }) => turns), rate)
})

export const watch: Bench = {
  name: "watch",
  about: "what the access log, traces and the check of home timelines cost",
  options: {
    rate: `requests/s (${full.rate})`,
    rounds: `turns of ${turnSeconds} s for each front (${full.rounds})`,
    warm: `seconds of warming up (${full.warm})`
  },
  run
}
