/**
 * Connects a program to the other datacenters, if the topology has any. Runners and fronts only see the ports, with or
 * without them. The large parts load when they are needed, so that commands and single datacenters start faster.
 */
import type { Configuration } from "@rookery/config/Load"
import * as Datacenters from "@rookery/datacenters/Datacenters"
import * as GossipContext from "@rookery/datacenters/gossip/GossipContext"
import * as GossipStore from "@rookery/datacenters/gossip/GossipStore"
import * as SecretOwner from "@rookery/datacenters/http/SecretOwner"
import * as RemotePostCacheMemory from "@rookery/datacenters/memory/RemotePostCacheMemory"
import * as MachineNumbers from "@rookery/datacenters/postgres/MachineNumbers"
import * as Copies from "@rookery/datacenters/posts/RemotePostCache"
import * as Restored from "@rookery/datacenters/rejoin/Restored"
import * as KnownSplits from "@rookery/datacenters/split/KnownSplits"
import type { Linked } from "@rookery/datacenters/Topology"
import * as Replication from "@rookery/entities/Replication"
import * as FrontPorts from "@rookery/front/OtherDatacenters"
import type { FrontSettings } from "@rookery/front/Settings"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import * as SplitSettings from "@rookery/store/cluster/SplitSettings"
import { Context, Effect, Layer, Redacted, Scope, Stream } from "effect"
import { SqlClient } from "effect/sql"
import type { Server } from "node:http"
import { AdminError } from "../admin/AdminError.ts"
import * as MemberExits from "../sharding/MemberExits.ts"
import { openDependency, type RetryPolicy } from "./AwaitDependency.ts"
import { PREFIX } from "./Prefix.ts"
import * as TopologyWatch from "./TopologyWatch.ts"

const dayMillis = 86_400_000

const datacentersOf = ({ datacenter, datacenters }: Configuration): Datacenters.Datacenters =>
  Datacenters.make(datacenters, datacenter)

/**
 * Opens the links to the other datacenters. They close with the scope. Returns undefined if there are no others. Waits
 * for this datacenter's NATS server, but never for another datacenter. The metrics `rookery_link_up` and
 * `rookery_link_pending` show the state of the links.
 */
export const link = (configuration: Configuration, processName: string, retryPolicy: RetryPolicy) =>
  Effect.gen(function*() {
    const { links } = configuration
    if (links === undefined) return undefined
    const datacenters = datacentersOf(configuration)
    const { names, own } = datacenters
    const LinksNats = yield* Effect.promise(() => import("@rookery/datacenters/nats/LinksNats"))
    const connect = LinksNats.make({
      url: links.natsUrl,
      name: processName,
      own: names[own]!,
      others: names.filter((_, i) => i !== own),
      splits: () => KnownSplits.textOf(datacenters),
      users: links.credentials,
      tls: links.credentials.tls,
      stream: { replicas: configuration.natsStreamReplicas }
    })
    const setting = "LINK_CREDENTIALS and nats.url of TOPOLOGY"
    const server = { name: "NATS (links)", setting, url: links.natsUrl, retryPolicy }
    const linked: TopologyWatch.Growing = { datacenters, ...yield* openDependency(server, connect) }
    return linked
  })

/** Cache for the contents of remote posts. It is in memory if there is no Redis. */
export const remotePostCache = ({ redisUrl, remoteContentCacheMax }: Configuration) => {
  const settings = { ...Copies.defaults, copiesMax: remoteContentCacheMax }
  const layer = redisUrl === undefined
    ? RemotePostCacheMemory.layer(settings)
    : Layer.unwrap(
      Effect.promise(async () =>
        (await import("@rookery/datacenters/redis/RemotePostCacheRedis")).layer({
          ...settings,
          url: Redacted.make(redisUrl),
          keyPrefix: PREFIX
        })
      )
    )
  return Effect.map(Layer.build(layer), (context) => Context.get(context, Copies.RemotePostCache))
}

const gossipSettings = (configuration: Configuration): GossipContext.GossipSettings => ({
  ...GossipContext.serverDefaults,
  repairMillis: configuration.repairIntervalMillis,
  copyAgeMillis: configuration.remoteContentCacheDays * dayMillis,
  prefetchFollowers: configuration.remotePrefetchFollowers,
  searchAgeMillis: configuration.remoteSearchDays * dayMillis,
  rowMillis: configuration.remotePostDays === undefined ? undefined : configuration.remotePostDays * dayMillis,
  tombstoneMillis: configuration.tombstoneDays * dayMillis
})

