import { assert, inject, it } from "@effect/vitest"
import * as StaleProcesses from "@rookery/datacenters/site/StaleProcesses"
import { LeaseStore } from "@rookery/store/ids/LeaseStore"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as TopologyReport from "../../src/admin/TopologyReport.ts"
import * as UpgradeChecks from "../../src/doctor/UpgradeChecks.ts"

const check = Effect.gen(function*() {
  const [sql, leases, stale] = [yield* SqlClient.SqlClient, yield* LeaseStore, yield* StaleProcesses.make]
  for (const name of ["front http://host:1", "runner host:2", "runner host:3", "rookery cli"]) {
    yield* leases.acquire({ first: 0, last: 15 }, `${name}/1`, 60_000, 0)
  }
  assert.isEmpty(yield* TopologyReport.describe, "a server without cells")

  yield* sql`INSERT INTO gossip_datacenters (number, name, own, homes) VALUES (0, 'a', true, '{}'), (1, 'b', false, '{}')`
  yield* stale.saveReader(StaleProcesses.readerOf("front http://host:1"), 2)
  yield* stale.saveReader(StaleProcesses.readerOf("runner host:2"), 2)
  assert.deepStrictEqual(yield* stale.unawareOf(1), ["runner host:3"])
  assert.include((yield* TopologyReport.describe)[0], "without the current topology: runner host:3; restart")
  assert.include((yield* UpgradeChecks.staleProcesses).message, "runner host:3")
  assert.notInclude(JSON.stringify(yield* UpgradeChecks.featureLevel), "upgrade")

  yield* stale.saveReader(StaleProcesses.readerOf("runner host:3"), 2)
  assert.include(yield* UpgradeChecks.staleProcesses, { status: "ok" })
  assert.lengthOf(yield* stale.unawareOf(2), 3, "a third cell")

  yield* stale.setAwaited("b (no answer)")
  assert.include((yield* TopologyReport.describe)[0], "waits for b (no answer)")
  yield* stale.setAwaited("")
  assert.isEmpty(yield* TopologyReport.describe)
})

it.live("a process that was not restarted with the topology keeps a new cell closed, and is named", () =>
  Effect.scoped(Effect.flatMap(
    TestCluster.database(inject("postgresUrl")),
    (url) => Effect.provide(check, TestCluster.stores(url, "topology"))
  )))
