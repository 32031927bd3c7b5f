/** Connects a process to everything outside it: Postgres, snapshots, the bus, media files, and the source of ids. */
import { PgClient } from "@effect/sql-pg"
import { Bus } from "@rookery/bus/Bus"
import * as BusMemory from "@rookery/bus/memory/BusMemory"
import * as Outages from "@rookery/observe/Outages"
import * as RateLimitsMemory from "@rookery/store/admission/RateLimitsMemory"
import * as Moved from "@rookery/store/backup/Moved"
import * as SharedResultsAlone from "@rookery/store/cache/SharedResultsAlone"
import * as postgres from "@rookery/store/db/AllStores"
import * as client from "@rookery/store/db/Client"
import { checkShardCount, requireSchema } from "@rookery/store/db/Migrate"
import * as LeasedIds from "@rookery/store/ids/LeasedIds"
import * as Replicas from "@rookery/store/replicas/Replicas"
import * as Keyring from "@rookery/store/secrets/Keyring"
import * as Secrets from "@rookery/store/secrets/Secrets"
import { SnapshotStore } from "@rookery/store/timelines/SnapshotStore"
import * as SnapshotStoreMemory from "@rookery/store/timelines/SnapshotStoreMemory"
import { Effect, Layer, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import * as CopyMedia from "../backup/restore/CopyMedia.ts"
import { awaitDependency, type RetryPolicy } from "./AwaitDependency.ts"
import { awaitPostgres } from "./AwaitPostgres.ts"
import * as BusOutages from "./BusOutages.ts"
import * as DependencyWatch from "./DependencyWatch.ts"
import * as MediaStorage from "./MediaStorage.ts"
import { PREFIX } from "./Prefix.ts"

export interface Options {
  readonly postgresUrl: string
  readonly connectionsMax: number
  /** Standbys for heavy reads. None by default. */
  readonly replicaUrls?: ReadonlyArray<string>
  /** For the secrets in the database. None by default. */
  readonly keyring?: Keyring.Keyring
  /** If undefined, snapshots stay in this process. */
  readonly redisUrl: string | undefined
  /** Without Redis, this file keeps the snapshots from one run to the next. */
  readonly snapshotFile?: string
  /** If undefined, this is a single process without a cluster. */
  readonly natsUrl: string | undefined
  /** Name of this process in the lists of the servers' connections. */
  readonly processName: string
  readonly media: MediaStorage.MediaPlace
  /** Machine numbers of this datacenter, both ends inclusive. */
  readonly machineBlock: LeasedIds.LeasedIdsOptions["block"]
  readonly shardsPerGroup: number
  /** Policy for servers that do not answer at startup. */
  readonly retryPolicy: RetryPolicy
}

/** Seconds until a snapshot expires. After that the timeline is loaded from Postgres. */
const SNAPSHOT_TTL_S = 7 * 24 * 3600

/** Limit for snapshots in the process, 12 bytes an entry. */
const SNAPSHOT_ENTRIES_MAX = 4_000_000

/** If Redis takes longer than this, it is faster to ask Postgres. */
const REDIS_SLOW_MS = 250

/** The clients of Redis and NATS take a while to load, and a single process usually needs neither. */
const lazily = <A, E, R>(load: () => Promise<Layer.Layer<A, E, R>>): Layer.Layer<A, E, R> =>
  Layer.unwrap(Effect.promise(load))

/** Connection pool. It is ready when Postgres takes writes and the database belongs to this cluster. */
export const layerPostgres = (options: Options) => {
  const pool = client.makeWatched({
    url: Redacted.make(options.postgresUrl),
    maxConnections: options.connectionsMax,
    applicationName: options.processName
  })
  const check = Layer.effectDiscard(Effect.andThen(
    awaitPostgres(options.postgresUrl, options.retryPolicy, options.processName),
    Effect.all([
      requireSchema,
      checkShardCount(options.shardsPerGroup),
      CopyMedia.requireOwn(options.media),
      Moved.repair
    ], { discard: true })
  ))
  const watch = (probe: client.WatchedPool["probe"]) =>
    DependencyWatch.layer({
      name: "Postgres",
      part: "postgres",
      url: options.postgresUrl,
      probe,
      trustsCalls: true,
      breaker: Outages.breakers.Postgres,
      meanwhile: "writes, and reads that are not in memory, get status 503"
    })
  const replicas = Replicas.layer({
    urls: (options.replicaUrls ?? []).map((url) => Redacted.make(url)),
    maxConnections: options.connectionsMax,
    applicationName: options.processName
  })
  return Layer.unwrap(Effect.map(pool, ({ probe, sql }) => {
    Secrets.attach(sql, options.keyring ?? Keyring.none)
    return Layer.merge(watch(probe), replicas).pipe(
      Layer.provideMerge(check),
      Layer.provideMerge(PgClient.layerFrom(Effect.succeed(sql)))
    )
  }))
}

const layerIds = (options: Options) =>
  LeasedIds.layer({ ...LeasedIds.defaults, block: options.machineBlock, process: options.processName })

export const layerSnapshots = (options: Pick<Options, "redisUrl" | "retryPolicy" | "snapshotFile">) => {
  const { retryPolicy, redisUrl } = options
  if (redisUrl === undefined) {
    return SnapshotStoreMemory.layer({
      entriesMax: SNAPSHOT_ENTRIES_MAX,
      residentEntriesMax: 2 * SNAPSHOT_ENTRIES_MAX,
      ttlSeconds: SNAPSHOT_TTL_S,
      file: options.snapshotFile
    })
  }
  const redis = lazily(async () => {
    const { layer } = await import("@rookery/store/timelines/SnapshotStoreRedis")
    return layer({ url: Redacted.make(redisUrl), keyPrefix: PREFIX, ttlSeconds: SNAPSHOT_TTL_S })
  })
  const check = Effect.flatMap(
    Effect.promise(() => import("./AwaitRedis.ts")),
    ({ awaitRedis }) => awaitRedis(redisUrl, retryPolicy)
  )
  const watch = Layer.unwrap(Effect.map(SnapshotStore, ({ ping }) =>
    DependencyWatch.layer({
      name: "Redis",
      part: "snapshots",
      url: redisUrl,
      probe: ping,
      breaker: Outages.breakers.Redis,
      slowMillis: REDIS_SLOW_MS,
      meanwhile: "timelines load from Postgres, which is slower, and each front counts rate limits alone"
    })))
  return Layer.provideMerge(watch, Layer.provide(redis, Layer.effectDiscard(check)))
}

const layerRateLimits = ({ redisUrl }: Options) =>
  redisUrl === undefined ? RateLimitsMemory.layer : lazily(async () => {
    const { layer } = await import("@rookery/store/admission/RateLimitsRedis")
    return layer({ url: Redacted.make(redisUrl), keyPrefix: PREFIX })
  })

/** Results belong to one database, and several may share a Redis. */
const layerSharedResults = ({ redisUrl }: Options) =>
  redisUrl === undefined ? SharedResultsAlone.layer : Layer.unwrap(Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const [database] = yield* sql<{ readonly name: string }>`SELECT current_database()::text AS name`
    const SharedResultsRedis = yield* Effect.promise(() => import("@rookery/store/cache/SharedResultsRedis"))
    return SharedResultsRedis.layer({ url: Redacted.make(redisUrl), keyPrefix: `${PREFIX}:${database!.name}:` })
  }))

