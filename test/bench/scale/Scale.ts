/**
 * Simulates clusters of up to 1,000 runners: how evenly people are spread, and how many messages fan-out sends. The
 * placement and the fan-out are the real code. Each runner is the same, so only one runs.
 */
import * as LocalSharding from "@rookery/cluster/sharding/LocalSharding"
import { defaultKnobs } from "@rookery/cluster/sharding/ShardingSettings"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { type Bench, type BenchOptions, type Report, whole } from "../harness/Bench.ts"
import { place, shardsOfPeople } from "./Placement.ts"
import { measure } from "./Traffic.ts"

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
const followersDefault = 200
const accountsDefault = 1_000_000

const directoryOf = (shards: number) =>
  Effect.provide(ShardDirectory.make, LocalSharding.layer({ ...defaultKnobs, shardsPerGroup: shards }))

const simulate = Effect.fnUntraced(function*(options: BenchOptions, { runners, shards }: (typeof sizes)[number]) {
  const people = shardsOfPeople(yield* directoryOf(shards), whole(options, "accounts", accountsDefault))
  const { imbalance, moved, runnerOf } = place(runners, shards, people)
  const traffic = yield* measure({
    runnerOf,
    people,
    posts: whole(options, "posts", postsDefault),
    meanFollowers: whole(options, "followers", followersDefault),
    lingerMillis: whole(options, "linger-ms", 20),
    seconds: options.seconds,
    random: Seeded.make(options.seed)
  })
  return { runners, shards, imbalance, moved, ...traffic }
})

const reportOf = (figures: ReadonlyArray<Effect.Success<ReturnType<typeof simulate>>>): Report => ({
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
      "kB sent"
    ],
    rows: figures.map(({ bytes, deliveries, imbalance, messages, moved, runners, shards }) => [
      runners,
      shards,
      imbalance,
      100 * moved,
      Math.round(deliveries),
      Math.round(messages),
      deliveries / Math.max(1, messages),
      Math.round(bytes / 1_000)
    ])
  }],
  charts: [{
    name: "messages",
    title: "Messages that one runner sends in a second",
    x: { label: "runners", isLog: true },
    y: { label: "messages/s", isLog: true },
    series: [{ label: "fan-out", points: figures.map(({ messages, runners }) => [runners, messages] as const) }]
  }],
  goals: [],
  data: figures
})

export const scale: Bench = {
  name: "scale",
  about: "simulate clusters of up to 1,000 runners, with the real placement and fan-out",
  options: {
    posts: `posts of each runner in a second (${postsDefault})`,
    followers: `mean number of followers (${followersDefault})`,
    accounts: `accounts that are spread over the shards (${accountsDefault.toLocaleString("en-US")})`,
    "linger-ms": "time in which a message waits for more posts (20)"
  },
  run: (options) => Effect.map(Effect.forEach(sizes, (size) => simulate(options, size)), reportOf)
}
