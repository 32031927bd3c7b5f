import { assert, it } from "@effect/vitest"
import * as Client from "@rookery/testkit/Client"
import * as FlakySnapshots from "@rookery/testkit/FlakySnapshots"
import * as Replay from "@rookery/testkit/Replay"
import * as Seeded from "@rookery/testkit/Seeded"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Layer, References, Semaphore } from "effect"
import type { SqlClient } from "effect/sql/SqlClient"
import { inject } from "vitest"
import * as PostgresGroup from "../postgres/PostgresGroup.ts"
import { readCounts, replicasAt, untilUsed } from "../replicas/ReplicaFixture.ts"
import { drive } from "./Drive.ts"
import * as RandomSettings from "./RandomSettings.ts"
import * as Scenario from "./Scenario.ts"

const millis = inject("oracleSeconds") * 1_000
const seed = inject("oracleSeed")
const readsMin = 50
const roundsMax = 5

it.live("home timelines equal the oracle with a replica that is paused and resumed", () =>
  Effect.gen(function*() {
    const random = Seeded.make(seed)
    const settings = { synchronous_commit: random.pick(["on", "off"]) }
    const { primary, standbys } = yield* PostgresGroup.start({ standbys: ["replica"], settings })
    const replica = standbys[0]!
    const databaseUrl = yield* TestCluster.database(primary.url)
    const replicaUrl = PostgresGroup.withDatabase(replica.url, new URL(databaseUrl).pathname.slice(1))
    const snapshots = FlakySnapshots.layer({ random: random.fork(), failing: 0.1, forgotten: 0.1, outdated: 0.2 })
    const tuned = RandomSettings.make(random)
    // Few timelines stay in memory, so that loads go on during the whole run.
    const cluster = TestCluster.layer({
      databaseUrl,
      snapshots,
      ...tuned,
      settings: { ...tuned.settings, residentTimelinesMax: 5 }
    })
    const counts = { pauses: 0, onReplica: 0, onPrimaryWhilePaused: 0 }
    const oneAtATime = Semaphore.makeUnsafe(1)

    const run = Effect.gen(function*() {
      const isUsed = Effect.provideContext(untilUsed(replica), yield* Effect.context<SqlClient>())
      /** Short pauses end while reads wait for the replica, and long ones send them to the primary. */
      const pause = (random: Seeded.Seeded) =>
        Effect.gen(function*() {
          yield* replica.pauseReplay
          const before = readCounts()
          yield* Effect.sleep(random.pick([10, 30, 300]))
          counts.onPrimaryWhilePaused += readCounts().primary - before.primary
          counts.pauses++
          yield* replica.resumeReplay
          yield* isUsed
          // That read was the test's own.
          counts.onReplica--
          yield* Effect.sleep(300)
        }).pipe(oneAtATime.withPermitsIfAvailable(1), Effect.asVoid)

      const client = yield* Client.make({ attemptMillis: 5_000, patienceMillis: 20_000 })
      yield* isUsed
      // Some plans read too little from the replica.
      for (
        let round = 0;
        round < roundsMax && !(counts.onReplica >= readsMin && counts.onPrimaryWhilePaused > 0);
        round++
      ) {
        const scenario = yield* Scenario.make(client, `round${round}`, 12, tuned.settings.threshold)
        const before = readCounts()
        const report = yield* drive(scenario, {
          replay: Replay.fromSeed(seed + round),
          operations: 150,
          millis,
          batchesPerCheck: 12,
          quiesceMillis: 15_000,
          disturb: pause,
          disturbShare: 0.3
        })
        counts.onReplica += readCounts().replica - before.replica
        console.log(`paused replica: seed ${seed}, round ${round}`, settings, report, counts)
      }
    })
    yield* Effect.provide(run, Layer.provideMerge(replicasAt([replicaUrl], 8), cluster))
    assert.isAtLeast(counts.onReplica, readsMin)
    assert.isAbove(counts.onPrimaryWhilePaused, 0)
  }).pipe(Effect.provideService(References.MinimumLogLevel, "Error")), roundsMax * millis + 240_000)
