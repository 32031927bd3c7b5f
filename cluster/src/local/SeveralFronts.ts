/**
 * `rookery start --fronts N`: runs a runner and several fronts as child processes, with a Redis and a NATS server unless
 * the settings name some. All fronts listen on the same port, and the kernel shares the connections among them. So no
 * proxy is in between, and they see the addresses of their clients.
 */
import type { Configuration } from "@rookery/config/Load"
import * as Listeners from "@rookery/front/http/Listeners"
import * as Logs from "@rookery/observe/Logs"
import { refuseNewerSchema } from "@rookery/store/db/Migrate"
import { Effect, Schedule, Schema, Scope } from "effect"
import { join } from "node:path"
import { isatty } from "node:tty"
import { AdminError } from "../admin/AdminError.ts"
import * as DatabaseLock from "../dependencies/DatabaseLock.ts"
import * as WebApp from "../dependencies/WebApp.ts"
import * as Derive from "../programs/Derive.ts"
import { CannotListen } from "../programs/ListenError.ts"
import { announceReady } from "../programs/Main.ts"
import * as Migrate from "../programs/Migrate.ts"
import * as ServerDefaults from "../programs/ServerDefaults.ts"
import { welcome } from "../programs/Welcome.ts"
import { requireServers } from "../servers/Debian.ts"
import * as NatsServer from "../servers/NatsServer.ts"
import * as Password from "../servers/Password.ts"
import * as RedisServer from "../servers/RedisServer.ts"
import { supervise, type Supervision } from "../servers/Supervise.ts"
import * as StartLog from "../telemetry/StartLog.ts"
import { findFreePort, withPorts } from "./FreePort.ts"
import * as Frozen from "./Frozen.ts"
import * as MemberProcess from "./MemberProcess.ts"
import * as SingleProcessFile from "./SingleProcessFile.ts"

/** Fails if this machine cannot run the fronts. It starts nothing. */
export const requireMachine = Effect.fnUntraced(function*({ natsUrl, redisUrl }: Configuration, fronts: number) {
  if (fronts > 1 && process.platform !== "linux") {
    return yield* new AdminError({ message: "--fronts needs Linux: only there can processes share a port evenly" })
  }
  yield* requireServers([
    ...redisUrl === undefined ? ["redis-server" as const] : [],
    ...natsUrl === undefined ? ["nats-server" as const] : []
  ])
})

/** A process has a few connections besides its pool, and commands need some too. */
export const postgresSettings = ({ databasePoolMax }: Configuration, fronts: number): Record<string, string> => ({
  max_connections: `${Math.max(200, (fronts + 1) * (databasePoolMax + 5) + 50)}`
})

/** The members would join those of another cluster, without sharing its Redis and NATS. */
const requireUnserved = Effect.zip(DatabaseLock.singleProcessSession, DatabaseLock.memberSessions).pipe(
  Effect.filterOrFail(
    ([single, members]) => single === undefined && members.size === 0,
    () => new AdminError({ message: "another Rookery serves this database: stop it first" })
  ),
  // Postgres may notice only after a moment that a killed predecessor is gone.
  Effect.retry({ schedule: Schedule.spaced(250), times: 12 })
)

const startServers = ({ dataDir, natsUrl, redisUrl }: Configuration, supervision: Supervision) => {
  const args = ["--maxmemory", "1gb", "--maxmemory-policy", "allkeys-lru"]
  const redis = RedisServer.start({ folder: join(dataDir, "redis"), password: Password.random(), args }, supervision)
  const nats = NatsServer.start({ folder: join(dataDir, "nats"), password: Password.random() }, supervision)
  const urlOf = (given: string | undefined, start: typeof redis) =>
    given === undefined ? Effect.map(start, ({ url }) => url) : Effect.succeed(given)
  return Effect.all({ REDIS_URL: urlOf(redisUrl, redis), NATS_URL: urlOf(natsUrl, nats) }, { concurrency: 2 })
}

/** A member that is silent this long is restarted. A runner has a larger heap to collect, and more to load again. */
const FROZEN_MS = { front: 15_000, runner: 60_000 }

/** A front sends it before it is ready, if the server has no owner. */
const isSetupMessage = Schema.is(Schema.Struct({ setupLink: Schema.String }))

