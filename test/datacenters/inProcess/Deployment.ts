/**
 * Runs complete datacenters in this process. Each has the real actors and its own database. Their links are in memory,
 * unreliable, and can be cut. A datacenter can stop and start again with its database, and its clock can be wrong.
 */
import * as Datacenters from "@rookery/datacenters/Datacenters"
import * as Gossip from "@rookery/datacenters/gossip/Gossip"
import * as GossipContext from "@rookery/datacenters/gossip/GossipContext"
import * as GossipStore from "@rookery/datacenters/gossip/GossipStore"
import { Links } from "@rookery/datacenters/links/DatacenterLinks"
import * as Probes from "@rookery/datacenters/links/Probes"
import * as RemotePostCacheMemory from "@rookery/datacenters/memory/RemotePostCacheMemory"
import * as RemotePostCache from "@rookery/datacenters/posts/RemotePostCache"
import * as RemotePosts from "@rookery/datacenters/posts/RemotePosts"
import { convertHalf } from "@rookery/datacenters/split/data/Convert"
import * as Hold from "@rookery/datacenters/split/Hold"
import * as UsernameSlots from "@rookery/domain/accounts/UsernameSlots"
import type { Settings } from "@rookery/entities/Settings"
import { none as noRemotePosts } from "@rookery/front/read/RemotePosts"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import * as SnapshotStoreMemory from "@rookery/store/timelines/SnapshotStoreMemory"
import * as Client from "@rookery/testkit/Client"
import * as Seeded from "@rookery/testkit/Seeded"
import * as TestCluster from "@rookery/testkit/TestCluster"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { Clock, Context, Effect, Exit, Layer, Scope } from "effect"
import * as FaultyLinks from "./FaultyLinks.ts"
import * as Network from "./Network.ts"

export interface Options {
  readonly postgresUrl: string
  readonly seed: number
  readonly datacenters: number
  /** Makes them the cells of a site, with room for one more: see `addCell`. */
  readonly site?: string
  /** Leaves room for one more datacenter without a site: see `split`. */
  readonly hasRoom?: boolean
  readonly settings?: Partial<Settings>
  /** The machine numbers of a datacenter's new accounts. Default: that of its process. */
  readonly accountMachines?: (datacenter: number) => ReadonlyArray<number>
  /** The folder of a datacenter's pictures. Default: a new one for each start. */
  readonly mediaFolder?: (datacenter: number) => string | undefined
  /** Milliseconds by which each datacenter's clock is ahead. Default: 0. */
  readonly clocks?: ReadonlyArray<number>
  readonly duplicateShare?: number
  readonly delayMillisMax?: number
  readonly lostAnswerShare?: number
  /** Default: links in memory. */
  readonly network?: (names: ReadonlyArray<string>) => Effect.Effect<Network.Network, unknown, Scope.Scope>
  /** Maximum number of cached remote posts in each datacenter. */
  readonly copiesMax?: number
  /** The cache of remote posts. Default: one in memory. */
  readonly copies?: (name: string) => Layer.Layer<RemotePostCache.RemotePostCache>
  readonly gossip?: Partial<GossipContext.GossipSettings>
}

const isSparse = ({ gossip }: Options): boolean => (gossip?.rowMillis ?? 0) > 0

const tombstoneMillis = 40 * 86_400_000

const wellKnown = ["east", "west", "south", "north"]
const machinesEach = (names: ReadonlyArray<string>): number => Math.min(100, Math.floor(1_024 / names.length))

type Cluster = Layer.Success<ReturnType<typeof TestCluster.layer>>
type CommandServices = Layer.Success<ReturnType<typeof TestCluster.withoutActors>>

/** A running datacenter. */
export interface RunningDatacenter {
  readonly context: Context.Context<Cluster | GossipStore.GossipStore>
  readonly client: Client.Client
  readonly replication: GossipContext.GossipContext
  readonly scope: Scope.Closeable
}

export interface Datacenter {
  readonly number: number
  readonly name: string
  readonly linkFaults: FaultyLinks.LinkFaults
  readonly sent: FaultyLinks.Sent
  readonly running: () => RunningDatacenter | undefined
  readonly start: Effect.Effect<void, unknown>
  readonly stop: Effect.Effect<void>
  /**
   * Copies the database, with a short stop. Returns an effect that stops the datacenter, and leaves it only this copy.
   */
  readonly backUp: Effect.Effect<Effect.Effect<void, unknown>, unknown>
  /** Copies the database of a stopped datacenter, and returns the URL of the copy. */
  readonly copy: Effect.Effect<string, unknown>
  /** Runs an operator's command with its own connections, also while the datacenter is stopped. */
  readonly command: <A>(
    run: (context: GossipContext.GossipContext) => Effect.Effect<A, unknown, CommandServices>
  ) => Effect.Effect<A, unknown>
  /** Fails while the datacenter is stopped. */
  readonly run: <A, E>(effect: Effect.Effect<A, E, Cluster | GossipStore.GossipStore>) => Effect.Effect<A, E>
}

