/** Measures pages of lists beside pages of home timelines, over HTTP, while people post. */
import { AccountId } from "@rookery/domain/ids/Ids"
import { membersMax } from "@rookery/domain/lists/Lists"
import * as Client from "@rookery/store/db/Client"
import { ListStore } from "@rookery/store/lists/ListStore"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, Redacted } from "effect"
import { say } from "../cluster/BenchCluster.ts"
import { prepare } from "../feed/Feed.ts"
import { runStep, type Step } from "../feed/Steps.ts"
import { type Bench, type BenchOptions, rates, type Report, whole } from "../harness/Bench.ts"
import { format } from "../harness/Table.ts"
import type { LoadPlan, OwnedList, Person } from "../load/Plan.ts"

const full = { lists: 500, warm: 60 }
const defaultRates = [500, 1_000]
const warmRate = 500
const mix: LoadPlan["mix"] = { home: 0.45, user: 0, post: 0.1, list: 0.45 }

/** A page of a list may take at most this many times as long as a page of a home timeline. */
const goal = 2

/** Makes lists of random people, each with another owner. */
const makeLists = (postgresUrl: string, people: ReadonlyArray<Person>, count: number, members: number, seed: number) =>
  Effect.gen(function*() {
    const store = yield* ListStore.make
    const random = Seeded.make(seed)
    return yield* Effect.forEach(people.slice(0, count), ({ accountId, token }) =>
      Effect.gen(function*() {
        const owner = AccountId.make(BigInt(accountId))
        const list = (yield* store.create(owner, { title: "bench", repliesPolicy: "list", exclusive: false }))!
        const chosen = Seeded.shuffled(random, people).slice(0, members).map((person) =>
          AccountId.make(BigInt(person.accountId))
        )
        yield* store.addMembers(owner, list.id, chosen)
        return { id: String(list.id), token } satisfies OwnedList
      }))
  }).pipe(Effect.provide(Client.operatorLayer({ url: Redacted.make(postgresUrl), applicationName: "rookery bench" })))

const ratioOf = ({ result: { kinds } }: Step): number => kinds.list.latency.p50 / kinds.home.latency.p50

const report = (steps: ReadonlyArray<Step>, lists: number, members: number): Report => ({
  tables: [{
    title: `${lists} lists of ${members} people; 45 % home, 45 % lists, 10 % posts; times in ms`,
    columns: [
      "planned/s",
      "answered/s",
      "home p50",
      "home p99",
      "list p50",
      "list p99",
      "list p50 / home p50",
      "failed"
    ],
    rows: steps.map((step) => {
      const { home, list } = step.result.kinds
      return [
        step.rate,
        step.result.goodPerSecond,
        home.latency.p50,
        home.latency.p99,
        list.latency.p50,
        list.latency.p99,
        ratioOf(step),
        home.bad + list.bad
      ]
    })
  }],
  charts: [],
  goals: steps.map((step) => ({
    what: `p50 of a list's page, at ${format(step.rate)} requests/s`,
    goal: `≤ ${goal} × home`,
    measured: `${format(ratioOf(step))} × home`,
    isMet: ratioOf(step) <= goal
  })),
  data: steps
})

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const { bed, cluster, target } = yield* prepare(options, { withBaseline: false })
  const count = Math.min(target.people.length, whole(options, "lists", full.lists))
  const members = Math.min(target.people.length, whole(options, "members", membersMax))
  yield* say(`making ${count} lists of ${members} people`)
  const lists = yield* makeLists(cluster.postgresUrl, target.people, count, members, options.seed)
  let { seed } = options
  const step = (rate: number, seconds = options.seconds) =>
    runStep(bed, { ...target, lists, mix, seconds, seed: seed++ }, rate)
  yield* say("warming up")
  yield* step(warmRate, whole(options, "warm", full.warm))
  return report(yield* Effect.forEach(rates(options, "rates", defaultRates), (rate) => step(rate)), count, members)
})

export const lists: Bench = {
  name: "lists",
  about: "pages of lists over HTTP, compared with pages of home timelines in the same load",
  options: {
    accounts: "accounts (20000 × scale)",
    lists: `lists that are read (${full.lists})`,
    members: `members of each list (${membersMax})`,
    rates: `requests/s to measure, in order (${defaultRates.join(",")})`,
    warm: `seconds of warming up, at ${warmRate} requests/s (${full.warm})`
  },
  run: (options) => Effect.scoped(measure(options))
}
