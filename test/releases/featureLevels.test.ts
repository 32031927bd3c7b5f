/** Feature levels beside the leases and the messages of the releases. */
import { assert, describe, inject, it } from "@effect/vitest"
import * as LevelReport from "@rookery/cluster/admin/LevelReport"
import * as UpgradeChecks from "@rookery/cluster/doctor/UpgradeChecks"
import * as FeatureLevels from "@rookery/domain/releases/FeatureLevels"
import { LeaseStore } from "@rookery/store/ids/LeaseStore"
import { FeatureLevelStore } from "@rookery/store/releases/FeatureLevelStore"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { released } from "./MessageVersions.ts"
import { commitOf } from "./Releases.ts"

const { current } = FeatureLevels

const onDatabase = <A, E>(use: Effect.Effect<A, E, SqlClient.SqlClient | LeaseStore>) =>
  Effect.scoped(Effect.flatMap(
    TestCluster.database(inject("postgresUrl")),
    (url) => Effect.provide(use, TestCluster.stores(url, "feature levels"))
  ))

/** Each call has a new store, so that no answer is cached. */
const all = (where: "allHere" | "allEverywhere", feature: FeatureLevels.Feature) =>
  Effect.flatMap(FeatureLevelStore.make, (levels) => levels[where](feature))

describe.each([["0.3", 0], ["0.4", 1]] as const)("a process of %s", (version, level) => {
  const old = released(commitOf(version))

  it.live("lowers the level while it runs, also on a lease that a later process had", () =>
    onDatabase(Effect.gen(function*() {
      const [sql, leases] = [yield* SqlClient.SqlClient, yield* LeaseStore]
      const oldLeases = yield* old<{ make: typeof LeaseStore.make }>("@rookery/store/ids/LeaseStorePostgres").make
      const block = { first: 7, last: 7 }
      yield* leases.acquire(block, "new front/1", 60_000, 0)
      yield* leases.acquire({ first: 8, last: 9, isShared: true }, "new runner/2", 60_000, 0)
      assert.deepStrictEqual(yield* LevelReport.read, { here: current, everywhere: current, behind: [], others: [] })
      assert.isTrue(yield* all("allEverywhere", "featureLevels"))

      yield* leases.release(7, "new front/1")
      yield* oldLeases.acquire(block, "old front http://host/3", 60_000, 0)
      const behind = [{ name: "old front http://host", level }]
      assert.deepStrictEqual(yield* LevelReport.read, { here: level, everywhere: level, behind, others: [] })
      assert.isFalse(yield* all("allHere", "featureLevels"))
      assert.strictEqual(yield* all("allHere", "sparseRows"), level === 1)
      assert.deepStrictEqual(yield* sql`SELECT earlier_process_runs() AS runs`, [{ runs: level === 0 }])
      assert.include(yield* UpgradeChecks.featureLevel, { status: "warning" })
      assert.match(LevelReport.describe(yield* LevelReport.read)[1]!, /^ {2}old front http:\/\/host has \d \(0\./)

      yield* sql`UPDATE machine_leases SET expires_at = 0 WHERE machine = 7`
      assert.isTrue(yield* all("allHere", "featureLevels"))
      assert.include(yield* UpgradeChecks.featureLevel, { status: "ok" })
    })))
})

describe("another datacenter", () => {
  it.live("counts as 0 until it answers, and may go back", () =>
    onDatabase(Effect.gen(function*() {
      const [sql, levels] = [yield* SqlClient.SqlClient, yield* FeatureLevelStore.make]
      const everywhere = Effect.map(levels.read, (read) => read.everywhere)
      yield* sql`INSERT INTO gossip_datacenters (number, name, own, homes) VALUES (0, 'a', true, '{}'), (1, 'b', false, '{}')`
      assert.strictEqual(yield* everywhere, 0)
      assert.isTrue(yield* all("allHere", "featureLevels"))
      assert.isFalse(yield* all("allEverywhere", "sparseRows"))
      yield* sql`UPDATE gossip_datacenters SET reads_references = true`
      assert.strictEqual(yield* everywhere, 1)
      for (const said of [current + 1, current, current, 0]) {
        yield* levels.saveOther(1, said)
        assert.strictEqual(yield* everywhere, Math.min(said, current))
      }
      assert.deepStrictEqual(LevelReport.laggards(yield* levels.read), ["datacenter b has 0 (0.3 or earlier)"])
    })))
})
