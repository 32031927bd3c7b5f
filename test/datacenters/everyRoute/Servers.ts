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
import { type Context, Effect, Layer, Scope } from "effect"
import { SqlClient } from "effect/sql"
import * as Deployment from "../inProcess/Deployment.ts"
import * as Fronts from "../inProcess/Fronts.ts"
import * as Machines from "../splitData/Machines.ts"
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
  return {
    cells: [cell],
    deployment: undefined,
    hasMessagesUnderWay: () => false,
    chooseHalf: () => {},
    split: async () => {}
  }
})

interface CellOptions extends Pick<Deployment.Options, "copies"> {
  /** Cell 0 then has the people of cell 2, until `split` is called. */
  readonly isSplitLater?: boolean
}

const threeCells = Effect.fnUntraced(
  function*(settings: FrontSettings, run: (job: string) => Promise<void>, { isSplitLater, ...options }: CellOptions) {
    const [machines, ofHalves] = [Machines.make(), isSplitLater ? yield* TestCluster.mediaFolder : undefined]
    const deployment = yield* Deployment.make({
      ...options,
      postgresUrl: inject("postgresUrl"),
      seed: 1,
      datacenters: isSplitLater ? 2 : 3,
      site: "main",
      settings: runner,
      gossip: { rowMillis: 7 * 86_400_000 },
      ...isSplitLater && { accountMachines: machines.of, mediaFolder: (cell) => cell === 1 ? undefined : ofHalves }
    })
    const { all } = deployment
    const learnFeatureLevels = Effect.promise(() =>
      Background.started("replicated-tables", all.length * (all.length - 1)).then(() => run("replicated-tables"))
    )
    const [fronts, cells] = [[0, 1, 2].map((): Array<string> => []), new Array<Cell>()]
    /** The front ends when its cell stops. The next one takes its port, since other fronts read an address only once. */
    const startFront = ({ number, running }: Deployment.Datacenter) =>
      Effect.gen(function*() {
        const { replication } = running()!
        const port = Number(URL.parse(fronts[number]![0] ?? "")?.port ?? 0)
        yield* Layer.build(SearchAndTrends.layer(trends, TrendsElsewhere.refresh(replication)))
        const others = yield* ForFronts.connect(settings, { ...replication, fronts, media: [] })
        cells[number] = yield* serve({ ...settings, port }, others)
        fronts[number]![0] = cells[number].url
      }).pipe(Scope.provide(running()!.scope), Effect.provideContext(running()!.context))
    yield* Effect.andThen(learnFeatureLevels, Effect.forEach(all, startFront))
    const hasMessagesUnderWay = () =>
      all.some((to) => all.some((from) => from !== to && to.running()!.replication.links.state(from.name).pending > 0))
    const split = Effect.gen(function*() {
      const half = yield* deployment.split(all[0]!, machines.handOver())
      yield* Effect.andThen(learnFeatureLevels, Effect.forEach([all[0]!, half], startFront))
    })
    const runHere = Effect.runPromiseWith(yield* Effect.context<never>())
    return { cells, deployment, hasMessagesUnderWay, chooseHalf: machines.choose, split: () => runHere(split) }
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
  const { cells, chooseHalf, deployment, split, hasMessagesUnderWay } = yield* Effect.provideService(
    count === 1 ? oneServer(settings, accountMachines) : threeCells(settings, run, options),
    Jobs.AroundRounds,
    aroundRounds
  )
  const inAll = <A>(effect: Effect.Effect<A, unknown, Services>) =>
    Promise.all(cells.map(({ services }) => Effect.runPromiseWith(services)(effect)))
  const query = (text: string) =>
    inAll(SqlClient.SqlClient.use((sql) => Effect.map(sql.unsafe(text).values, ([row = []]) => row)))
  return {
    /** One server stands for each cell, and a cell for its later half. */
    cell: (number: number): Cell => cells[number % 3] ?? cells[0]!,
    /** All must have settled. The sweep waits for `run`. */
    split,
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
    openOnly: (number: number) => {
      chooseHalf(number === 2)
      return query(`UPDATE gossip_datacenters SET takes_accounts = number = ${number % cells.length} WHERE own`)
    }
  }
})

export type Servers = Effect.Success<ReturnType<typeof start>>
