/**
 * Runs a real cluster on this machine: its own Postgres, Redis and NATS, and any number of runners and fronts as
 * separate processes. The local cluster program, the fault tests and the benches use it to start, kill, stop and
 * continue members. It restarts nothing unless `supervision` is set. Everything ends with the scope or, on Linux, with
 * this process.
 */
import { settings } from "@rookery/config/Settings"
import { Effect, Exit, Scope } from "effect"
import { resolve } from "node:path"
import * as ProcessName from "../dependencies/ProcessName.ts"
import * as WebApp from "../dependencies/WebApp.ts"
import { packaged } from "../programs/Packaged.ts"
import * as LocalServers from "../servers/LocalServers.ts"
import type { ServerError } from "../servers/ServerProcess.ts"
import { supervise, type Supervision } from "../servers/Supervise.ts"
import { findFreePort } from "./FreePort.ts"
import * as MemberProcess from "./MemberProcess.ts"

export interface Options {
  /** Folder for the servers' data. Existing data is used again. */
  readonly folder: string
  /** Settings that override those of the embedded Postgres, such as `UNSAFE_BUT_FAST` for tests. */
  readonly postgresSettings?: Readonly<Record<string, string>> | undefined
  /** Servers that already run, for tests that share them. If undefined, the cluster starts its own. */
  readonly servers?: ServerUrls | undefined
  /** Rookery's settings for every member, as environment variables. */
  readonly env?: Readonly<Record<string, string>> | undefined
  /**
   * Folder with another version of Rookery, which migrates the database and runs the members. This version by default.
   */
  readonly checkout?: string | undefined
  /** Receives every output line of every member, with the member's name. */
  readonly onLine?: ((member: string, line: string) => void) | undefined
  /**
   * Restarts crashed servers and members at the same addresses. `onGivenUp` runs for servers only; a lost member is
   * only logged.
   */
  readonly supervision?: Supervision | undefined
}

export interface ServerUrls {
  readonly postgresUrl: string
  readonly redisUrl: string
  readonly natsUrl: string
}

export type Kind = "runner" | "front"

export interface Member extends MemberProcess.MemberProcess {
  readonly kind: Kind
  /** Starts at 1 for each kind. A number is never used again. */
  readonly number: number
  /** Port for other members of the cluster. */
  readonly clusterPort: number
  /** URL for clients. A runner serves no clients, so it equals `opsUrl` there. */
  readonly url: string
  /** URL for operators: `/metrics`, `/health` and `/ready`. */
  readonly opsUrl: string
}

export interface StartOptions {
  /** Overrides the cluster's `env`. */
  readonly env?: Readonly<Record<string, string>> | undefined
  /** A free port by default. Set it to restart a member at the same address. */
  readonly port?: number | undefined
}

export interface LocalCluster extends ServerUrls {
  /** The servers' processes, for tests that stop them. Undefined if the servers are shared. */
  readonly servers: LocalServers.LocalServers | undefined
  readonly startRunner: (options?: StartOptions) => Effect.Effect<Member, ServerError>
  readonly startFront: (options?: StartOptions) => Effect.Effect<Member, ServerError>
  /** Members that are running now. */
  readonly members: () => ReadonlyArray<Member>
}

const sources = resolve(import.meta.dirname, "../rookery.ts")

/** `npm test` sets `ROOKERY_PROGRAM` to a bundle of this version, which starts faster than the sources. */
export const programOf = ({ checkout }: Pick<Options, "checkout">): string => {
  if (checkout !== undefined) return resolve(checkout, "cluster/src/rookery.ts")
  if (packaged !== undefined) return process.argv[1]!
  return process.env["ROOKERY_PROGRAM"] ?? sources
}

/**
 * Starts the servers and migrates the database. Members start later, with `startRunner` and `startFront`. Everything
 * stops with the scope.
 */
