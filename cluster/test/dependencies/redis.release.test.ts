/** Rookery with real Redis servers that are replicas, full, behind TLS, in a cluster or managed by a Sentinel. */
import { assert, describe, it } from "@effect/vitest"
import { acquire } from "@rookery/store/redis/Connection"
import { takesWrites } from "@rookery/store/redis/Probes"
import * as Certificates from "@rookery/testkit/Certificates"
import { Effect, Layer, Redacted } from "effect"
import { writeFile } from "node:fs/promises"
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net"
import { join } from "node:path"
import { createSecureContext, createServer as createTlsServer } from "node:tls"
import { awaitRedis } from "../../src/dependencies/AwaitRedis.ts"
import { layerSnapshots } from "../../src/dependencies/Storage.ts"
import { findFreePort } from "../../src/local/FreePort.ts"
import { requireServer } from "../../src/servers/Debian.ts"
import { answers, awaitReady } from "../../src/servers/Readiness.ts"
import { spawn } from "../../src/servers/ServerProcess.ts"
import { degradedOnceUp, folder, reasonLog, retryPolicy, untilOk } from "./Servers.ts"

/** Starts a server with these lines of configuration. */
const start = Effect.fnUntraced(function*(lines: ReadonlyArray<string> = [], args: ReadonlyArray<string> = []) {
  const [cwd, port, program] = [yield* folder, yield* findFreePort, yield* requireServer("redis-server")]
  const configuration = [`port ${port}`, "bind 127.0.0.1", ...lines].join("\n")
  yield* Effect.promise(() => writeFile(join(cwd, "redis.conf"), configuration))
  const server = yield* spawn({
    ...program,
    name: "Redis",
    cwd,
    args: ["./redis.conf", ...args],
    stop: [["SIGKILL", 5_000]]
  })
  yield* awaitReady(server, () => answers(port, "PING\r\n", "\r\n"), 15_000)
  return { port, url: `redis://127.0.0.1:${port}`, pid: server.pid }
})

const client = (url: string) => acquire({ url: Redacted.make(url) })
type Client = Effect.Success<ReturnType<typeof client>>

const call = (redis: Client, command: string, ...args: Array<string | number>) =>
  Effect.tryPromise(() => redis.call(command, ...args))
const writes = (redis: Client) => takesWrites("test", redis, "rookery")

const listen = (server: Server) =>
  Effect.acquireRelease(
    Effect.callback<number>((resume) =>
      void server.listen(0, "127.0.0.1", () => resume(Effect.succeed((server.address() as AddressInfo).port)))
    ),
    () => Effect.sync(() => server.close())
  )

const forwardTo = (port: () => number) => (socket: Socket) => {
  const other = connect(port(), "127.0.0.1")
  for (const [from, to] of [[socket, other], [other, socket]] as const) {
    from.on("error", () => to.destroy()).on("close", () => to.destroy()).pipe(to)
  }
}

