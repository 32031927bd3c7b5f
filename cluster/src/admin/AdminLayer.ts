/** Provides the stores and the id source for an operator's command. */
import { type Configuration, load } from "@rookery/config/Load"
import * as Logs from "@rookery/observe/Logs"
import * as SplitFence from "@rookery/store/cluster/SplitFence"
import * as Client from "@rookery/store/db/Client"
import { checkShardCount, migrate, requireSchema } from "@rookery/store/db/Migrate"
import * as LeasedIds from "@rookery/store/ids/LeasedIds"
import { MediaStore } from "@rookery/store/media/MediaStore"
import { Context, Effect, Latch, Layer, Redacted, type Scope } from "effect"
import type { SqlClient } from "effect/sql"
import { isatty } from "node:tty"
import * as CopyMedia from "../backup/restore/CopyMedia.ts"
import { awaitPostgres } from "../dependencies/AwaitPostgres.ts"
import * as MediaStorage from "../dependencies/MediaStorage.ts"
import * as FolderAccess from "../local/FolderAccess.ts"
import { findFreePort } from "../local/FreePort.ts"
import * as Derive from "../programs/Derive.ts"
import * as Keys from "../secrets/Keys.ts"
import { saveRows } from "../upgrade/BeforeMigration.ts"
import { AdminError } from "./AdminError.ts"
import * as Database from "./Database.ts"
import * as DiskReserve from "./DiskReserve.ts"

const NAME = "rookery cli"

/** The database that the command works on. An embedded one is started if necessary. `prepare` runs when it answers. */
const layerPool = <E>(
  mustExist: boolean,
  prepare: (found: Database.Database) => Effect.Effect<unknown, E, Scope.Scope | SqlClient.SqlClient>,
  onlyReads = false
) =>
  Layer.unwrap(Effect.gen(function*() {
    const configuration = yield* load
    const found = yield* Database.find(configuration, mustExist)
    // No time limits: imports take long, and their query plans depend on the sizes of their arguments.
    const pool = Client.operatorLayer({ url: Redacted.make(found.url), applicationName: NAME })
    const ready = Effect.andThen(
      Effect.catchTag(
        awaitPostgres(found.url, Derive.retryPolicy(configuration), NAME, { onlyReads }),
        "DependencyError",
        (error) => Effect.flatMap(DiskReserve.blame(configuration), (full) => Effect.fail(full ?? error))
      ),
      Effect.andThen(Keys.attach(Keys.keyringOf(configuration)), prepare(found))
    )
    return Layer.provideMerge(Layer.effectDiscard(ready), pool)
  }))

/** Our own embedded database is migrated here. Other databases are only migrated by "rookery migrate". */
const prepareSchema = Effect.fnUntraced(function*({ isOurs }: Database.Database) {
  if (isOurs) yield* Effect.andThen(saveRows(yield* load), migrate)
  else yield* requireSchema
  const sealed = yield* Effect.flatten(SplitFence.start())
  if (sealed !== undefined) return yield* new AdminError({ message: sealed })
})

const requireMatchingSettings = Effect.gen(function*() {
  const configuration = yield* load
  yield* checkShardCount(configuration.shardsPerGroup)
  yield* CopyMedia.requireOwn(yield* Database.findMedia(configuration))
})

const layerDatabase = (options: { readonly mustExist: boolean }) =>
  Layer.provideMerge(Layer.effectDiscard(requireMatchingSettings), layerPool(options.mustExist, prepareSchema))

// These two load about 200 modules, which not every command needs.
export const layerPostgres = Layer.unwrap(
  Effect.promise(async () => (await import("@rookery/store/db/AllStores")).layer)
)

const layerSharding = (configuration: Configuration) =>
  Layer.unwrap(
    Effect.promise(async () => (await import("../sharding/LocalSharding.ts")).layer(Derive.knobs(configuration)))
  )

const layerIds = (configuration: Configuration) =>
  LeasedIds.layer({ ...LeasedIds.defaults, block: configuration.machines, process: NAME })

