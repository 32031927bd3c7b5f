/**
 * Runs one of several datacenters on this machine. It can be stopped and started again with the same addresses and
 * data.
 */
import type { Datacenter, Topology } from "@rookery/config/Topology"
import { Effect, Exit, Scope } from "effect"
import { writeFile } from "node:fs/promises"
import { join, resolve } from "node:path"
import * as EmbeddedPostgres from "../servers/EmbeddedPostgres.ts"
import * as LinkFlow from "../servers/LinkFlow.ts"
import * as LinkProxy from "../servers/LinkProxy.ts"
import * as Password from "../servers/Password.ts"
import * as RedisServer from "../servers/RedisServer.ts"
import type { ServerError } from "../servers/ServerProcess.ts"
import { findFreePort } from "./FreePort.ts"
import type { LinkedNats } from "./LinkedNats.ts"
import type { LinkNetwork } from "./LinkNetwork.ts"
import * as LocalCluster from "./LocalCluster.ts"
import * as StateFile from "./StateFile.ts"

export interface Members {
  readonly runners: number
  readonly fronts: number
}

export type StartError = ServerError | Error

export interface LocalDatacenter {
  readonly name: string
  /** Has its data and settings. */
  readonly folder: string
  /** URL that leads to any of its fronts, for its own clients. It stays the same when fronts start and stop. */
  readonly frontsUrl: string
  readonly natsUrl: string
  /**
   * File with environment variables for the CLI: `env $(cat FILE) npm run rookery -- …` administers this datacenter.
   * Each start writes it.
   */
  readonly envFile: string
  /** Environment variables of its programs. Undefined while it is stopped. */
  readonly env: () => Readonly<Record<string, string>> | undefined
  /** The folder of its Postgres, and the URL for TCP. Undefined while it is stopped. */
  readonly postgres: () => Running["postgres"] | undefined
  /** Undefined while it is stopped. */
  readonly cluster: () => LocalCluster.LocalCluster | undefined
  /** How many members run, or ran before it was stopped. */
  readonly members: () => Members
  /**
   * Starts the servers, then the members. By default it starts as many members as ran before. Does nothing if it is
   * running.
   */
  readonly start: (members?: Members) => Effect.Effect<void, StartError>
  /** Stops the members in order, then the servers. Does nothing if it is stopped. */
  readonly stop: Effect.Effect<void>
  /** Stops only its NATS server. */
  readonly stopNats: Effect.Effect<void>
  readonly startNats: Effect.Effect<void, ServerError>
  /** Deletes all data of its NATS server. Call it only while that server is stopped. */
  readonly wipeNats: Effect.Effect<void>
}

export interface SharedParts {
  /** The entries of the topology, without addresses. The list grows when a cell is added. */
  readonly entries: ReadonlyArray<Datacenter>
  readonly network: LinkNetwork
  readonly postgresSettings: Readonly<Record<string, string>>
  readonly nats: ReadonlyMap<string, LinkedNats>
  readonly all: Map<string, LocalDatacenter & { readonly prepare: Effect.Effect<void> }>
}

interface State {
  readonly shared: SharedParts
  readonly name: string
  readonly options: LocalCluster.Options
  readonly ports: { readonly postgres: number; readonly redis: number }
  readonly redisPassword: string
  /** Ends with the whole object. The running servers and members have a scope below it. */
  readonly scope: Scope.Scope
  running: Running | undefined
  /** Default numbers of runners and fronts to start. */
  members: Members
}

interface Running {
  readonly scope: Scope.Closeable
  readonly env: Readonly<Record<string, string>>
  readonly cluster: LocalCluster.LocalCluster
  readonly postgres: { readonly folder: string; readonly url: string }
  nats: Scope.Closeable | undefined
}

/** Makes a stopped datacenter. Call `prepare` once all datacenters exist; it writes the topology. */
export const make = Effect.fnUntraced(function*(shared: SharedParts, name: string, options: LocalCluster.Options) {
  const state: State = {
    shared,
    name,
    options,
    ports: { postgres: yield* findFreePort, redis: yield* findFreePort },
    redisPassword: Password.random(),
    scope: yield* Effect.scope,
    running: undefined,
    members: { runners: 1, fronts: 1 }
  }
  const frontUrls = yield* startFrontProxies(state)
  const datacenter: LocalDatacenter & { readonly prepare: Effect.Effect<void> } = {
    name,
    folder: options.folder,
    frontsUrl: frontUrls.get(name)!,
    natsUrl: shared.nats.get(name)!.busUrl,
    envFile: join(options.folder, "datacenter.env"),
    prepare: Effect.promise(() => writeFiles(state, frontUrls)),
    env: () => state.running?.env,
    postgres: () => state.running?.postgres,
    cluster: () => state.running?.cluster,
    members: () => membersOf(state),
    start: (members) =>
      Effect.suspend(() => state.running === undefined ? start(state, members ?? state.members) : Effect.void),
    stop: Effect.suspend(() => stop(state)),
    stopNats: Effect.suspend(() => stopNats(state)),
    startNats: Effect.suspend(() => startNats(state)),
    wipeNats: shared.nats.get(name)!.wipe
  }
  return datacenter
})

/**
 * Starts the proxies to the fronts of every datacenter. Returns their URLs by datacenter. The proxy to its own fronts
 * has no simulated network.
 */
