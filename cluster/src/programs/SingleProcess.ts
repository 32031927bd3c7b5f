/**
 * Runs Rookery as a single process on an existing database. It is runner and front in one, and its snapshots and bus
 * are in memory.
 */
import type { Configuration } from "@rookery/config/Load"
import * as Entities from "@rookery/entities/Entities"
import type { FrontSettings } from "@rookery/front/Settings"
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import { ConnectAll, LikeAll, PublishAll, Publisher } from "@rookery/protocol/Publisher"
import { ReadMemory, TimelineShard } from "@rookery/protocol/TimelineShard"
import { refuseNewerSchema } from "@rookery/store/db/Migrate"
import { IdSource } from "@rookery/store/ids/IdSource"
import type { SearchStore } from "@rookery/store/search/SearchStore"
import type { TrendStore } from "@rookery/store/trends/TrendStore"
import { Context, Effect, Latch, Layer, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { join } from "node:path"
import type { AdminError } from "../admin/AdminError.ts"
import * as AdminInvalidations from "../admin/AdminInvalidations.ts"
import * as CacheSizes from "../dependencies/CacheSizes.ts"
import * as DatabaseLock from "../dependencies/DatabaseLock.ts"
import * as OtherDatacenters from "../dependencies/OtherDatacenters.ts"
import * as ProcessName from "../dependencies/ProcessName.ts"
import * as Storage from "../dependencies/Storage.ts"
import * as WebApp from "../dependencies/WebApp.ts"
import * as CheckJob from "../health/CheckJob.ts"
import * as Archive from "../jobs/Archive.ts"
import * as BackupJob from "../jobs/BackupJob.ts"
import * as ClockWatch from "../jobs/ClockWatch.ts"
import * as GraphJob from "../jobs/GraphJob.ts"
import * as Housekeeping from "../jobs/Housekeeping.ts"
import * as MediaHousekeeping from "../jobs/MediaHousekeeping.ts"
import * as OnlineChanges from "../jobs/OnlineChanges.ts"
import * as OverloadLevel from "../jobs/OverloadLevel.ts"
import * as SearchAndTrends from "../jobs/SearchAndTrends.ts"
import * as SecretsJob from "../jobs/SecretsJob.ts"
import { withPorts } from "../local/FreePort.ts"
import * as SingleProcessFile from "../local/SingleProcessFile.ts"
import * as Keys from "../secrets/Keys.ts"
import * as LocalCalls from "../sharding/LocalCalls.ts"
import * as LocalSharding from "../sharding/LocalSharding.ts"
import * as OpsServer from "../telemetry/OpsServer.ts"
import * as ScalingSignals from "../telemetry/ScalingSignals.ts"
import * as StartLog from "../telemetry/StartLog.ts"
import * as TracedActors from "../telemetry/TracedActors.ts"
import * as TraceExport from "../telemetry/TraceExport.ts"
import * as derive from "./Derive.ts"
import { announceReady } from "./Main.ts"
import * as Migrate from "./Migrate.ts"
import { serveClients } from "./ServeClients.ts"
import * as ServerDefaults from "./ServerDefaults.ts"
import * as StartWarnings from "./StartWarnings.ts"
import { type Addresses, welcome } from "./Welcome.ts"

const nameOf = (configuration: derive.WithPorts): string =>
  ProcessName.make("one", "alone", derive.opsUrl(configuration))

const layerInfrastructure = (configuration: derive.WithPorts, postgresUrl: string, variant?: Variant) => {
  const { natsUrl, redisUrl } = configuration
  const snapshotFile = join(configuration.dataDir, "snapshots.bin")
  const storage = {
    ...derive.storage(configuration, nameOf(configuration)),
    postgresUrl,
    redisUrl,
    natsUrl,
    snapshotFile
  }
  // Under the lock, no split can change the owners. A rehearsal runs the copy of a cell without its topology.
  const ownIds = variant && !configuration.links ? Effect.void : OtherDatacenters.requireOwnIds(configuration)
  // No other process must agree, so not even the first secrets are stored in plain text.
  const database = Layer.effectDiscard(Effect.all([ownIds, Keys.requireAll, Keys.activateIfAgreed])).pipe(
    Layer.provideMerge(DatabaseLock.layer("alone", DatabaseLock.endProcess)),
    Layer.provideMerge(Storage.layerPostgres(storage))
  )
  const localCalls = LocalCalls.layer({
    [TimelineShard.type]: [ReadMemory],
    [Publisher.type]: [PublishAll, LikeAll, ConnectAll]
  })
  const sharding = Layer.provideMerge(localCalls, LocalSharding.layer(derive.knobs(configuration)))
  return Layer.merge(sharding, Storage.layer(storage)).pipe(Layer.provideMerge(database))
}

/** Runs when the server answers. */
export type OnReady = (
  addresses: Addresses
) => Effect.Effect<void, AdminError, SearchStore | SqlClient.SqlClient | TrendStore>

/** How the demo and a rehearsal differ from a real server. No setting leads here, and they make no backups. */
export interface Variant {
  readonly ids: (real: IdSource["Service"]) => IdSource["Service"]
  readonly front: Partial<FrontSettings>
}

/**
 * Migrates the database and serves until the process is stopped. With `isEmbedded` it also publishes the database URL
 * in the data folder.
 */
export const serve = (
  given: Configuration,
  postgresUrl: string,
  isEmbedded: boolean,
  onReady?: OnReady,
  postgresBuild?: string,
  variant?: Variant
) =>
  Effect.gen(function*() {
    const configuration = yield* withPorts(given)
    yield* Migrate.withSettings(postgresUrl, configuration, refuseNewerSchema)
    yield* TraceExport.start(configuration, { serviceName: "rookery", serviceVersion: derive.version })
    const built = yield* Layer.build(layerInfrastructure(configuration, postgresUrl, variant))
    const infrastructure = variant ? Context.add(built, IdSource, variant.ids(Context.get(built, IdSource))) : built
    if (variant === undefined) yield* Effect.provideContext(StartWarnings.log(configuration), infrastructure)
    const others = yield* OtherDatacenters.make(configuration, nameOf(configuration), derive.retryPolicy(configuration))
      .pipe(
        Effect.provideService(SqlClient.SqlClient, Context.get(infrastructure, SqlClient.SqlClient))
      )
    const replication = yield* Effect.provideContext(others.replication, infrastructure)
    // Dozens of first rounds would fill the pool, and on a busy machine a statement of the start would time out.
    const started = Latch.makeUnsafe()
    const actors = yield* Layer.build(
      Layer.mergeAll(
        Layer.provide(
          Entities.layer(derive.entities(configuration), replication, OverloadLevel.forRunner()),
          TracedActors.layer
        ),
        ClockWatch.layer,
        variant === undefined ? BackupJob.layer(configuration, postgresUrl) : Layer.empty,
        GraphJob.layer(configuration),
        AdminInvalidations.layerListener
      ).pipe(
        Layer.provide(Layer.succeedContext(infrastructure))
      )
    ).pipe(Effect.provideService(Jobs.AwaitStart, started.await))
    const derived = { ...ServerDefaults.front(configuration, "one"), ...variant?.front }
    const front = CacheSizes.withDefault(derived, configuration, 1)
    const web = yield* WebApp.load(configuration)
    const listening = yield* Effect.flatMap(
      others.connectFront(front),
      (ports) => Effect.tap(serveClients(front, ports, Stream.never, web), CheckJob.start(configuration, "one", ports))
    ).pipe(
      Effect.provideContext(infrastructure),
      Effect.provideContext(actors)
    )
    yield* ScalingSignals.start(configuration, ["front", "runner"])
    yield* Layer.build(OpsServer.layer({ ...configuration, readiness: listening.readiness }))
    const url = derive.urlOf(configuration.host, listening.port)
    const entry = { pid: process.pid, postgresUrl, url, publicUrl: front.publicUrl, postgresBuild }
    if (isEmbedded) yield* SingleProcessFile.keep(configuration.dataDir, entry)
    const addresses = {
      url,
      opsUrl: derive.opsUrl(configuration),
      setupLink: yield* listening.setupLink,
      postgresBuild
    }
    const maintenance = Layer.mergeAll(
      Housekeeping.layer(configuration, replication.dropCopies),
      MediaHousekeeping.layer,
      SecretsJob.layer,
      Archive.layer(configuration),
      OnlineChanges.layer,
      SearchAndTrends.layer(configuration, others.refreshTrends)
    )
    yield* Effect.provideContext(Layer.build(maintenance), infrastructure)
    yield* started.open
    StartLog.end()
    if (onReady === undefined) console.log(welcome(derive.version, addresses, configuration))
    else yield* Effect.provideContext(onReady(addresses), infrastructure)
    yield* announceReady
    yield* Effect.never
  }).pipe(Effect.ensuring(Effect.logInfo(Logs.names.stopping)))
