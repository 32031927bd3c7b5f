/** Members with real sockets, beside programs that speak their protocol without the secret. */
import { assert, inject, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as Dump from "@rookery/store/backup/Dump"
import * as Client from "@rookery/store/db/Client"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Context, Effect, Latch, Layer, Redacted, Stream } from "effect"
import { RunnerAddress, Runners } from "effect/cluster"
import { RpcSerialization } from "effect/rpc"
import { SqlClient } from "effect/sql"
import { once } from "node:events"
import { connect, createServer } from "node:net"
import * as ClusterSockets from "../../src/sharding/ClusterSockets.ts"
import { defaultKnobs } from "../../src/sharding/ShardingSettings.ts"

const host = "127.0.0.1"
const LIMIT_MS = 60_000
const serialization = Effect.runSync(
  Effect.provide(RpcSerialization.RpcSerialization, RpcSerialization.layerSchemaBinary())
)
const frame = (_tag: string) => serialization.makeUnsafe().encode({ _tag })

const setUp = Effect.gen(function*() {
  const url = Redacted.make(yield* TestCluster.database(inject("postgresUrl")))
  const database = yield* Layer.build(Client.layer({ url, maxConnections: 10, applicationName: "test" }))
  const sql = Context.get(database, SqlClient.SqlClient)
  const startMember = Effect.gen(function*() {
    const port = yield* findFreePort
    const sockets = ClusterSockets.layer(defaultKnobs, { host, port, holdsShards: false }, Latch.makeUnsafe())
    const runners = Context.get(yield* Effect.provide(Layer.build(Layer.fresh(sockets)), database), Runners.Runners)
    return { port, reaches: (other: number) => Effect.isSuccess(runners.ping(RunnerAddress.make(host, other))) }
  })
  return { database, sql, startMember }
})

/** Connects without a proof, and sends a ping. Returns whether an answer comes. */
const pingPlainly = Effect.fnUntraced(function*(port: number) {
  const socket = connect(port, host).on("error", () => {})
  yield* Effect.addFinalizer(() => Effect.sync(() => socket.destroy()))
  socket.write(frame("Ping"))
  return yield* Effect.callback((resume) => {
    socket.on("data", () => resume(Effect.succeed(true))).on("close", () => resume(Effect.succeed(false)))
  })
})

const listen = Effect.fnUntraced(function*(onConnection) {
  const server = createServer((socket) => onConnection(socket.on("error", () => {})))
  yield* Effect.promise(() => once(server.listen(0, host), "listening"))
  yield* Effect.addFinalizer(() => Effect.sync(() => server.close()))
  return server.address().port
})

/** Answers pings without a proof. It counts the requests that it gets, and closes the connection at each. */
const listenPlainly = Effect.gen(function*() {
  const seen = { requests: 0 }
  const port = yield* listen((socket) => {
    const parser = serialization.makeUnsafe()
    socket.on("data", (bytes) => {
      for (const { _tag } of parser.decode(bytes)) {
        if (_tag === "Ping") socket.write(frame("Pong"))
        if (_tag !== "Request") continue
        seen.requests++
        socket.destroy()
      }
    })
  })
  return { port, seen }
})

it.live("members talk only to those who have their secret", () =>
  Effect.gen(function*() {
    const { startMember } = yield* setUp
    const [one, other, foreign] = [yield* startMember, yield* startMember, yield* (yield* setUp).startMember]
    const plain = yield* listenPlainly
    const relay = yield* listen((socket) => socket.pipe(connect(one.port, host).on("error", () => {})).pipe(socket))
    const outcomes = yield* Effect.all(
      {
        member: other.reaches(one.port),
        foreign: foreign.reaches(one.port),
        relayed: other.reaches(relay),
        plain: pingPlainly(one.port),
        sentToPlain: Effect.map(one.reaches(plain.port), () => plain.seen.requests > 0)
      },
      { concurrency: "unbounded" }
    )
    assert.deepStrictEqual(outcomes, { member: true, foreign: false, relayed: false, plain: false, sentToPlain: false })
  }), LIMIT_MS)

it.live("a backup lacks the secret", () =>
  Effect.gen(function*() {
    const { database, sql, startMember } = yield* setUp
    yield* startMember
    const [{ value }] = yield* sql`SELECT value FROM cluster_settings WHERE name = 'memberSecret'`
    yield* sql`INSERT INTO cluster_settings VALUES ('other', 'is saved')`
    const rows = yield* Effect.provide(Effect.flatMap(Dump.open, (dump) => Stream.runCollect(dump.rows)), database)
    assert.include(JSON.stringify(rows), "is saved")
    assert.notInclude(JSON.stringify(rows), value)
  }), LIMIT_MS)