/** Leases ids only for commands that create some: a lease takes a moment and a machine number. */
const layerWithIds = Layer.unwrap(
  Effect.map(load, (configuration) =>
    Layer.merge(layerSharding(configuration), layerIds(configuration)).pipe(
      Layer.provideMerge(layerPostgres)
    ))
).pipe(Layer.provideMerge(layerDatabase({ mustExist: false })))

/** A command prints its own results, so the log shows only warnings and errors. */
const layerLogs = Logs.layer({ format: "pretty", level: "Warn", isTerminal: isatty(2) })

/**
 * Creates no database. If the operator only forgot `DATABASE_URL`, later commands would take the empty one for the real
 * one.
 */
export const withDatabase = <A, E, R>(effect: Effect.Effect<A, E, R>) =>
  Effect.provide(effect, layerDatabase({ mustExist: true })).pipe(Effect.provide(layerLogs))

export const withStores = <A, E, R>(effect: Effect.Effect<A, E, R>) =>
  withDatabase(Effect.provide(effect, layerPostgres))

/** For the command that changes the number of shards: it need not be that of the configuration. */
export const withAnyShardCount = <A, E, R>(effect: Effect.Effect<A, E, R>) =>
  Effect.provide(effect, layerPool(true, prepareSchema)).pipe(Effect.provide(layerLogs))

/** For backup and restore: the database stays as it is, with any schema or none. It may be a standby. */
export const withAnySchema = (options: { readonly mustExist: boolean }) => <A, E, R>(effect: Effect.Effect<A, E, R>) =>
  Effect.provide(effect, layerPool(options.mustExist, () => Effect.void, true)).pipe(Effect.provide(layerLogs))

const layerMedia = Layer.unwrap(
  load.pipe(Effect.tap(FolderAccess.closeIfNew), Effect.flatMap(Database.findMedia), Effect.map(MediaStorage.layer))
)

/** Provides the store of pictures. */
export const withMedia = <A, E, R>(effect: Effect.Effect<A, E, R>) => Effect.provide(effect, layerMedia)

/** Shares no part with other builds, so that a command can hold the databases of several cells. */
const buildApart = <A, E, R>(layer: Layer.Layer<A, E, R>) =>
  Effect.flatMap(Effect.scope, (scope) => Layer.buildWithMemoMap(layer, Layer.makeMemoMapUnsafe(), scope))

/** Opens the store of pictures, until the scope closes. */
export const openMedia = Effect.map(buildApart(layerMedia), Context.get(MediaStore))

/** Opens what `withAnySchema` and `withMedia` provide, until the scope closes. */
export const openAnySchema = (options: { readonly mustExist: boolean }) =>
  buildApart(Layer.provideMerge(layerMedia, layerPool(options.mustExist, () => Effect.void, true)))

/** Opens the stores and the shards of accounts on a database of this version, until the scope closes. */
export const openStores = Effect.gen(function*() {
  const configuration = yield* load
  yield* requireSchema
  yield* checkShardCount(configuration.shardsPerGroup)
  return yield* buildApart(Layer.merge(layerPostgres, layerSharding(configuration)))
})

export const withLogs = <A, E, R>(effect: Effect.Effect<A, E, R>) => Effect.provide(effect, layerLogs)

/**
 * For commands that create accounts. They may run before the first start, so they create a missing embedded database.
 */
export const withIds = <A, E, R>(effect: Effect.Effect<A, E, R>) =>
  Effect.provide(effect, layerWithIds).pipe(Effect.provide(layerLogs))

/** Joins the cluster without shards, to send messages to its actors. Needs the database. */
export const asMember = (configuration: Configuration) => <A, E, R>(effect: Effect.Effect<A, E, R>) =>
  Effect.flatMap(
    Effect.zip(findFreePort, Effect.promise(() => import("../sharding/ClusterSockets.ts"))),
    ([port, ClusterSockets]) => {
      const registered = Latch.makeUnsafe()
      // Nobody connects to this port: members answer on the connection that the request came from.
      const member = { host: "127.0.0.1", port, holdsShards: false }
      return Effect.andThen(Effect.timeout(registered.await, "15 seconds"), effect).pipe(
        Effect.provide(ClusterSockets.layer(Derive.knobs(configuration), member, registered))
      )
    }
  )