describe("Redis", () => {
  it.live("counts as down, with the reason, while it answers but takes no writes", () =>
    Effect.scoped(Effect.gen(function*() {
      const [server, primary] = [yield* start(), yield* start()]
      const admin = yield* client(server.url)
      const log = reasonLog()
      // A full server does not stop the start.
      yield* call(admin, "CONFIG", "SET", "maxmemory", 1)
      yield* Layer.build(Layer.provide(layerSnapshots({ redisUrl: server.url, retryPolicy }), log.layer))
      assert.deepStrictEqual(yield* degradedOnceUp("snapshots", 0), ["snapshots"])
      assert.match(log.reasons.at(-1)!, /^OOM/)
      yield* call(admin, "CONFIG", "SET", "maxmemory", 0)
      assert.isEmpty(yield* degradedOnceUp("snapshots", 1))
      yield* call(admin, "REPLICAOF", "127.0.0.1", primary.port)
      assert.deepStrictEqual(yield* degradedOnceUp("snapshots", 0), ["snapshots"])
      assert.match(log.reasons.at(-1)!, /^READONLY/)
    })))

  it.live("is followed to the new primary when its address moves, whether the old one is a replica or silent", () =>
    Effect.scoped(Effect.gen(function*() {
      const [first, second, third] = [yield* start(), yield* start(), yield* start()]
      let target = first.port
      const redis = yield* client(`redis://127.0.0.1:${yield* listen(createServer(forwardTo(() => target)))}`)
      const portOf = Effect.map(call(redis, "CONFIG", "GET", "port"), (reply) => Number((reply as Array<string>)[1]))
      yield* writes(redis)
      target = second.port
      yield* call(redis, "REPLICAOF", "127.0.0.1", second.port)
      yield* untilOk(writes(redis))
      assert.strictEqual(yield* portOf, second.port)
      target = third.port
      process.kill(second.pid, "SIGSTOP")
      yield* untilOk(writes(redis))
      assert.strictEqual(yield* portOf, third.port)
    })))

  it.live("gets the host's name with TLS", () =>
    Effect.scoped(Effect.gen(function*() {
      const { port } = yield* start()
      const authority = yield* Certificates.makeAuthority
      const context = createSecureContext(yield* authority.issue("localhost"))
      // Like a host of many databases, it has no certificate for a client that names none.
      const host = createTlsServer({ SNICallback: (_, answer) => answer(null, context) }, forwardTo(() => port))
      const url = `rediss://localhost:${yield* listen(host)}`
      const untrusted = yield* Effect.scoped(Effect.flatMap(client(url), (redis) => Effect.flip(writes(redis))))
      assert.include(untrusted.message, "unable to verify")
      yield* Certificates.trust(authority)
      assert.strictEqual(yield* call(yield* client(url), "PING"), "PONG")
    })))

  it.live("is refused at the start if it is a cluster", () =>
    Effect.scoped(Effect.gen(function*() {
      const { url } = yield* start(["cluster-enabled yes", `cluster-port ${yield* findFreePort}`])
      const error = yield* Effect.flip(Layer.build(layerSnapshots({ redisUrl: url, retryPolicy })))
      assert.match(error.message, /^REDIS_URL names 127\.0\.0\.1:\d+, which cannot be used: it is a Redis Cluster/)
    })))

  it.live("is found through Sentinels, also after its primary is killed", () =>
    Effect.scoped(Effect.gen(function*() {
      const login = ["requirepass a:b", "masterauth a:b", "repl-diskless-sync-delay 0"]
      const primary = yield* start(login)
      const replica = yield* start([...login, `replicaof 127.0.0.1 ${primary.port}`])
      const atReplica = yield* client(`redis://:a%3Ab@127.0.0.1:${replica.port}/3`)
      yield* untilOk(Effect.filterOrFail(call(atReplica, "ROLE"), (role) => (role as Array<string>)[3] === "connected"))
      const sentinel = yield* start(
        [
          "requirepass c+d",
          `sentinel monitor main 127.0.0.1 ${primary.port} 1`,
          "sentinel auth-pass main a:b",
          "sentinel down-after-milliseconds main 1000",
          "sentinel failover-timeout main 3000"
        ],
        ["--sentinel"]
      )
      const down = `127.0.0.1:${yield* findFreePort}`
      const urlOf = (name: string) =>
        `redis+sentinel://:a:b@${down},127.0.0.1:${sentinel.port}/${name}/3?sentinelPassword=c+d`
      const direct = `redis://:c+d@127.0.0.1:${sentinel.port}`
      const refusalOf = (url: string) =>
        Effect.flip(awaitRedis(url, { ...retryPolicy, attemptsMax: 1 })).pipe(
          Effect.map(({ message }) => message),
          Effect.provide(reasonLog().layer)
        )
      assert.include(yield* refusalOf(direct), "it is a Sentinel")
      const wrongName = yield* refusalOf(urlOf("other"))
      assert.include(wrongName, `Redis at ${down},127.0.0.1:${sentinel.port} could not be used`)
      assert.include(wrongName, "No such master")

      yield* awaitRedis(urlOf("main"), retryPolicy)
      const redis = yield* client(urlOf("main"))
      yield* writes(redis)
      const replicas = call(yield* client(direct), "SENTINEL", "REPLICAS", "main")
      yield* untilOk(Effect.filterOrFail(replicas, (found) => String(found).includes("master-link-status,ok")))
      process.kill(primary.pid, "SIGKILL")
      yield* untilOk(Effect.filterOrFail(call(atReplica, "ROLE"), (role) => (role as Array<string>)[0] === "master"))
      yield* untilOk(call(redis, "SET", "after", "the failover"))
      assert.strictEqual(yield* call(atReplica, "GET", "after"), "the failover")
    })))
})