const layerBus = (options: Options) => {
  const { natsUrl: url, retryPolicy } = options
  if (url === undefined) return BusMemory.layer
  const nats = lazily(async () => {
    const { layer } = await import("@rookery/bus/nats/BusNats")
    return layer({ url, name: options.processName, prefix: PREFIX })
  })
  const probe = Effect.scoped(Layer.build(Layer.fresh(nats)))
  const watch = Layer.unwrap(
    Effect.map(
      Bus,
      ({ ping }) =>
        DependencyWatch.layer({
          name: "NATS",
          part: "bus",
          url,
          probe: ping,
          meanwhile: "other members show changes after seconds, not at once"
        })
    )
  )
  const watched = Layer.provideMerge(watch, Layer.provide(BusOutages.layer, [nats, postgres.layer]))
  return Layer.unwrap(
    Effect.as(awaitDependency({ name: "NATS", setting: "NATS_URL", url, probe, retryPolicy }), watched)
  )
}

/** Needs `layerPostgres`. */
export const layer = (options: Options) =>
  Layer.mergeAll(
    layerBus(options),
    layerSnapshots(options),
    layerRateLimits(options),
    layerSharedResults(options),
    MediaStorage.layerWatched(options.media, options.retryPolicy),
    Layer.provideMerge(layerIds(options), postgres.layer)
  )
