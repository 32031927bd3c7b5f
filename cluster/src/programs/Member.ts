/** What runners and fronts share: cluster membership, stores, logs and the readiness message. */
import { Bus } from "@rookery/bus/Bus"
import type { Configuration } from "@rookery/config/Load"
import type { Phase } from "@rookery/domain/cluster/ClusterView"
import * as Reports from "@rookery/front/features/cluster/Reports"
import type * as Dependencies from "@rookery/observe/Dependencies"
import * as Logs from "@rookery/observe/Logs"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { checkSharedSettings } from "@rookery/store/db/Migrate"
import { Context, Effect, Latch, Layer, type Scope } from "effect"
import { RunnerAddress } from "effect/cluster"
import { SqlClient } from "effect/sql"
import { AdminError } from "../admin/AdminError.ts"
import * as DatabaseLock from "../dependencies/DatabaseLock.ts"
import * as OtherDatacenters from "../dependencies/OtherDatacenters.ts"
import * as ProcessName from "../dependencies/ProcessName.ts"
import * as Storage from "../dependencies/Storage.ts"
import * as FolderAccess from "../local/FolderAccess.ts"
import * as Keys from "../secrets/Keys.ts"
import * as ClusterSockets from "../sharding/ClusterSockets.ts"
import { Handover } from "../sharding/Handover.ts"
import * as SilentRunners from "../sharding/SilentRunners.ts"
import * as logs from "../telemetry/Logs.ts"
import * as OpsServer from "../telemetry/OpsServer.ts"
import * as ScalingSignals from "../telemetry/ScalingSignals.ts"
import * as TraceExport from "../telemetry/TraceExport.ts"
import * as derive from "./Derive.ts"
import { announceReady } from "./Main.ts"
import { describeVersion } from "./Version.ts"

/** Time limit for joining the cluster after Postgres answers. */
const REGISTER_LIMIT_S = 30

export const addressOf = (configuration: Configuration): string =>
  `${configuration.runnerHost}:${configuration.runnerPort}`

/** A cluster needs all three servers, since its processes do not share memory. */
const storageOptions = (configuration: derive.WithPorts, kind: string): Effect.Effect<Storage.Options, AdminError> => {
  const { databaseUrl: postgresUrl, natsUrl, redisUrl } = configuration
  const urls = { DATABASE_URL: postgresUrl, REDIS_URL: redisUrl, NATS_URL: natsUrl }
  const missing = Object.entries(urls).filter(([, url]) => url === undefined).map(([name]) => name)
  if (postgresUrl === undefined || missing.length > 0) {
    return Effect.fail(new AdminError({ message: `a ${kind} needs ${missing.join(", ")} to be set` }))
  }
  const name = ProcessName.make(kind, addressOf(configuration), derive.opsUrl(configuration))
  return Effect.succeed({ ...derive.storage(configuration, name), postgresUrl, redisUrl, natsUrl })
}

const layerInfrastructure = (
  configuration: Configuration,
  storage: Storage.Options,
  holdsShards: boolean,
  registered: Latch.Latch
) => {
  const agrees = Layer.effectDiscard(
    Effect.andThen(checkSharedSettings(derive.clusterWideSettings(configuration)), Keys.requireAll)
  )
  const database = Layer.provideMerge(
    Layer.provideMerge(agrees, DatabaseLock.layer("member", DatabaseLock.endProcess)),
    Storage.layerPostgres(storage)
  )
  const sockets = ClusterSockets.layer(
    derive.knobs(configuration),
    derive.member(configuration, holdsShards),
    registered
  )
  return Layer.provideMerge(sockets, Storage.layer(storage)).pipe(Layer.provideMerge(database))
}

type Infrastructure = Layer.Success<ReturnType<typeof layerInfrastructure>>

/** Holds shards until the scope closes. It comes last at the start, so the shards leave before anything else stops. */
const holdShards = Effect.flatMap(Handover, ({ join, leave }) => Effect.andThen(Effect.addFinalizer(() => leave), join))

/**
 * Joins the cluster, runs `serve`, and stays until the process is stopped. `serve` returns the state that `/ready`
 * shows.
 */
export const run = <E>(
  configuration: derive.WithPorts,
  kind: "runner" | "front",
  serve: (
    others: OtherDatacenters.OtherDatacenters
  ) => Effect.Effect<Effect.Effect<Dependencies.State>, E, Infrastructure | Scope.Scope>
) => {
  const life = Effect.gen(function*() {
    yield* TraceExport.start(configuration, { serviceName: `rookery-${kind}`, serviceVersion: derive.version })
    const registered = Latch.makeUnsafe()
    const storage = yield* storageOptions(configuration, kind)
    yield* Effect.logInfo(Logs.names.starting).pipe(
      Effect.annotateLogs({ kind, address: addressOf(configuration), version: describeVersion() })
    )
    yield* FolderAccess.closeIfUsed(configuration)
    const infrastructure = yield* Layer.build(
      layerInfrastructure(configuration, storage, kind === "runner", registered)
    )
    // Wait for the machine number. Requests with another member's number could be confused.
    yield* registered.await.pipe(Effect.timeoutOrElse({
      duration: REGISTER_LIMIT_S * 1000,
      orElse: () =>
        Effect.fail(new AdminError({ message: `the cluster could not be joined within ${REGISTER_LIMIT_S} s` }))
    }))
    let phase: Phase | undefined = "starting"
    yield* Reports.serve(Context.get(infrastructure, Bus), {
      address: addressOf(configuration),
      version: derive.version,
      directory: yield* Effect.provideContext(ShardDirectory.make, infrastructure),
      isRunner: kind === "runner",
      phase: () => phase
    })
    const others = yield* OtherDatacenters.requireOwnIds(configuration).pipe(
      Effect.andThen(OtherDatacenters.make(configuration, storage.processName, storage.retryPolicy)),
      Effect.provideService(SqlClient.SqlClient, Context.get(infrastructure, SqlClient.SqlClient))
    )
    const readiness = yield* Effect.provideContext(serve(others), infrastructure)
    yield* ScalingSignals.start(configuration, [kind])
    yield* Layer.build(OpsServer.layer({ ...configuration, readiness }))
    yield* Effect.provideContext(
      SilentRunners.watch(RunnerAddress.make(configuration.runnerHost, configuration.runnerPort)),
      infrastructure
    )
    if (kind === "runner") yield* Effect.provideContext(holdShards, infrastructure)
    phase = undefined
    yield* Effect.addFinalizer(() => Effect.sync(() => void (phase = "draining")))
    yield* Effect.logInfo(Logs.names.ready).pipe(Effect.annotateLogs({ kind, address: addressOf(configuration) }))
    yield* announceReady
    yield* Effect.never
  })
  return Effect.scoped(life).pipe(Effect.provide(logs.layer(configuration)))
}