export interface Deployment {
  /** Whether datacenters keep only the remote rows that they need. */
  readonly isSparse: boolean
  readonly all: Array<Datacenter>
  readonly network: Network.Network
  /** With a site, and only once. Running datacenters learn of the cell in place, and stopped ones when they start. */
  readonly addCell: Effect.Effect<Datacenter, unknown>
  /** In place of `addCell`: gives these account machines to a new half, and starts both. No message may be under way. */
  readonly split: (whole: Datacenter, machines: ReadonlyArray<number>) => Effect.Effect<Datacenter, unknown>
}

interface Plan {
  readonly options: Options
  /** With that of the cell that may be added. */
  readonly names: ReadonlyArray<string>
  /** How many of them the topology has. */
  count: number
  /** If the last datacenter has come from a split. */
  splitFrom?: Datacenters.SplitFrom
  readonly network: Network.Network
  readonly random: Seeded.Seeded
}

const topology = ({ count, names, options, splitFrom }: Plan): ReadonlyArray<Datacenters.Datacenter> => {
  const slots = UsernameSlots.rangesOf(Array.from({ length: options.datacenters }))
  return names.slice(0, count).map((name, i) => ({
    name,
    site: options.site,
    machines: { first: machinesEach(names) * i, last: machinesEach(names) * (i + 1) - 1 },
    slots: slots[i] ?? [],
    splitFrom: i === options.datacenters ? splitFrom : undefined
  }))
}

/** A clock with a wrong time of day. Its delays are correct. */
const shifted = (clock: Clock.Clock, millis: number): Clock.Clock =>
  Object.assign(Object.create(clock) as Clock.Clock, {
    currentTimeMillisUnsafe: () => clock.currentTimeMillisUnsafe() + millis,
    currentTimeMillis: Effect.map(clock.currentTimeMillis, (now) => now + millis),
    currentTimeNanosUnsafe: () => clock.currentTimeNanosUnsafe() + BigInt(millis) * 1_000_000n,
    currentTimeNanos: Effect.map(clock.currentTimeNanos, (now) => now + BigInt(millis) * 1_000_000n)
  })

export const patience = { attemptMillis: 10_000, patienceMillis: 30_000 }

/** Short intervals, so that tests do not wait long. */
const gossipSettings = {
  ...GossipContext.serverDefaults,
  countsMillis: 200,
  tombstoneMillis,
  repairMillis: 500,
  fullScanMillis: 500,
  fastFullScanMillis: 10,
  graceMillis: 1_000
}

type Known = Pick<Datacenter, "number" | "name" | "linkFaults" | "sent">

/** Makes the parts that gossip needs. */
const contextOf = (plan: Plan, { linkFaults, name, sent }: Known) =>
  Effect.gen(function*() {
    const datacenters = Datacenters.make(topology(plan), name)
    const { shardOf } = yield* ShardDirectory.make
    const stores = Layer.merge(
      GossipStore.layer({ datacenters, shardOf, tombstoneMillis }),
      plan.options.copies?.(name) ?? RemotePostCacheMemory.layer({
        ...RemotePostCache.defaults,
        copiesMax: plan.options.copiesMax ?? RemotePostCache.defaults.copiesMax
      })
    )
    const context = yield* Layer.build(Layer.merge(stores, plan.network.links(name)))
    const gossip = Context.get(context, GossipStore.GossipStore)
    const links = FaultyLinks.make(Context.get(context, Links), linkFaults, plan.random.fork(), sent)
    return {
      datacenters,
      links,
      gossip,
      copies: Context.get(context, RemotePostCache.RemotePostCache),
      settings: { ...gossipSettings, ...plan.options.gossip }
    }
  })

const begin = (plan: Plan, databaseUrl: string, of: Known, machine: number) =>
  Effect.gen(function*() {
    const scope = yield* Scope.fork(yield* Effect.scope, "sequential")
    const snapshots = SnapshotStoreMemory.layer({ entriesMax: 10_000, ttlSeconds: 600 })
    const settings = { sweepMillis: 100, claimMillis: 2_000, ...plan.options.settings }
    let context: GossipContext.GossipContext | undefined
    let watched: GossipContext.GossipContext | undefined
    // `context` has no health, so each front that a test adds has its own, like a separate process.
    const replication = contextOf(plan, of).pipe(
      Effect.flatMap((made) => Probes.watch(context = made)),
      Effect.flatMap((made) => Gossip.make(watched = made))
    )
    const accountMachines = plan.options.accountMachines?.(of.number)
    const mediaFolder = plan.options.mediaFolder?.(of.number)
    const cluster = yield* Layer.buildWithMemoMap(
      TestCluster.layer({ databaseUrl, snapshots, settings, machine, accountMachines, mediaFolder, replication }),
      Layer.makeMemoMapUnsafe(),
      scope
    )
    const remotePosts = isSparse(plan.options)
      ? RemotePosts.make({ ...watched!, fronts: [], media: [] })
      // Whole rows need no remote reads. But the reader allows for clock skew only with a port other than `none`.
      : Effect.succeed({ ...noRemotePosts })
    const client = yield* Effect.flatMap(remotePosts, (port) => Client.make(patience, port)).pipe(
      Scope.provide(scope),
      Effect.provideContext(cluster)
    )
    const running: RunningDatacenter = {
      context: Context.add(cluster, GossipStore.GossipStore, context!.gossip),
      client,
      replication: context!,
      scope
    }
    return running
  })

