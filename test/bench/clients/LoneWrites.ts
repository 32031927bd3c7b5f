/**
 * Posts and likes as a small server gets them: one at a time, each from somebody who has been silent for a while. Their
 * cost includes all that the server and Postgres do meanwhile.
 */
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import type { Goal } from "../harness/Bench.ts"
import * as Histogram from "../harness/Histogram.ts"
import { format, type Table } from "../harness/Table.ts"
import * as ClosedLoop from "../load/ClosedLoop.ts"
import * as HttpConnection from "../load/HttpConnection.ts"
import { paced } from "../load/Paced.ts"
import type { Person } from "../load/Plan.ts"
import { firstIdIn, newPost, type Request } from "../load/Requests.ts"
import type { Data } from "./Data.ts"
import type { Phase, phasesOf } from "./Phases.ts"

export const parts = ["lone-likes", "lone-posts"] as const
type Part = (typeof parts)[number]

export interface LonePhase extends Phase {
  /** Transactions that wrote, for each request. */
  readonly commits: number
}

/** Requests per second, at random times. */
const rate = 8
const connections = 8
/** About 480 requests, and one round of the jobs that run every minute. A shorter time catches those by chance. */
export const usualSeconds = 60
/** Likes go to one of this many newest posts. */
const targetsMax = 200
/**
 * The warm-up is by other people, and lasts for more than 30 s. V8 compiles during `both` and `likes`, which run at full
 * speed. `rest` is at the measured rate, and outlasts the background work for their posts.
 */
const warmSeconds = { both: 14, likes: 4, rest: 14, beforePosts: 5 }
/** CPU time as a share of that of the other checkout. */
const goalShare = 0.7

const atRate = Effect.fnUntraced(function*(port: number, seconds: number, seed: number, next: () => Request) {
  const open = yield* Effect.acquireRelease(
    Effect.sync(() => Array.from({ length: connections }, () => HttpConnection.open(port))),
    (all) => Effect.sync(() => all.forEach(({ close }) => close()))
  )
  const latency = Histogram.make()
  const faults: Array<number | undefined> = []
  const { due } = yield* paced({
    rate,
    warmSeconds: 0,
    seconds,
    slots: connections,
    seed,
    begin: (slot, at, done) => {
      open[slot]!.send(next().bytes, (answer) => {
        if (answer?.status === 200) Histogram.record(latency, performance.now() - at)
        else faults.push(answer?.status)
        done()
      })
      return true
    }
  })
  if (latency.count < due) {
    return yield* Effect.fail(new Error(`${latency.count} of ${due} requests succeeded; statuses: ${faults.join()}`))
  }
  return { perSecond: due / seconds, answers: due, latency: Histogram.summary(latency) }
}, Effect.scoped)

interface Plan {
  readonly port: number
  readonly parts: ReadonlyArray<string>
  readonly seconds: number
  readonly seed: number
}

/** Each measured request is by another person, who has never posted or liked on this server. */
export const measure = Effect.fnUntraced(function*(phases: ReturnType<typeof phasesOf>, data: Data, plan: Plan) {
  const { port, seconds, seed } = plan
  const chosen = parts.filter((part) => plan.parts.includes(part))
  if (chosen.length === 0) return []
  const random = Seeded.make(seed)
  const warming = [...Seeded.shuffled(random, data.people)]
  // The number of requests is random, and stays far below this.
  const silent = warming.splice(0, Math.ceil(1.25 * rate * seconds * parts.length) + 50)
  if (warming.length < 100) return yield* Effect.fail(new Error("lone writes need more --scale, or fewer --lone"))

  const host = `127.0.0.1:${port}`
  const targets: Array<string> = []
  let [made, answered] = [0, 0]
  const post = ({ token }: Person): Request => ({
    ...newPost(host, token, `${made++}`),
    onAnswer: (body) => targets[answered++ % targetsMax] = firstIdIn(body)
  })
  const like = ({ token }: Person): Request => ({
    kind: "like",
    bytes: HttpConnection.request("POST", `/api/v1/statuses/${random.pick(targets)}/favourite`, host, token, "{}")
  })
  const warmUp = (seconds: number, next: (person: Person) => Request) =>
    ClosedLoop.run({ port, connections: 1, warmSeconds: 0, seconds, next: () => next(random.pick(warming)) })

  let turn = 0
  yield* warmUp(warmSeconds.both, (person) => turn++ % 2 === 0 ? post(person) : like(person))
  yield* warmUp(warmSeconds.likes, like)
  yield* atRate(port, warmSeconds.rest, seed, () => like(random.pick(warming)))

  return yield* Effect.forEach(
    chosen,
    Effect.fnUntraced(function*(part: Part) {
      const write = part === "lone-posts" ? post : like
      if (write === post) yield* atRate(port, warmSeconds.beforePosts, seed, () => post(random.pick(warming)))
      const position = yield* data.statistics.logPosition
      const phase = yield* phases.ofLoad(part, connections, atRate(port, seconds, seed, () => write(silent.pop()!)))
      return {
        ...phase,
        commits: (yield* data.statistics.commitsSince(position)) / phase.answers,
        logBytes: (yield* data.statistics.logBytesSince(position)) / phase.answers
      } satisfies LonePhase
    })
  )
})

interface Runs {
  readonly name: string
  readonly runs: ReadonlyArray<{ readonly phases: ReadonlyArray<Phase> }>
}

const sum = (values: Readonly<Record<string, number>>): number => Object.values(values).reduce((a, b) => a + b, 0)

/** Returns the mean of a checkout's runs. NaN if the part did not run. */
const meanOf = ({ runs }: Runs, part: Part, of: (phase: LonePhase) => number): number => {
  const phases = runs.flatMap((run) => run.phases).filter((phase): phase is LonePhase => phase.name === part)
  return phases.reduce((total, phase) => total + of(phase), 0) / phases.length
}

const millisOf = (runs: Runs, part: Part): number => meanOf(runs, part, ({ micros }) => sum(micros) / 1_000)

export const table = (all: ReadonlyArray<Runs>): Table => ({
  title: `One request of ${rate} a second, with background work`,
  columns: ["", "", "CPU ms", "operations on Postgres", "commits", "log bytes"],
  rows: parts.flatMap((part) =>
    all.filter((runs) => millisOf(runs, part) >= 0).map((runs) => [
      part,
      runs.name,
      millisOf(runs, part),
      meanOf(runs, part, ({ operations }) => sum(operations)),
      meanOf(runs, part, ({ commits }) => commits),
      meanOf(runs, part, ({ logBytes }) => logBytes!)
    ])
  )
})

/** Compares the first checkout with the second. Pass no bare server. */
export const goals = ([own, other]: ReadonlyArray<Runs>): ReadonlyArray<Goal> =>
  parts.flatMap((part) => {
    const share = own && other ? millisOf(own, part) / millisOf(other, part) : Number.NaN
    return Number.isNaN(share) ? [] : [{
      what: `${part}: CPU time, as a share of that of ${other!.name}`,
      goal: `≤ ${goalShare}`,
      measured: format(share),
      isMet: share <= goalShare
    }]
  })
