import { assert, describe, it } from "@effect/vitest"
import * as SnapshotStoreMemory from "@rookery/store/timelines/SnapshotStoreMemory"
import * as Client from "@rookery/testkit/Client"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { inject } from "vitest"
import * as Scenario from "./Scenario.ts"
import { quiesce, verifyModes } from "./Verify.ts"

const readers = 8

describe("manual overrides of the fan-out mode", () => {
  it.live("end in the last mode set, even after many quick changes", () =>
    Effect.gen(function*() {
      const cluster = TestCluster.layer({
        databaseUrl: yield* TestCluster.database(inject("postgresUrl")),
        snapshots: SnapshotStoreMemory.layer({ entriesMax: 10_000, ttlSeconds: 60 }),
        settings: { sweepMillis: 100, claimMillis: 1_000 }
      })
      const run = Effect.gen(function*() {
        const client = yield* Client.make({ attemptMillis: 5_000, patienceMillis: 20_000 })
        const scenario = yield* Scenario.make(client, "overrides", readers + 1)
        const [author, ...others] = scenario.people as [Scenario.TestPerson, ...Array<Scenario.TestPerson>]
        yield* Effect.forEach(others, (reader) => client.setFollow(reader.id, author.id, true), { concurrency: 4 })
        for (let round = 0; round < 10; round++) {
          for (const override of ["pull", "push", "pull", "auto", "pull", "push"] as const) {
            yield* client.setOverride(author.id, override)
            scenario.overrides.set(author.id, override)
            yield* Effect.sleep(round)
          }
          yield* quiesce(20_000)
          yield* verifyModes(scenario)
        }
        assert.strictEqual((yield* client.describe(author.id)).mode.mode, "push")
      })
      yield* Effect.provide(run, cluster)
    }), 60_000)
})
