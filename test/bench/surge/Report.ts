/** Makes the tables, the plots and the goals of the part `capacity`. */
import type { Goal, Report } from "../harness/Bench.ts"
import type { Chart } from "../harness/Svg.ts"
import { format } from "../harness/Table.ts"
import type { Refusal, Surge } from "./Capacity.ts"
import { inTime, type Kind, kinds, type Tally } from "./Plan.ts"

const coreShareMin = 0.8
const p99TimesMax = 10
const recoverySecondsMax = 5
const memoryTimesMax = 1.5
/**
 * Core requests are normal again when their p99 in one second is at most this many times that of the time before the
 * surge.
 */
const recoveredTimes = 2
/** It must stay so for this many seconds in a row. */
const recoveredSeconds = 5

const [before, surging] = [0, 1]
export const sent = ({ failed, good, refused }: Tally): number => failed + good + refused
export const share = (tally: Tally, count: number): string =>
  `${format(Math.round(1_000 * count / Math.max(1, sent(tally))) / 10)} %`

const rowsOf = ({ phases, result }: Surge) =>
  phases.flatMap((phase, i) =>
    kinds.map((kind) => {
      const tally = result.phases[i]![kind]
      const { max, p50, p99 } = tally.latency
      return [
        phase.name,
        kind,
        sent(tally) / phase.seconds,
        inTime(tally) / phase.seconds,
        share(tally, tally.refused),
        share(tally, tally.failed),
        p50,
        p99,
        max
      ]
    })
  )

/**
 * Seconds after the surge until no more requests fail, and the p99 is normal. Single slow seconds after that also occur
 * without a surge.
 */
const recoverySeconds = ({ phases, result }: Surge): number => {
  const after = result.seconds.slice(phases[before]!.seconds + phases[surging]!.seconds)
  const p99Max = recoveredTimes * result.phases[before]!.core.latency.p99
  const lastFailure = after.findLastIndex(({ core, extra, normal }) =>
    [core, normal, extra].some(({ failed, refused }) => failed + refused > 0)
  )
  const normalAt = after.findIndex((_, at) =>
    at > lastFailure && after.slice(at, at + recoveredSeconds).every(({ core }) => core.latency.p99 <= p99Max)
  )
  return normalAt === -1 ? after.length : normalAt
}

const goalsOf = (surge: Surge): ReadonlyArray<Goal> => {
  const { memory, peak, phases, result } = surge
  const [quiet, during] = [result.phases[before]!, result.phases[surging]!]
  const coreShare = inTime(during.core) / phases[surging]!.seconds / peak.core
  const times = during.core.latency.p99 / quiet.core.latency.p99
  // In whole percent. If both lower classes are refused entirely, chance decides which had more answers in the first
  // moment.
  const answered = (kind: Kind): number => Math.round(100 * inTime(during[kind]) / Math.max(1, sent(during[kind])))
  const grown = Math.max(...memory.slice(phases[before]!.seconds)) /
    Math.max(...memory.slice(0, phases[before]!.seconds))
  const recovery = recoverySeconds(surge)
  return [
    {
      what: "core answers/s in the surge, compared with a full server",
      goal: `≥ ${100 * coreShareMin} %`,
      measured: `${format(100 * coreShare)} %`,
      isMet: coreShare >= coreShareMin
    },
    {
      what: "core p99 in the surge, compared with before",
      goal: `< ${p99TimesMax} times`,
      measured: `${format(times)} times`,
      isMet: times < p99TimesMax
    },
    {
      what: "answered shares of core, normal and extra",
      goal: "in this order",
      measured: kinds.slice(0, 3).map((kind) => share(during[kind], inTime(during[kind]))).join(", "),
      isMet: answered("core") > answered("normal") && answered("normal") >= answered("extra")
    },
    {
      what: "normal again after the surge",
      goal: `≤ ${recoverySecondsMax} s`,
      measured: `${recovery} s`,
      isMet: recovery <= recoverySecondsMax
    },
    {
      what: "memory in the surge and after, compared with before",
      goal: `< ${memoryTimesMax} times`,
      measured: `${format(grown)} times`,
      isMet: grown < memoryTimesMax
    }
  ]
}

const chartsOf = ({ result: { seconds } }: Surge): ReadonlyArray<Chart> => [
  {
    name: "answers",
    title: "Good answers in each second",
    x: { label: "seconds" },
    y: { label: "answers/s" },
    series: kinds.slice(0, 3).map((kind) => ({
      label: kind,
      points: seconds.map((second, at) => [at, inTime(second[kind])] as const)
    }))
  },
  {
    name: "p99",
    title: "p99 of core answers in each second",
    x: { label: "seconds" },
    y: { label: "ms", isLog: true },
    series: [{ label: "core", points: seconds.map(({ core }, at) => [at, Math.max(1, core.latency.p99)] as const) }]
  }
]

/**
 * Returns how many times its capacity may come while a front still gives 80 % of its CPU time to answers. The rest goes
 * to refusals.
 */
const withstands = ({ answer, refusal }: Refusal): number => coreShareMin + (1 - coreShareMin) * answer / refusal

/** `refusal` is missing for code that refuses nothing. */
export const surgeReport = (surge: Surge, refusal?: Refusal): Report => ({
  tables: [
    {
      title:
        "Requests/s, and ms from the planned time of a request to its answer. `new`: home over a new connection, ten times a second",
      columns: ["phase", "requests", "sent/s", "within 2 s, /s", "refused", "failed", "p50", "p99", "most"],
      rows: rowsOf(surge)
    },
    ...(refusal === undefined ? [] : [{
      title: "CPU time of the server, and the surge in which 80 % of it still go to answers",
      columns: ["an answer, µs", "a refusal, µs", "times the capacity"],
      rows: [[refusal.answer, refusal.refusal, withstands(refusal)]]
    }])
  ],
  charts: chartsOf(surge),
  goals: goalsOf(surge),
  data: { surge, refusal }
})
