/**
 * A runner inside the test process, with the real actors, the real Postgres stores and the real clock. It uses no
 * sockets and stores no cluster messages, but it serializes messages as between processes.
 */
import type { Bus } from "@rookery/bus/Bus"
import * as BusMemory from "@rookery/bus/memory/BusMemory"
import * as Entities from "@rookery/entities/Entities"
import * as Replication from "@rookery/entities/Replication"
import type { Settings } from "@rookery/entities/Settings"
import type { AccountStore } from "@rookery/store/accounts/AccountStore"
import * as RateLimitsMemory from "@rookery/store/admission/RateLimitsMemory"
import type { AuthorStore } from "@rookery/store/author/AuthorStore"
import * as SharedResultsAlone from "@rookery/store/cache/SharedResultsAlone"
import * as AllStores from "@rookery/store/db/AllStores"
import * as Client from "@rookery/store/db/Client"
import * as Migrate from "@rookery/store/db/Migrate"
import type { ForYouStore } from "@rookery/store/forYou/ForYouStore"
import type { GraphStore } from "@rookery/store/graph/GraphStore"
import type { IdSource } from "@rookery/store/ids/IdSource"
import * as LocalIds from "@rookery/store/ids/LocalIds"
import type { LinkTrendStore } from "@rookery/store/links/LinkTrendStore"
import * as MediaStoreFolder from "@rookery/store/media/MediaStoreFolder"
import type { PollStore } from "@rookery/store/polls/PollStore"
import type { PostStore } from "@rookery/store/posts/PostStore"
import type { QuoteStore } from "@rookery/store/quotes/QuoteStore"
import type { SearchStore } from "@rookery/store/search/SearchStore"
import type { PublicTimelineStore } from "@rookery/store/timelines/PublicTimelineStore"
import type { SnapshotStore } from "@rookery/store/timelines/SnapshotStore"
import { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import type { TrendStore } from "@rookery/store/trends/TrendStore"
import { Effect, identity, Layer, Redacted, type Scope } from "effect"
import { MessageStorage, RunnerHealth, Runners, RunnerStorage, Sharding, ShardingConfig } from "effect/cluster"
import type { SqlClient } from "effect/sql"
import { mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { shardsPerGroup } from "./databases/AccountShard.ts"
import * as ReusedDatabases from "./databases/ReusedDatabases.ts"
import * as TestDatabase from "./TestDatabase.ts"

export { shardsPerGroup }

type ReplicationServices =
  | AccountStore
  | AuthorStore
  | Bus
  | GraphStore
  | IdSource
  | PollStore
  | PostStore
  | PublicTimelineStore
  | ForYouStore
  | LinkTrendStore
  | SearchStore
  | TrendStore
  | QuoteStore
  | Scope.Scope
  | Sharding.Sharding
  | ShardingConfig.ShardingConfig
  | SqlClient.SqlClient
  | TimelineStore

export interface Options<E> {
  /** A migrated database, from {@link database}. */
  readonly databaseUrl: string
  /** Default: a new folder, which ends with the layer. */
  readonly mediaFolder?: string | undefined
  /** Its open connections, from {@link borrow}. By default the actors open their own. */
  readonly pool?: ReusedDatabases.Borrowed["pool"]
  readonly snapshots: Layer.Layer<SnapshotStore, E>
  /** In memory by default. */
  readonly bus?: Layer.Layer<Bus, E, SqlClient.SqlClient> | undefined
  readonly settings?: Partial<Settings>
  /** Replaces the timeline store of the actors, to slow it down or to make it fail. */
  readonly timelines?: (store: TimelineStore["Service"]) => TimelineStore["Service"]
  /** Whether the runner is overloaded. By default it never is. */
  readonly mustSave?: Effect.Effect<boolean>
  /** Actors end after this idle time. The cluster checks for idle actors every 5 s. */
  readonly entityIdleMillis?: number
  /** The machine number in new ids; 0 by default. */
  readonly machine?: number
  /** The machine numbers of new accounts. By default, they get `machine`. */
  readonly accountMachines?: ReadonlyArray<number> | undefined
  /** For tests with several datacenters. */
  readonly replication?: Effect.Effect<Replication.Replication, E, ReplicationServices>
}

/** Makes an empty database with Rookery's schema. Drops it when the scope closes. */
export const database = (serverUrl: string) =>
  TestDatabase.make({
    serverUrl,
    template: "cluster",
    migrate: (url) =>
      Migrate.migrate.pipe(
        Effect.provide(Client.operatorLayer({ url: Redacted.make(url), applicationName: "test migration" }))
      )
  })

const POOL = { maxConnections: 8, applicationName: "test cluster" }

/** Each connection plans every statement again, so a smaller pool saves a tenth of the time of Postgres. */
const LENT_POOL = { ...POOL, maxConnections: 4 }

const lenders = new Map<string, ReturnType<typeof ReusedDatabases.make>>()

/**
 * Like {@link database}, but much cheaper: an earlier test's database is emptied, and comes with its connections. Use it
 * only through these, and leave no settings or locks in them.
 */
export const borrow = (serverUrl: string) => {
  if (!lenders.has(serverUrl)) lenders.set(serverUrl, ReusedDatabases.make(database(serverUrl), LENT_POOL))
  return lenders.get(serverUrl)!
}

const sharding = (entityIdleMillis: number) =>
  Sharding.layer.pipe(
    Layer.provide([Runners.layerNoop, RunnerStorage.layerMemory, RunnerHealth.layerNoop]),
    Layer.provide(MessageStorage.layerNoop),
    Layer.provideMerge(ShardingConfig.layer({
      shardsPerGroup,
      entityMaxIdleTime: entityIdleMillis,
      simulateRemoteSerialization: true,
      sendRetryInterval: "20 millis"
    }))
  )

/** The Postgres stores, with their own connection pool. */
export const stores = (databaseUrl: string, applicationName: string) =>
  AllStores.layer.pipe(
    Layer.provideMerge(Client.layer({ ...POOL, url: Redacted.make(databaseUrl), applicationName }))
  )

/** The stores and the shards of accounts, as an operator's command has them. */
export const withoutActors = (databaseUrl: string) => Layer.merge(stores(databaseUrl, "test command"), sharding(60_000))

/** A folder for pictures, which is removed when the scope closes. */
export const mediaFolder = Effect.acquireRelease(
  Effect.promise(() => mkdtemp(join(tmpdir(), "rookery-media-"))),
  (folder) => Effect.promise(() => rm(folder, { recursive: true, force: true }))
)

const media = (folder: string | undefined) =>
  Layer.unwrap(Effect.map(folder === undefined ? mediaFolder : Effect.succeed(folder), MediaStoreFolder.layer))

/** The actors, and the services that their callers need: sharding, stores, ids and bus. */
export const layer = <E>(options: Options<E>) =>
  Layer.unwrap(
    Effect.map(
      Effect.orDie(options.replication ?? Effect.succeed(Replication.none)),
      (replication) => Entities.layer(options.settings ?? {}, replication, options.mustSave)
    )
  ).pipe(
    Layer.updateService(TimelineStore, options.timelines ?? identity),
    Layer.provideMerge(sharding(options.entityIdleMillis ?? 60_000)),
    Layer.provideMerge(options.bus ?? BusMemory.layer),
    Layer.provideMerge([
      options.pool === undefined
        ? stores(options.databaseUrl, POOL.applicationName)
        : Layer.provideMerge(AllStores.layer, options.pool),
      options.snapshots,
      media(options.mediaFolder),
      LocalIds.layer(options.machine, options.accountMachines),
      RateLimitsMemory.layer,
      SharedResultsAlone.layer
    ])
  )
