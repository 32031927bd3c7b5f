/** Compares the CPU time of a home page on which every post has five kinds of reactions with that of one with likes. */
import { Effect } from "effect"
import { say } from "../cluster/BenchCluster.ts"
import { type Bench, type BenchOptions, type Report, whole } from "../harness/Bench.ts"
import { format } from "../harness/Table.ts"
import type { Person } from "../load/Plan.ts"
import { measureCost } from "./Cost.ts"
import { prepare } from "./Feed.ts"

const full = { accounts: 1_000, rate: 300, rounds: 2, step: 6 }
const emoji = ["🎉", "👍", "❤️", "😂", "👀"]

/** A page with reactions may cost at most this many times as much. */
const goal = 1.2

type Kind = "likes" | "reactions"

interface Status {
  readonly id: string
  readonly reblog: Status | null
  readonly favourites_count: number
  readonly reactions?: ReadonlyArray<unknown>
}

const caller = (port: number) => <A>({ token }: Person, method: string, path: string) =>
  Effect.promise(async () => {
    const headers = { authorization: `Bearer ${token}` }
    const response = await fetch(`http://127.0.0.1:${port}/api/${path}`, { method, headers })
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${await response.text()}`)
    return await response.json() as A
  })

/** Lets each reader like every post that any of them reads. So they all have a viewer state for all posts. */
const mark = Effect.fnUntraced(function*(port: number, readers: ReadonlyArray<Person>, kind: Kind) {
  const call = caller(port)
  const pages = Effect.map(
    Effect.forEach(readers, (reader) => call<ReadonlyArray<Status>>(reader, "GET", "v1/timelines/home")),
    (all) => all.flat().map((status) => status.reblog ?? status)
  )
  const markPost = ({ id, reactions }: Status) =>
    Effect.forEach(
      readers,
      Effect.fnUntraced(function*(reader, i) {
        if (kind === "reactions") return yield* call(reader, "PUT", `x/statuses/${id}/reaction?emoji=${emoji[i]}`)
        if (reactions !== undefined) yield* call(reader, "POST", `v1/statuses/${id}/unfavourite`)
        return yield* call(reader, "POST", `v1/statuses/${id}/favourite`)
      })
    )
  yield* Effect.forEach(new Map((yield* pages).map((post) => [post.id, post])).values(), markPost, { concurrency: 8 })
  const isRight = ({ favourites_count, reactions = [] }: Status): boolean =>
    favourites_count >= emoji.length && reactions.length === (kind === "likes" ? 0 : emoji.length)
  if (!(yield* pages).every(isRight)) return yield* Effect.fail(new Error(`not every post has five ${kind}`))
})

const report = (steps: ReadonlyArray<{ readonly kind: Kind; readonly micros: number }>): Report => {
  // Other work on the machine only ever adds time.
  const least = (kind: Kind) => Math.min(...steps.filter((step) => step.kind === kind).map(({ micros }) => micros))
  const ratio = least("reactions") / least("likes")
  return {
    tables: [{
      title: "CPU time of a home page in all processes, µs",
      columns: ["each post has five", "µs"],
      rows: steps.map(({ kind, micros }) => [kind, micros])
    }],
    charts: [],
    goals: [{
      what: "a page with reactions",
      goal: `≤ ${goal} × likes`,
      measured: `${format(ratio)} × likes`,
      isMet: ratio <= goal
    }],
    data: steps
  }
}

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const more = new Map([["accounts", String(full.accounts)], ...options.more])
  const { bed, target } = yield* prepare({ ...options, more }, { withBaseline: false })
  const people = target.people.slice(0, emoji.length)
  const [rate, seconds] = [whole(options, "rate", full.rate), whole(options, "step", full.step)]
  const mix = { home: 1, user: 0, post: 0 }
  const step = Effect.fnUntraced(function*(kind: Kind) {
    yield* say(`reading posts with ${kind}`)
    yield* mark(target.port, people, kind)
    const { costs } = yield* measureCost(bed, {
      ...target,
      people,
      mix,
      rate,
      seconds,
      warmSeconds: 0,
      seed: options.seed
    })
    return { kind, micros: Object.values(costs.micros).reduce((sum, micros) => sum + micros, 0) }
  })
  const kinds = Array.from({ length: whole(options, "rounds", full.rounds) }, () => ["likes", "reactions"] as const)
    .flat()
  const [_warmUp, ...steps] = yield* Effect.forEach(["reactions" as const, ...kinds], step)
  return report(steps)
})

export const reactions: Bench = {
  name: "reactions",
  about: "CPU time of home pages whose posts have five kinds of reactions, compared with five likes",
  options: {
    accounts: `accounts (${full.accounts})`,
    rate: `requests/s (${full.rate})`,
    rounds: `times that both are measured, in turn (${full.rounds})`,
    step: `seconds of each measurement (${full.step})`
  },
  run: (options) => Effect.scoped(measure(options))
}
