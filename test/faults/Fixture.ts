/**
 * A cluster for fault tests. Its servers can stop and start on the same ports, its runners are processes, and the test
 * joins as a client like a front. Everything ends with the scope.
 */
import * as BusMemory from "@rookery/bus/memory/BusMemory"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as LocalCluster from "@rookery/cluster/local/LocalCluster"
import * as EmbeddedPostgres from "@rookery/cluster/servers/EmbeddedPostgres"
import { UNSAFE_BUT_FAST } from "@rookery/cluster/servers/LocalServers"
import * as NatsServer from "@rookery/cluster/servers/NatsServer"
import { answers } from "@rookery/cluster/servers/Readiness"
import * as RedisServer from "@rookery/cluster/servers/RedisServer"
import type { ServerError } from "@rookery/cluster/servers/ServerProcess"
import * as ClusterSockets from "@rookery/cluster/sharding/ClusterSockets"
import { defaultKnobs } from "@rookery/cluster/sharding/ShardingSettings"
import * as LocalIds from "@rookery/store/ids/LocalIds"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { type Context, Effect, Exit, Latch, Layer, References, Scope } from "effect"
import { mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join as joinPath } from "node:path"
import { preparePostgres } from "../cluster/Templates.ts"

/** A server that can restart on its port with its data. */
export interface Server<A> {
  readonly now: () => A
  readonly stop: Effect.Effect<void>
  readonly start: Effect.Effect<void, ServerError>
  /** Stops the server in order, waits, and starts it again. */
  readonly restart: (awayMillis: number) => Effect.Effect<void, ServerError>
}

export interface Fixture extends LocalCluster.LocalCluster {
  readonly postgres: Server<EmbeddedPostgres.EmbeddedPostgres>
  readonly redis: Server<RedisServer.RedisServer>
  readonly nats: Server<NatsServer.NatsServer>
  /** Deletes all data in Redis with `FLUSHALL`. */
  readonly flushRedis: Effect.Effect<void>
  /** The latest output of all members, for the error message of a failed test. */
  readonly recentLogs: () => string
}

const folder = Effect.acquireRelease(
  Effect.promise(() => mkdtemp(joinPath(tmpdir(), "rookery-faults-"))),
  (path) => Effect.promise(() => rm(path, { recursive: true, force: true, maxRetries: 5 }))
)

export const restartable = <A extends { readonly port: number }>(
  start: (port: number | undefined) => Effect.Effect<A, ServerError, Scope.Scope>
): Effect.Effect<Server<A>, ServerError, Scope.Scope> =>
  Effect.gen(function*() {
    const parent = yield* Effect.scope
    let scope = yield* Scope.fork(parent)
    let server = yield* Scope.provide(start(undefined), scope)
    const stop = Effect.suspend(() => Scope.close(scope, Exit.void))
    const startAgain = Effect.gen(function*() {
      scope = yield* Scope.fork(parent)
      server = yield* Scope.provide(start(server.port), scope)
    })
    return {
      now: () => server,
      stop,
      start: startAgain,
      restart: (awayMillis) => Effect.andThen(stop, Effect.delay(startAgain, awayMillis))
    }
  })

const linesKept = 400

/** Starts the servers and migrates the database. Members start later. `env` has settings for all members. */
export const make = (env: Readonly<Record<string, string>>) =>
  Effect.gen(function*() {
    const path = yield* folder
    yield* preparePostgres(joinPath(path, "postgres"))
    const postgres = yield* restartable((port) =>
      EmbeddedPostgres.start({ folder: joinPath(path, "postgres"), port, settings: UNSAFE_BUT_FAST })
    )
    const redis = yield* restartable((port) => RedisServer.start({ folder: joinPath(path, "redis"), port }))
    const nats = yield* restartable((port) => NatsServer.start({ folder: joinPath(path, "nats"), port }))
    const lines: Array<string> = []
    const cluster = yield* LocalCluster.make({
      folder: path,
      servers: { postgresUrl: postgres.now().url, redisUrl: redis.now().url, natsUrl: nats.now().url },
      // All requests come from one address.
      env: { RATE_LIMITS: "off", REQUEST_WAIT_MILLIS_MAX: "0", RATE_LIMIT_EXEMPT: "127.0.0.1", ...env },
      onLine: (member, line) => {
        if (lines.push(`${new Date().toISOString()} ${member}: ${line}`) > linesKept) lines.shift()
      }
    })
    const flushRedis = Effect.asVoid(Effect.promise(() => answers(redis.now().port, "FLUSHALL\r\n", "+OK")))
    return { ...cluster, postgres, redis, nats, flushRedis, recentLogs: () => lines.join("\n") } satisfies Fixture
  })

/** The members lease the lowest free machine numbers, so none of them gets this one. */
const clientMachine = 1_000

/** Joins the cluster as a member without shards, and returns the services that a test needs. */
export const join = (fixture: Fixture) =>
  Effect.gen(function*() {
    const registered = Latch.makeUnsafe()
    const member = { host: "127.0.0.1", port: yield* findFreePort, holdsShards: false }
    const context = yield* Layer.build(
      ClusterSockets.layer(defaultKnobs, member, registered).pipe(
        Layer.provideMerge([
          TestCluster.stores(fixture.postgresUrl, "fault tests"),
          LocalIds.layer(clientMachine),
          BusMemory.layer
        ])
      )
    )
    yield* registered.await
    return context
  })

/** Services that {@link join} provides. */
type Joined = ReturnType<typeof join> extends Effect.Effect<Context.Context<infer S>, infer _E, infer _R> ? S : never

/**
 * Runs `use` with a new cluster, as a client of its actors. `use` starts the members. If it fails, the error includes
 * their output. Everything is cleaned up afterwards.
 */
export const withFixture = <A, E>(
  env: Readonly<Record<string, string>>,
  use: (fixture: Fixture) => Effect.Effect<A, E, Joined | Scope.Scope>
) =>
  Effect.gen(function*() {
    const fixture = yield* make(env)
    const context = yield* join(fixture)
    return yield* use(fixture).pipe(
      Effect.provideContext(context),
      Effect.onError(() => Effect.sync(() => console.log(fixture.recentLogs())))
    )
  }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error"))

/** Reads one value from a runner's metrics. */
export const metric = (member: LocalCluster.Member, name: string): Effect.Effect<number> =>
  Effect.promise(async () => {
    const text = await (await fetch(`${member.opsUrl}/metrics`)).text()
    return Number(new RegExp(`^${name} ([0-9.e+]+)$`, "m").exec(text)?.[1] ?? Number.NaN)
  })
