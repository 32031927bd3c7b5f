/** A runner: holds shards of the cluster and the actors on them. */
import { load } from "@rookery/config/Load"
import * as Entities from "@rookery/entities/Entities"
import * as Dependencies from "@rookery/observe/Dependencies"
import { Effect, Layer } from "effect"
import * as AdminInvalidations from "../admin/AdminInvalidations.ts"
import { inCluster, type OtherDatacenters } from "../dependencies/OtherDatacenters.ts"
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
import * as TracedActors from "../telemetry/TracedActors.ts"
import * as Derive from "./Derive.ts"
import * as Member from "./Member.ts"
import { isPartOfServer } from "./ServerDefaults.ts"

export const program = Effect.gen(function*() {
  const configuration = yield* Effect.flatMap(load, withPorts)
  const serve = Effect.fnUntraced(function*(others: OtherDatacenters) {
    const replication = yield* inCluster(others.replication)
    const tables = Layer.mergeAll(
      Housekeeping.layer(configuration, replication.dropCopies),
      MediaHousekeeping.layer,
      ClockWatch.layer,
      SecretsJob.layer,
      Archive.layer(configuration),
      BackupJob.layer(configuration, configuration.databaseUrl!),
      OnlineChanges.layer,
      GraphJob.layer(configuration),
      SearchAndTrends.layer(configuration, others.refreshTrends),
      // Commands do not know the NATS server of `rookery start`.
      isPartOfServer ? AdminInvalidations.layerListener : Layer.empty
    )
    const actors = Layer.provide(
      Entities.layer(Derive.entities(configuration), replication, OverloadLevel.forRunner()),
      TracedActors.layer
    )
    yield* Layer.build(Layer.mergeAll(actors, tables))
    yield* CheckJob.start(configuration, "runner")
    return Effect.sync(() => Dependencies.stateOf())
  })
  yield* Member.run(configuration, "runner", serve)
})
