/** One server, or three cells of a site, in this process and with the same settings. */
import { inject } from "@effect/vitest"
import * as SearchAndTrends from "@rookery/cluster/jobs/SearchAndTrends"
import * as TrendsElsewhere from "@rookery/datacenters/discovery/TrendsElsewhere"
import * as ForFronts from "@rookery/datacenters/ForFronts"
import type { Renewal } from "@rookery/front/cache/Renewal"
import * as Passwords from "@rookery/front/features/logIn/passwords/Passwords"
import type { WebApp } from "@rookery/front/features/pages/WebApp"
import * as Front from "@rookery/front/Front"
import * as OtherDatacenters from "@rookery/front/OtherDatacenters"
import type { FrontSettings } from "@rookery/front/Settings"
import * as GraphJob from "@rookery/graph/jobs/GraphJob"
import * as Jobs from "@rookery/observe/Jobs"
import * as SnapshotStoreMemory from "@rookery/store/timelines/SnapshotStoreMemory"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { type Context, Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"
import * as Deployment from "../inProcess/Deployment.ts"
import * as Fronts from "../inProcess/Fronts.ts"
import * as Background from "./Background.ts"

/** Nothing connects to this address. */
export const publicUrl = "http://localhost:8080"

const frontSettings = Fronts.settingsOf({
  PUBLIC_URL: publicUrl,
  PASSWORD_GRANT: "true",
  TRUSTED_PROXIES: "127.0.0.1",
  LINK_PREVIEWS: "true",
  OUTGOING_ALLOWED_NETWORKS: "127.0.0.1"
})

export type Services = Layer.Success<ReturnType<typeof TestCluster.layer>>

interface Cell {
  readonly url: string
  readonly services: Context.Context<Services>
  readonly settings: FrontSettings
  readonly renewal: Renewal
  readonly setupLink: Effect.Effect<string | undefined, unknown>
}

/** The runner must not take a jump of the caches' clock for a pause of its process. */
const runner = { pauseMaxMillis: Number.MAX_SAFE_INTEGER }

const trends = { searchIndexMillis: 1, trendsMillis: 1, trendsHalfLifeMillis: 3_600_000, trendsAccountsMin: 2 }

/** The pages for log-in and sign-up exist only beside a web app. */
const noPages: WebApp = { files: [], file: () => undefined, page: () => Promise.resolve(undefined) }

const serve = Effect.fnUntraced(function*(settings: FrontSettings, others: OtherDatacenters.OtherDatacenters) {
  yield* GraphJob.start({ runAt: "off", followsMax: 1_000 })
  const { port, renewal, setupLink } = yield* Front.serve(settings, others, undefined, noPages).pipe(
    Effect.provideService(Passwords.NewHashes, { memory: 8, passes: 1, parallelism: 1 })
  )
  const services = yield* Effect.context<Services>()
  return {
    url: `http://127.0.0.1:${port}`,
    services,
    settings: { ...settings, ...others.settings },
    renewal,
    setupLink
  }
})

const oneServer = Effect.fnUntraced(function*(settings: FrontSettings, accountMachines?: ReadonlyArray<number>) {
  const services = yield* Layer.build(TestCluster.layer({
    accountMachines,
    databaseUrl: yield* TestCluster.database(inject("postgresUrl")),
    snapshots: SnapshotStoreMemory.layer({ entriesMax: 10_000, ttlSeconds: 600 }),
    settings: runner
  }))
  const cell: Cell = yield* Layer.build(SearchAndTrends.layer(trends)).pipe(
    Effect.andThen(OtherDatacenters.none),
    Effect.flatMap((none) => serve(settings, none)),
    Effect.provideContext(services)
  )
  return { cells: [cell], deployment: undefined, hasMessagesUnderWay: () => false }
})

type CellOptions = Pick<Deployment.Options, "copies">

const threeCells = Effect.fnUntraced(
  function*(settings: FrontSettings, run: (job: string) => Promise<void>, options: CellOptions) {
    const deployment = yield* Deployment.make({
      ...options,
      postgresUrl: inject("postgresUrl"),
      seed: 1,
      datacenters: 3,
      site: "main",
      settings: runner,
      gossip: { rowMillis: 7 * 86_400_000 }
    })
    const { all } = deployment
    // The cells learn each other's feature level.
    yield* Effect.promise(() => Background.started("replicated-tables", 6).then(() => run("replicated-tables")))
    const fronts = all.map((): Array<string> => [])
    const cells = yield* Effect.forEach(all, ({ number, running }) =>
      Effect.gen(function*() {
        const { replication } = running()!
        yield* Layer.build(SearchAndTrends.layer(trends, TrendsElsewhere.refresh(replication)))
        const cell: Cell = yield* serve(
          settings,
          yield* ForFronts.connect(settings, { ...replication, fronts, media: [] })
        )
        fronts[number]!.push(cell.url)
        return cell
      }).pipe(Effect.provideContext(running()!.context)))
    const hasMessagesUnderWay = () =>
      all.some((to) => all.some((from) => from !== to && to.running()!.replication.links.state(from.name).pending > 0))
    return { cells, deployment, hasMessagesUnderWay }
  }
)

/** They run until the scope closes. */
export const start = Effect.fnUntraced(function*(
  count: 1 | 3,
  { accountMachines, ...options }: CellOptions & { readonly accountMachines?: ReadonlyArray<number> } = {}
) {
  const settings = yield* frontSettings
  const skip = yield* Background.holdCacheClock
  const { aroundRounds, run } = Background.holdJobs()
  const { cells, deployment, hasMessagesUnderWay } = yield* Effect.provideService(
    count === 1 ? oneServer(settings, accountMachines) : threeCells(settings, run, options),
    Jobs.AroundRounds,
    aroundRounds
  )
  const inAll = <A>(effect: Effect.Effect<A, unknown, Services>) =>
    Promise.all(cells.map(({ services }) => Effect.runPromiseWith(services)(effect)))
  const query = (text: string) =>
    inAll(SqlClient.SqlClient.use((sql) => Effect.map(sql.unsafe(text).values, ([row = []]) => row)))
  return {
    /** One server stands for each cell. */
    cell: (number: number): Cell => cells[number % count]!,
    inAll,
    deployment,
    run: (job: Background.Periodic) => run(job),
    replicateDuring: <A>(request: Promise<A>) => Background.replicateDuring(run, request),
    settle: Background.makeSettle({ run, skip, query, hasMessagesUnderWay }),
    /** Compares every cached entry with Postgres, and returns the wrong ones. Call it when all has settled. */
    auditCaches: async () => {
      const wrong: Array<string> = []
      for (const { compare, name } of cells.flatMap(({ renewal }) => renewal.caches)) {
        const { differences } = await Effect.runPromise(compare(Infinity))
        wrong.push(...differences.map(({ drop, key }) => (drop(), `${name} ${key}`)))
      }
      return wrong
    },
    /** Closes the other cells for sign-ups. */
    openOnly: (number: number) => query(`UPDATE gossip_datacenters SET takes_accounts = number = ${number} WHERE own`)
  }
})

export type Servers = Effect.Success<ReturnType<typeof start>>