export const make = Effect.fnUntraced(function*(options: Options) {
  const servers = options.servers === undefined
    ? yield* LocalServers.start(options.folder, options.postgresSettings, options.supervision)
    : undefined
  const urls = options.servers ?? urlsOf(servers!)
  const state: State = {
    options,
    env: {
      MEDIA_FOLDER: resolve(options.folder, "media"),
      // No load balancer needs time to notice the stop.
      SHUTDOWN_DELAY_MILLIS: "0",
      // On one machine, a quick start matters more than a short pause.
      HANDOVER_MILLIS: process.env["HANDOVER_MILLIS"] ?? "0",
      ...options.env,
      // Members run as this user, so they can open the Unix socket. Others who get the URL may not be allowed into its
      // folder.
      DATABASE_URL: servers?.postgres.socketUrl ?? urls.postgresUrl,
      REDIS_URL: urls.redisUrl,
      NATS_URL: urls.natsUrl
    },
    scope: yield* Scope.fork(yield* Effect.scope, "parallel"),
    counts: { runner: 0, front: 0 },
    running: new Set()
  }
  yield* migrate(state)
  const cluster: LocalCluster = {
    ...urls,
    servers,
    startRunner: (start = {}) => startMember(state, "runner", start),
    startFront: (start = {}) => startMember(state, "front", start),
    members: () => [...state.running].filter((member) => member.isRunning())
  }
  return cluster
})

interface State {
  readonly options: Options
  readonly env: Readonly<Record<string, string>>
  /** Scope of the members. It closes before the servers stop. */
  readonly scope: Scope.Scope
  readonly counts: Record<Kind, number>
  readonly running: Set<Member>
}

const urlsOf = (servers: LocalServers.LocalServers): ServerUrls => ({
  postgresUrl: servers.postgres.url,
  redisUrl: servers.redis.url,
  natsUrl: servers.nats.url
})

const startMember = Effect.fnUntraced(function*(state: State, kind: Kind, start: StartOptions) {
  const { WEB_APP = "" } = { ...process.env, ...state.env, ...start.env }
  const hasWebApp = settings.webApp.read(WEB_APP.trim()) ?? settings.webApp.fallback
  if (kind === "front" && hasWebApp && programOf(state.options) === sources) yield* WebApp.buildForFronts
  const identity: MemberIdentity = {
    kind,
    number: ++state.counts[kind],
    clusterPort: yield* findFreePort,
    httpPort: start.port ?? (yield* findFreePort),
    opsPort: yield* findFreePort
  }
  const { supervision } = state.options
  const once = launch(state, identity, start)
  const started = supervision === undefined
    ? once
    : supervise(nameOf(identity), () => once, { ...supervision, onGivenUp: Effect.logError })
  const scope = yield* Scope.fork(state.scope, "sequential")
  const { member } = yield* started.pipe(
    Scope.provide(scope),
    Effect.onError((cause) => Scope.close(scope, Exit.failCause(cause)))
  )
  return member
})

/** Name and ports of a member. They stay the same when it is restarted. */
interface MemberIdentity {
  readonly kind: Kind
  readonly number: number
  readonly clusterPort: number
  readonly httpPort: number
  readonly opsPort: number
}

const nameOf = ({ kind, number }: MemberIdentity): string => `${kind} ${number}`

const launch = Effect.fnUntraced(function*(state: State, identity: MemberIdentity, start: StartOptions) {
  const { clusterPort, httpPort, kind, number, opsPort } = identity
  const process = yield* MemberProcess.start({
    name: nameOf(identity),
    program: programOf(state.options),
    args: [kind],
    env: {
      ...state.env,
      HOST: "127.0.0.1",
      PORT: `${httpPort}`,
      OPS_HOST: "127.0.0.1",
      OPS_PORT: `${opsPort}`,
      RUNNER_HOST: "127.0.0.1",
      RUNNER_PORT: `${clusterPort}`,
      [ProcessName.numberVariable]: `${number}`,
      ...start.env
    },
    onLine: (line) => state.options.onLine?.(nameOf(identity), line)
  })
  const opsUrl = `http://127.0.0.1:${opsPort}`
  const url = kind === "front" ? `http://127.0.0.1:${httpPort}` : opsUrl
  const member: Member = { ...process, kind, number, clusterPort, url, opsUrl }
  state.running.add(member)
  yield* Effect.forkIn(
    Effect.andThen(member.exited, () => Effect.sync(() => state.running.delete(member))),
    state.scope
  )
  return { member, process: { ended: member.exited, output: member.logs, wasStopped: member.wasStopped } }
})

/** Runs once, before the members start in parallel. */
const migrate = (state: State): Effect.Effect<void, ServerError> =>
  Effect.scoped(MemberProcess.runToEnd({
    name: "migrate",
    program: programOf(state.options),
    args: ["migrate"],
    env: state.env,
    onLine: (line) => state.options.onLine?.("migrate", line)
  }))