export interface Options {
  readonly fronts: number
  readonly postgresUrl: string
  /** Describes the embedded PostgreSQL. Undefined with `DATABASE_URL`. */
  readonly postgresBuild: string | undefined
  readonly supervision: Supervision
}

/** Migrates the database and serves until the process is stopped. The fronts stop first, then the runner. */
export const serve = Effect.fnUntraced(function*(given: Configuration, options: Options) {
  const { fronts, postgresBuild, postgresUrl, supervision } = options
  const configuration = yield* withPorts(given)
  const { dataDir, host, opsPort, port } = configuration
  yield* Effect.mapError(
    Listeners.findPort(host, port),
    (error) => new CannotListen({ host, port, settings: { host: "HOST", port: "PORT" }, error })
  )
  const checks = Effect.all([refuseNewerSchema, requireUnserved, Migrate.forCluster(configuration)], { discard: true })
  yield* Migrate.withSettings(postgresUrl, configuration, checks)
  // Makes the file of the secret, so that the fronts do not each make their own.
  const { publicUrl, pushTokenSecret = Effect.void } = ServerDefaults.front(configuration, "")
  yield* pushTokenSecret
  if (configuration.webApp) yield* WebApp.buildForFronts

  const isPretty = Logs.isPretty({ format: given.logFormat, level: given.logLevel, isTerminal: isatty(1) })
  const env = {
    ...yield* startServers(configuration, supervision),
    [ServerDefaults.partOfServer]: `${fronts}`,
    DATABASE_URL: postgresUrl,
    DATA_DIR: dataDir,
    TOPOLOGY: configuration.topology,
    PORT: `${port}`,
    RUNNER_HOST: "127.0.0.1",
    RUNNER_LISTEN_HOST: undefined,
    // There is no other runner to hand shards to.
    HANDOVER_MILLIS: "0",
    LOG_FORMAT: isPretty ? "pretty" : "json"
  }
  let setupLink: string | undefined
  const hasAnyOpsPort = (given.opsPort ?? given.port) === 0 || opsPort + fronts > 65_535

  /** Returns the address of its metrics. The runner has the number 0. */
  const startMember = Effect.fnUntraced(function*(kind: "runner" | "front", number: number) {
    const name = kind === "runner" ? kind : `${kind} ${number}`
    const ops = number > 0 && hasAnyOpsPort ? yield* findFreePort : opsPort + number
    const opsUrl = Derive.opsUrl({ ...configuration, runnerHost: "127.0.0.1", opsPort: ops })
    const watch = (member: MemberProcess.MemberProcess) =>
      Effect.map(Frozen.watch(member, opsUrl, FROZEN_MS[kind]), (ended) => ({
        process: { ended, output: member.logs }
      }))
    const start = MemberProcess.start({
      name,
      program: process.argv[1]!,
      args: [kind],
      env: {
        ...env,
        OPS_PORT: `${ops}`,
        RUNNER_PORT: `${yield* findFreePort}`,
        EXTRA_HOST: kind === "front" && fronts > 1 ? ServerDefaults.hostOfFront(number) : undefined
      },
      onLine: (line) => {
        const [, info = ""] = line.split(" INFO  ", 2)
        if (!StartLog.hides(given, info)) console.log(isPretty ? `[${name}] ${line}` : line)
      },
      onMessage: (message) => void (setupLink ??= isSetupMessage(message) ? message.setupLink : undefined)
    }).pipe(Effect.flatMap(watch))
    yield* supervise(name, () => start, supervision)
    return opsUrl
  })
  const opsUrl = yield* startMember("runner", 0)
  const frontOpsUrls = yield* Effect.forEach(
    Array.from({ length: fronts }, (_, i) => i + 1),
    (number) => startMember("front", number),
    { concurrency: 4 }
  ).pipe(Scope.provide(yield* Scope.fork(yield* Effect.scope, "parallel")))

  const url = Derive.urlOf(host, port)
  if (postgresBuild !== undefined) {
    yield* SingleProcessFile.keep(dataDir, { pid: process.pid, postgresUrl, url, publicUrl, postgresBuild })
  }
  StartLog.end()
  console.log(welcome(Derive.version, { url, opsUrl, frontOpsUrls, setupLink, postgresBuild }, configuration))
  yield* announceReady
  yield* Effect.never
})
