/** Reconciles the stopped cells of a site after a restore. */
import * as Datacenters from "@rookery/datacenters/Datacenters"
import * as StreamPurge from "@rookery/datacenters/nats/StreamPurge"
import * as RemotePostCacheRedis from "@rookery/datacenters/redis/RemotePostCacheRedis"
import * as SiteRejoin from "@rookery/datacenters/rejoin/SiteRejoin"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { Console, Context, Effect, Redacted } from "effect"
import { AdminError } from "../../admin/AdminError.ts"
import * as AdminLayer from "../../admin/AdminLayer.ts"
import { explainFailure, requireLinks } from "../../admin/datacenters/OtherDatacenters.ts"
import { waitMillis, withoutServers } from "../../admin/datacenters/Rejoin.ts"
import { awaitRedis } from "../../dependencies/AwaitRedis.ts"
import * as OtherDatacenters from "../../dependencies/OtherDatacenters.ts"
import { PREFIX } from "../../dependencies/Prefix.ts"
import * as CellNats from "../../local/CellNats.ts"
import * as Derive from "../../programs/Derive.ts"
import * as Cells from "./Cells.ts"
import * as StandIns from "./StandIns.ts"

export interface Options {
  /** Datacenters of other sites that are lost too. */
  readonly without: ReadonlyArray<string>
  readonly acceptOldBackup: boolean
}

/** Connects to the NATS server and the Redis of a cell, until the scope closes. */
const connect = Effect.fnUntraced(function*({ configuration }: Cells.Cell, needsOtherSites: boolean) {
  const { redisUrl } = configuration
  const { credentials: { own, tls }, natsUrl: url } = configuration.links!
  yield* CellNats.startIfStopped(configuration)
  const purgeStream = yield* StreamPurge.open({ url, name: "rookery cli", ...own, tls })
  if (redisUrl !== undefined) yield* awaitRedis(redisUrl, Derive.retryPolicy(configuration))
  const clearCache = redisUrl === undefined
    ? Effect.void
    : RemotePostCacheRedis.clear({ url: Redacted.make(redisUrl), keyPrefix: PREFIX })
  return {
    outside: needsOtherSites ? (yield* requireLinks).links : undefined,
    // The stream and the cache may hold changes from after the backup.
    forgetLostTime: Effect.andThen(purgeStream, clearCache)
  }
})

type Connected = Effect.Success<ReturnType<typeof connect>>

const unavailable: Connected = { outside: undefined, forgetLostTime: Effect.void }

const memberOf = Effect.fnUntraced(function*(cell: Cells.Open, { forgetLostTime, outside }: Connected) {
  const { configuration } = cell
  const stores = Context.merge(cell.services, yield* AdminLayer.openStores)
  const datacenters = Datacenters.make(configuration.datacenters, cell.name)
  const copies = yield* OtherDatacenters.remotePostCache(configuration)
  const parts = yield* Effect.provideContext(OtherDatacenters.gossipParts(configuration, datacenters), stores)
  const { shardOf } = yield* Effect.provideContext(ShardDirectory.make, stores)
  const context = { ...parts, datacenters, copies }
  return { context, stores, shardOf, outside, forgetLostTime: Cells.within(cell)(forgetLostTime) }
})

/**
 * Connects to each cell's NATS and Redis, and changes nothing. Returns the function that runs the rejoin, whose result
 * is undefined for a server without other datacenters.
 */
export const prepare = Effect.fnUntraced(function*(cells: ReadonlyArray<Cells.Cell>, options: Options) {
  const { datacenters, links } = cells[0]!.configuration
  const names = datacenters.map(({ name }) => name)
  const inOtherSites = names.filter((name) => !cells.some((cell) => cell.name === name))
  const unknown = options.without.find((name) => !inOtherSites.includes(name))
  if (unknown !== undefined) {
    return yield* new AdminError({ message: `--without: "${unknown}" is not a datacenter of another site` })
  }
  const needsOtherSites = inOtherSites.some((name) => !options.without.includes(name))
  const connected = new Map<string, Connected>()
  for (const cell of links === undefined ? [] : cells) {
    const connecting = Cells.within(cell)(connect(cell, needsOtherSites))
    // A stand-in's machine may be lost, and the configuration for a new NATS server is only in the backup.
    const mayBeUnavailable = cell.isStandIn === true && !needsOtherSites
    connected.set(
      cell.name,
      yield* mayBeUnavailable
        ? Effect.orElseSucceed(Effect.timeout(connecting, "20 seconds"), () => unavailable)
        : connecting
    )
  }
  return Effect.fnUntraced(function*(open: ReadonlyArray<Cells.Open>) {
    if (links === undefined) return undefined
    const members = yield* Effect.forEach(open, (cell) => cell.run(memberOf(cell, connected.get(cell.name)!)))
    const without = options.without.map((name) => names.indexOf(name))
    const rejoin = SiteRejoin.run(members, { ...options, without, waitMillis, report: Console.log })
    const { differences, summaries } = yield* open.reduce(
      (inner, { services }) => Effect.provideContext(Effect.scoped(withoutServers(inner)), services),
      Effect.mapError(rejoin, explainFailure)
    )
    const steps = open.flatMap((cell) => StandIns.stepsOf(cell, connected.get(cell.name) !== unavailable))
    return { differences, steps, cells: open.map(({ name }, i) => ({ name, summary: summaries[i]! })) }
  }, Effect.scoped)
})

export type Result = Effect.Success<ReturnType<Effect.Success<ReturnType<typeof prepare>>>>
