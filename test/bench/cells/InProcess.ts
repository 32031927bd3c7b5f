/**
 * Cells in this process, each with the real front, actors, gossip and search index. Their databases share one Postgres,
 * and their links are in memory.
 */
import * as SearchAndTrends from "@rookery/cluster/jobs/SearchAndTrends"
import * as Derive from "@rookery/cluster/programs/Derive"
import * as EmbeddedPostgres from "@rookery/cluster/servers/EmbeddedPostgres"
import * as Load from "@rookery/config/Load"
import * as TrendsElsewhere from "@rookery/datacenters/discovery/TrendsElsewhere"
import * as ForFronts from "@rookery/datacenters/ForFronts"
import * as GossipContext from "@rookery/datacenters/gossip/GossipContext"
import * as AccountRanks from "@rookery/datacenters/rows/AccountRanks"
import * as Front from "@rookery/front/Front"
import * as OtherDatacenters from "@rookery/front/OtherDatacenters"
import * as NoSnapshots from "@rookery/testkit/NoSnapshots"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { ConfigProvider, Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"
import { join } from "node:path"
import * as Deployment from "../../datacenters/inProcess/Deployment.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import type { Cell } from "./Cell.ts"
import { postgresSettings, serverSettings } from "./Settings.ts"

const configured = Effect.provide(Load.load, ConfigProvider.layer(ConfigProvider.fromUnknown(serverSettings)))

const serve = Effect.fnUntraced(function*(replication?: GossipContext.GossipContext) {
  const configuration = yield* configured
  const settings = { ...Derive.front(configuration, "bench"), port: 0 }
  const others = replication === undefined
    ? yield* OtherDatacenters.none
    : yield* ForFronts.connect(settings, {
      ...replication,
      fronts: replication.datacenters.names.map(() => []),
      media: []
    })
  yield* Layer.build(
    Layer.fresh(SearchAndTrends.layer(configuration, replication && TrendsElsewhere.refresh(replication)))
  )
  const { port } = yield* Front.serve(settings, others)
  const sql = yield* SqlClient.SqlClient
  return { port, sql, renewCounters: replication && AccountRanks.step(sql, replication, 0n) } satisfies Cell
})

const alone = Effect.fnUntraced(function*(postgresUrl: string) {
  const databaseUrl = yield* TestCluster.database(postgresUrl)
  const context = yield* Layer.build(TestCluster.layer({ databaseUrl, snapshots: NoSnapshots.layer }))
  return [yield* Effect.provideContext(serve(), context)]
})

/** The jobs that run every five minutes would fall into some runs and not into others. `Run.ts` starts their round. */
const sweepMillis = 3_600_000

/**
 * These loops compare each pair of cells, and find nothing to write here. With more cells than `pairedMax`, they alone
 * are too much for one process, which then cannot load the people.
 */
const rarely = { repairMillis: 600_000, fullScanMillis: 600_000, searchTextMillis: 600_000 }
const pairedMax = 4

const linked = Effect.fnUntraced(function*(postgresUrl: string, count: number) {
  const { all } = yield* Deployment.make({
    postgresUrl,
    seed: 1,
    datacenters: count,
    gossip: { ...GossipContext.serverDefaults, ...count > pairedMax && rarely, sweepMillis, rowMillis: 7 * 86_400_000 }
  })
  return yield* Effect.forEach(all, (datacenter) => {
    const { context, replication } = datacenter.running()!
    return Effect.provideContext(serve(replication), context)
  })
})

/** One cell is a server without datacenters. All end with the scope. */
export const start = Effect.fnUntraced(function*(count: number) {
  const folder = join(yield* temporaryFolder, "postgres")
  const { url } = yield* EmbeddedPostgres.start({ folder, settings: { ...postgresSettings, max_connections: "1000" } })
  const cells: ReadonlyArray<Cell> = yield* count === 1 ? alone(url) : linked(url, count)
  return cells
})