const startFrontProxies = Effect.fnUntraced(function*({ name, shared }: State) {
  const frontUrls = new Map<string, string>()
  for (const to of shared.network.datacenters) {
    const target = () => anyFront(shared, to)
    const inside = { target, conditions: { forth: LinkFlow.makeDirection(0, 0), back: LinkFlow.makeDirection(0, 0) } }
    const proxy = to === name ? LinkProxy.start(inside) : shared.network.proxy(name, to, target)
    frontUrls.set(to, `http://127.0.0.1:${(yield* proxy).port}`)
  }
  return frontUrls
})

/** The address of one of its fronts, chosen at random. */
export const anyFront = (shared: SharedParts, name: string) => {
  const fronts = shared.all.get(name)?.cluster()?.members().filter(({ kind }) => kind === "front") ?? []
  const front = fronts[Math.floor(Math.random() * fronts.length)]
  return front === undefined ? undefined : { host: "127.0.0.1", port: Number(new URL(front.url).port) }
}

const topologyFile = ({ options }: State): string => join(options.folder, "topology.json")
const credentialsFile = ({ options }: State): string => join(options.folder, "links.json")

/**
 * Writes the topology with the addresses that this datacenter uses. It reaches each other datacenter through its own
 * proxies.
 */
const writeFiles = async (state: State, frontUrls: ReadonlyMap<string, string>): Promise<void> => {
  const { name, shared } = state
  const topology: Topology = {
    datacenters: shared.entries.map((entry) => {
      const { leafUrl, url } = shared.nats.get(entry.name)!
      return { ...entry, nats: { url, leafUrl }, fronts: [frontUrls.get(entry.name)!] }
    })
  }
  await StateFile.write(credentialsFile(state), shared.nats.get(name)!.credentials)
  await StateFile.write(topologyFile(state), topology)
}

const start = (state: State, members: Members): Effect.Effect<void, StartError> =>
  Effect.gen(function*() {
    const scope = yield* Scope.fork(state.scope)
    const begin = Effect.gen(function*() {
      const servers = yield* startServers(state, scope)
      const env = envOf(state, servers.urls)
      yield* Effect.promise(() => writeEnvFile(state, env))
      const cluster = yield* LocalCluster.make({ ...state.options, servers: servers.urls, env }).pipe(
        Scope.provide(scope)
      )
      state.running = { scope, env, cluster, postgres: servers.postgres, nats: servers.nats }
      const many = <A, E>(times: number, effect: Effect.Effect<A, E>) =>
        Effect.all(Array.from({ length: times }, () => effect), { concurrency: 2, discard: true })
      yield* many(members.runners, cluster.startRunner())
      yield* many(members.fronts, cluster.startFront())
    })
    yield* Effect.onError(begin, (cause) => {
      state.running = undefined
      return Scope.close(scope, Exit.failCause(cause))
    })
  })

const startServers = Effect.fnUntraced(function*(state: State, scope: Scope.Closeable) {
  const { name, options, ports, redisPassword, shared } = state
  const nats = yield* Scope.fork(scope)
  const folder = join(options.folder, "postgres")
  const all = yield* Effect.all(
    {
      postgres: EmbeddedPostgres.start({
        folder,
        port: ports.postgres,
        settings: shared.postgresSettings
      }, options.supervision).pipe(Scope.provide(scope)),
      redis: RedisServer.start(
        { folder: join(options.folder, "redis"), port: ports.redis, password: redisPassword },
        options.supervision
      ).pipe(
        Scope.provide(scope)
      ),
      nats: shared.nats.get(name)!.start.pipe(Scope.provide(nats))
    },
    { concurrency: "unbounded" }
  )
  const natsUrl = shared.nats.get(name)!.busUrl
  const urls = { postgresUrl: all.postgres.socketUrl, redisUrl: all.redis.url, natsUrl }
  return { nats, postgres: { folder, url: all.postgres.url }, urls }
})

const envOf = (state: State, urls: LocalCluster.ServerUrls): Readonly<Record<string, string>> => ({
  MEDIA_FOLDER: resolve(state.options.folder, "media"),
  ...state.options.env,
  DATABASE_URL: urls.postgresUrl,
  REDIS_URL: urls.redisUrl,
  NATS_URL: urls.natsUrl,
  DATACENTER: state.name,
  TOPOLOGY: topologyFile(state),
  LINK_CREDENTIALS: credentialsFile(state)
})

const writeEnvFile = ({ options }: State, env: Readonly<Record<string, string>>): Promise<void> =>
  writeFile(
    join(options.folder, "datacenter.env"),
    Object.entries(env).map(([key, value]) => `${key}=${value}\n`).join(""),
    {
      mode: 0o600
    }
  )

const membersOf = ({ members, running }: State): Members => {
  if (running === undefined) return members
  const count = (kind: LocalCluster.Kind) => running.cluster.members().filter((member) => member.kind === kind).length
  return { runners: count("runner"), fronts: count("front") }
}

const stop = (state: State): Effect.Effect<void> => {
  const { running } = state
  if (running === undefined) return Effect.void
  state.members = membersOf(state)
  state.running = undefined
  return Scope.close(running.scope, Exit.void)
}

const stopNats = ({ running }: State): Effect.Effect<void> => {
  if (running?.nats === undefined) return Effect.void
  const { nats } = running
  running.nats = undefined
  return Scope.close(nats, Exit.void)
}

const startNats = ({ name, running, shared }: State): Effect.Effect<void, ServerError> =>
  Effect.gen(function*() {
    if (running === undefined || running.nats !== undefined) return
    const scope = yield* Scope.fork(running.scope)
    yield* shared.nats.get(name)!.start.pipe(
      Scope.provide(scope),
      Effect.onError((cause) => Scope.close(scope, Exit.failCause(cause)))
    )
    running.nats = scope
  })