/** Makes the parts of replication that need no links. */
export const gossipParts = Effect.fnUntraced(
  function*(configuration: Configuration, datacenters: Datacenters.Datacenters) {
    const settings = gossipSettings(configuration)
    const { shardOf } = yield* ShardDirectory.make
    const stores = yield* Layer.build(
      GossipStore.layer({ datacenters, shardOf, tombstoneMillis: settings.tombstoneMillis })
    )
    return { gossip: Context.get(stores, GossipStore.GossipStore), settings }
  }
)

/** Makes the parts that replication needs. */
export const gossipContext = (
  configuration: Configuration,
  linked: Linked,
  copies: Copies.RemotePostCache["Service"]
) => Effect.map(gossipParts(configuration, linked.datacenters), (parts) => ({ ...linked, ...parts, copies }))

const splitNotices = Effect.promise(() => import("@rookery/datacenters/split/Notices"))

/** Also for a server without other datacenters, which may have been restored from before its split. */
export const listenForSplits = (server: Server) => Effect.flatMap(splitNotices, ({ listen }) => listen(server))

export const connected = (configuration: Configuration, growing: TopologyWatch.Growing, processName: string) =>
  Effect.gen(function*() {
    const Probes = yield* Effect.promise(() => import("@rookery/datacenters/links/Probes"))
    const linked = yield* Probes.watch(growing)
    const addresses = yield* TopologyWatch.start(configuration, linked, processName)
    const Gossip = yield* Effect.promise(() => import("@rookery/datacenters/gossip/Gossip"))
    const forFronts = yield* Effect.promise(() => import("@rookery/datacenters/ForFronts"))
    const SplitNotices = yield* splitNotices
    const Trends = yield* Effect.promise(() => import("@rookery/datacenters/discovery/TrendsElsewhere"))
    const { cellAccountsMax } = configuration
    const { copyAgeMillis } = gossipSettings(configuration)
    // A single process is runner and front, which then share the cache.
    const copies = yield* Effect.cached(Scope.provide(remotePostCache(configuration), yield* Effect.scope))
    return {
      replication: Effect.gen(function*() {
        yield* Restored.requireRejoined
        return yield* Gossip.make(yield* gossipContext(configuration, linked, yield* copies))
      }),
      refreshTrends: Trends.refresh(linked),
      connectFront: (settings: FrontSettings) =>
        Effect.flatMap(
          Effect.andThen(Restored.requireRejoined, copies),
          (cache) =>
            forFronts.connect(settings, { ...linked, ...addresses, copies: cache, cellAccountsMax, copyAgeMillis })
        ).pipe(Effect.tap(SplitNotices.send({ ...linked, ...addresses }, settings.publicUrl)))
    }
  })

/** Lets replication learn when another member of the cluster has ended. A single process has no other members. */
export const inCluster = Effect.provideServiceEffect(
  GossipContext.EndedProcesses,
  Effect.map(SqlClient.SqlClient, (sql) => Stream.provideService(MemberExits.stream, SqlClient.SqlClient, sql))
)

export const alone = {
  replication: Effect.succeed(Replication.none),
  refreshTrends: undefined,
  connectFront: () => FrontPorts.none
}

/** Returns the ports of a program. They stay connected until the scope closes. */
export const make = (configuration: Configuration, processName: string, retryPolicy: RetryPolicy) =>
  Effect.gen(function*() {
    const linked = yield* link(configuration, processName, retryPolicy)
    return linked === undefined ? alone : yield* connected(configuration, linked, processName)
  })

export type OtherDatacenters = Effect.Success<ReturnType<typeof make>>

const withoutTopology =
  "this database is a cell of a site that was split: start it with the DATA_DIR or TOPOLOGY of that cell"

/** Fails if the topology would take ids from this database. Those accounts and posts would be lost. */
export const requireOwnIds = Effect.fnUntraced(function*(configuration: Configuration) {
  const problem = configuration.links === undefined
    ? (yield* SplitSettings.read(yield* SqlClient.SqlClient, SplitSettings.names.machines)) && withoutTopology
    : yield* MachineNumbers.problemOf(datacentersOf(configuration))
  if (problem !== undefined) return yield* new AdminError({ message: problem })
})

/**
 * Tells the database about the other datacenters, if there are any. From then on, the database records changes for
 * them.
 */
export const enableReplication = (configuration: Configuration) =>
  configuration.links === undefined ? Effect.void : GossipStore.enable(datacentersOf(configuration))

/** The setting `secretPrefix` of fronts. */
export const secretPrefix = (configuration: Configuration): string =>
  configuration.links === undefined ? "" : SecretOwner.prefixOf(datacentersOf(configuration))