/** Makes a datacenter that uses a new machine number after each start. */
const makeOne = (plan: Plan, name: string, number: number, givenUrl?: string) =>
  Effect.gen(function*() {
    let databaseUrl = givenUrl ?? (yield* TestCluster.database(plan.options.postgresUrl))
    const { delayMillisMax = 0, duplicateShare = 0, lostAnswerShare = 0 } = plan.options
    const of = {
      number,
      name,
      linkFaults: { away: false, delayMillisMax, duplicateShare, lostAnswerShare },
      sent: { messages: 0, bytes: 0 }
    }
    const scope = yield* Effect.scope
    const clock = shifted(yield* Clock.Clock, plan.options.clocks?.[number] ?? 0)
    let running: RunningDatacenter | undefined
    let starts = 0
    const datacenter: Datacenter = {
      ...of,
      running: () => running,
      start: Effect.suspend(() =>
        running !== undefined ?
          Effect.void :
          begin(plan, databaseUrl, of, machinesEach(plan.names) * number + starts++).pipe(
            Effect.provideService(Clock.Clock, clock),
            Scope.provide(scope),
            Effect.map((begun) => void (running = begun))
          )
      ),
      stop: Effect.suspend(() => {
        if (running === undefined) return Effect.void
        const ending = Scope.close(running.scope, Exit.void)
        running = undefined
        return ending
      }),
      copy: Effect.suspend(() => Scope.provide(TestDatabase.copy(plan.options.postgresUrl, databaseUrl), scope)),
      backUp: Effect.gen(function*() {
        yield* datacenter.stop
        const copy = yield* datacenter.copy
        yield* datacenter.start
        return Effect.map(Effect.andThen(datacenter.stop, plan.network.wipe(name)), () => void (databaseUrl = copy))
      }),
      command: (run) =>
        Effect.suspend(() =>
          Effect.flatMap(contextOf(plan, of), run).pipe(
            Effect.scoped,
            Effect.provide(TestCluster.withoutActors(databaseUrl), { local: true })
          )
        ),
      run: (effect) =>
        Effect.suspend(() =>
          running === undefined
            ? Effect.die(new Error(`${name} is stopped`))
            : Effect.provideContext(effect, running.context)
        )
    }
    yield* datacenter.start
    return datacenter
  })

/** Starts all datacenters. */
export const make = (options: Options) =>
  Effect.gen(function*() {
    const names = Array.from(
      { length: options.datacenters + (options.site === undefined && options.hasRoom !== true ? 0 : 1) },
      (_, i) => wellKnown[i] ?? `dc${i + 1}`
    )
    const network = yield* options.network?.(names) ?? Effect.succeed(Network.inMemory(names))
    const plan: Plan = { options, names, count: options.datacenters, network, random: Seeded.make(options.seed).fork() }
    const all: Array<Datacenter> = yield* Effect.forEach(
      names.slice(0, plan.count),
      (name, i) => makeOne(plan, name, i)
    )
    const scope = yield* Effect.scope
    const startLast = Effect.fnUntraced(function*(databaseUrl: string | undefined) {
      const number = plan.count - 1
      const entries = topology(plan)
      for (const { name, run, running } of all.filter((one) => one.running() !== undefined)) {
        yield* run(GossipStore.enable(Datacenters.make(entries, name)))
        yield* Datacenters.add(running()!.replication.datacenters, entries[number]!)
      }
      all.push(yield* makeOne(plan, names[number]!, number, databaseUrl))
      return all[number]!
    }, (effect) => Scope.provide(effect, scope))
    const addCell = Effect.suspend(() => (plan.count++, startLast(undefined)))
    const split: Deployment["split"] = Effect.fnUntraced(function*(whole, machines) {
      const [from, to] = [whole.name, names[plan.count]!]
      const thirds = all.filter((one) => one !== whole)
      for (const { run } of thirds) yield* run(Effect.flatMap(Hold.make, (hold) => hold.begin(from, to)))
      yield* whole.stop
      for (const { name } of all) yield* network.wipe(name)
      const copy = yield* whole.copy
      const number = plan.count++
      plan.splitFrom = Datacenters.splitFrom(from, machines)
      yield* convertHalf({ datacenters: Datacenters.make(topology(plan), to), other: whole.number, isNew: true }).pipe(
        Effect.provide(TestCluster.withoutActors(copy), { local: true })
      )
      yield* whole.command(({ datacenters }) => convertHalf({ datacenters, other: number, isNew: false }))
      const half = yield* startLast(copy)
      yield* whole.start
      for (const { run } of thirds) yield* run(Effect.flatMap(Hold.make, (hold) => hold.end(from, to)))
      return half
    })
    return { all, network, addCell, split, isSparse: isSparse(options) } satisfies Deployment
  })
