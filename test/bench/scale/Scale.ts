/**
 * Simulates clusters of up to 1,000 runners: how evenly people are spread, and how many messages fan-out sends. The
 * placement and the fan-out are the real code. Each runner is the same, so only one runs.
 */
import * as LocalSharding from "@rookery/cluster/sharding/LocalSharding"
import { defaultKnobs } from "@rookery/cluster/sharding/ShardingSettings"
import { defaults } from "@rookery/entities/Settings"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { type Bench, type BenchOptions, rates, type Report, whole } from "../harness/Bench.ts"
import { place, shardsOfPeople } from "./Placement.ts"
import * as Traffic from "./Traffic.ts"

/** Sizes of clusters, each with a prime number of shards. */
const sizes = [
  { runners: 2, shards: 127 },
  { runners: 10, shards: 127 },
  { runners: 30, shards: 127 },
  { runners: 100, shards: 509 },
  { runners: 300, shards: 2_039 },
  { runners: 1_000, shards: 9_973 }
] as const

/** Posts of each runner in a second, and their mean number of followers: 30,000 posts/s by 1,000 runners. */
const postsDefault = 30
const followersDefault = 403
const accountsDefault = 1_000_000

/**
 * CPU time in microseconds, from the bench `runners`: of a message among 16 runners, and of a delivery with 2 runners at
 * full load, where messages hardly count. The second includes the publishing of the post.
 */
const measured = { message: 1_170, delivery: 3.3 }
const goal = { runners: 100, micros: 10 }

const directoryOf = (shards: number) =>
  Effect.provide(ShardDirectory.make, LocalSharding.layer({ ...defaultKnobs, shardsPerGroup: shards }))

/** Returns the effect that measures a cluster of this size. */
const prepare = Effect.fnUntraced(function*(options: BenchOptions, { runners, shards }: (typeof sizes)[number]) {
  const people = shardsOfPeople(yield* directoryOf(shards), whole(options, "accounts", accountsDefault))
  const { imbalance, moved, runnerOf } = place(runners, shards, people)
  const random = Seeded.make(options.seed)
  const measure = yield* Traffic.prepare({
    runnerOf,
    authors: Traffic.makeAuthors(whole(options, "followers", followersDefault), people, random),
    posts: whole(options, "posts", postsDefault),
    lingerMillis: whole(options, "linger-ms", defaults.lingerMillis),
    seconds: options.seconds,
    random
  })
  const [messageCost] = rates(options, "message-micros", [measured.message])
  const [deliveryCost] = rates(options, "delivery-micros", [measured.delivery])
  return Effect.map(measure, (traffic) => {
    const messageMicros = messageCost! * traffic.messages / traffic.deliveries
    return { runners, shards, imbalance, moved, ...traffic, messageMicros, micros: messageMicros + deliveryCost! }
  })
})

type Figure = Effect.Success<Effect.Success<ReturnType<typeof prepare>>>

const reportOf = (figures: ReadonlyArray<Figure>): Report => ({
  tables: [{
    title: "One runner of each cluster, in a second",
    columns: [
      "runners",
      "shards",
      "busiest runner / mean",
      "% of shards that move if a runner ends",
      "deliveries",
      "messages",
      "deliveries in a message",
      "kB sent",
      "fan-out ms",
      "µs a delivery: messages",
      "in all"
    ],
    rows: figures.map(({ bytes, deliveries, imbalance, messages, moved, runners, shards, ...costs }) => [
      runners,
      shards,
      imbalance,
      100 * moved,
      Math.round(deliveries),
      Math.round(messages),
      deliveries / Math.max(1, messages),
      Math.round(bytes / 1_000),
      costs.fanoutMillis,
      costs.messageMicros,
      costs.micros
    ])
  }],
  charts: [{
    name: "messages",
    title: "Messages that one runner sends in a second",
    x: { label: "runners", isLog: true },
    y: { label: "messages/s", isLog: true },
    series: [{ label: "fan-out", points: figures.map(({ messages, runners }) => [runners, messages] as const) }]
  }],
  goals: figures.filter(({ runners }) => runners === goal.runners).map(({ micros }) => ({
    what: `CPU time of a delivery with ${goal.runners} runners`,
    goal: `< ${goal.micros} µs`,
    measured: `${micros.toFixed(1)} µs`,
    isMet: micros < goal.micros
  })),
  data: figures
})

export const scale: Bench = {
  name: "scale",
  about: "simulate clusters of up to 1,000 runners, with the real placement and fan-out",
  options: {
    posts: `posts of each runner in a second (${postsDefault})`,
    followers: `mean number of followers (${followersDefault})`,
    accounts: `accounts that are spread over the shards (${accountsDefault.toLocaleString("en-US")})`,
    "linger-ms": `longest time in which a message waits for more posts (${defaults.lingerMillis})`,
    "message-micros": `CPU time of a message and its answer (${measured.message})`,
    "delivery-micros": `CPU time of a delivery without its messages (${measured.delivery})`
  },
  // The clusters mostly wait, so they run at the same time.
  run: (options) =>
    Effect.forEach(sizes, (size) => prepare(options, size)).pipe(
      Effect.flatMap((clusters) => Effect.all(clusters, { concurrency: "unbounded" })),
      Effect.map(reportOf)
    )
}
