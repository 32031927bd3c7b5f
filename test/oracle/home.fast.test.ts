import { assert, describe, it } from "@effect/vitest"
import { feedCacheEvictions, windowsFromRecentIds } from "@rookery/observe/Metrics"
import * as Client from "@rookery/testkit/Client"
import * as FlakySnapshots from "@rookery/testkit/FlakySnapshots"
import * as Replay from "@rookery/testkit/Replay"
import * as Seeded from "@rookery/testkit/Seeded"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, References } from "effect"
import { inject } from "vitest"
import { drive, type Report } from "./Drive.ts"
import * as Fleet from "./Fleet.ts"
import * as RandomSettings from "./RandomSettings.ts"
import * as Scenario from "./Scenario.ts"

const millis = inject("oracleSeconds") * 1_000
const firstSeed = inject("oracleSeed")
const roundMillis = Math.min(8_000, millis)
const rounds = millis === 0 ? 1 : Math.ceil(millis / roundMillis)
const operations = 200
const people = 12
const groups = 2

const tell = (what: string, seed: number, report: Report): void => {
  console.log(`${what}: seed ${seed}`, report)
  assert.isAbove(report.operations, 20)
}

/** Hides expected warnings, such as failed snapshots and runners that leave. */
const quietly = Effect.provideService(References.MinimumLogLevel, "Error")

const oneRunner = (seed: number) =>
  Effect.gen(function*() {
    const random = Seeded.make(seed)
    const snapshots = FlakySnapshots.layer({ random: random.fork(), failing: 0.1, forgotten: 0.1, outdated: 0.2 })
    const tuned = RandomSettings.make(random)
    const databaseUrl = yield* TestCluster.database(inject("postgresUrl"))
    const cluster = TestCluster.layer({ databaseUrl, snapshots, ...tuned })
    const run = Effect.gen(function*() {
      const client = yield* Client.make({ attemptMillis: 5_000, patienceMillis: 20_000 })
      const scenario = yield* Scenario.make(client, "one", people, tuned.settings.threshold, groups)
      return yield* drive(scenario, {
        replay: Replay.fromSeed(seed),
        operations,
        millis: roundMillis,
        batchesPerCheck: 12,
        quiesceMillis: 15_000
      })
    })
    tell("one runner", seed, yield* Effect.provide(run, cluster))
  }).pipe(Effect.scoped, quietly)

const fleet = (seed: number, tune = RandomSettings.make) =>
  Effect.gen(function*() {
    const random = Seeded.make(seed)
    const snapshots = FlakySnapshots.layer({ random: random.fork(), failing: 0.05, forgotten: 0.1, outdated: 0.1 })
    const tuned = tune(random)
    const databaseUrl = yield* TestCluster.database(inject("postgresUrl"))
    const runners = yield* Fleet.make({ databaseUrl, snapshots, ...tuned }, 2)
    const run = Effect.gen(function*() {
      const client = yield* Client.make({ attemptMillis: 5_000, patienceMillis: 30_000 })
      const scenario = yield* Scenario.make(client, "fleet", people, tuned.settings.threshold, groups)
      const disturbances = { disturb: runners.change, disturbShare: 0.1 }
      return yield* drive(scenario, {
        replay: Replay.fromSeed(seed),
        operations,
        millis,
        batchesPerCheck: 12,
        quiesceMillis: 20_000,
        ...disturbances
      })
    })
    tell("fleet", seed, yield* Effect.provideContext(run, runners.client))
  }).pipe(Effect.scoped, quietly)

describe("home timelines compared with the oracle (I7, I8)", () => {
  // There are several rounds, since each has other random settings. The error of a failed round contains its seed.
  it.live(
    "one runner: follows, posts, deletes, transitions, evictions, idle actors, bad snapshots",
    () =>
      Effect.forEach(
        Array.from({ length: rounds }, (_, round) => firstSeed + round),
        oneRunner,
        { discard: true }
      ),
    millis * 2 + 120_000
  )

  it.live("several runners that join and leave while people write and read", () => fleet(firstSeed), millis + 180_000)

  it.live("the same with most authors pulled, and hardly any memory for their ids (I12)", () =>
    Effect.gen(function*() {
      const [evictions, windows] = [feedCacheEvictions.value, windowsFromRecentIds.value]
      yield* fleet(firstSeed + 1, RandomSettings.withManyStars)
      assert.isAbove(feedCacheEvictions.value, evictions, "feed caches were evicted")
      assert.isAbove(windowsFromRecentIds.value, windows, "windows came from recent ids")
    }), millis + 180_000)
})
