import { assert, describe, it } from "@effect/vitest"
import { connect } from "@nats-io/transport-node"
import { Bus, type Delivery } from "@rookery/bus/Bus"
import * as BusNats from "@rookery/bus/nats/BusNats"
import * as Envelope from "@rookery/bus/nats/Envelope"
import * as SequenceNumbers from "@rookery/bus/nats/SequenceNumbers"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as LinkFlow from "@rookery/cluster/servers/LinkFlow"
import * as LinkProxy from "@rookery/cluster/servers/LinkProxy"
import * as NatsServer from "@rookery/cluster/servers/NatsServer"
import { Context, Effect, Exit, Layer, Schedule, Scope, Stream } from "effect"
import { mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { inject } from "vitest"
import * as EndedSockets from "../src/nats/EndedSockets.ts"

const open = (url: string, prefix: string) =>
  Effect.map(Layer.build(BusNats.layer({ url, name: "test", prefix })), (context) => Context.get(context, Bus))

const folder = Effect.acquireRelease(
  Effect.promise(() => mkdtemp(join(tmpdir(), "rookery-bus-"))),
  (path) => Effect.promise(() => rm(path, { recursive: true, force: true }))
)

const rawConnection = Effect.acquireRelease(
  Effect.promise(() => connect({ servers: inject("natsUrl") })),
  (connection) => Effect.promise(() => connection.close())
)

const next = (stream: Stream.Stream<Delivery>, count: number) =>
  stream.pipe(Stream.take(count), Stream.runCollect, Effect.timeout("10 seconds"))

const tags = (deliveries: ReadonlyArray<Delivery>) =>
  deliveries.map((delivery) => delivery._tag === "MaybeLost" ? delivery.reason : delivery._tag)

const untilOk = Effect.retry(Schedule.spaced("50 millis").pipe(Schedule.upTo({ duration: "10 seconds" })))

describe("The bus over NATS", () => {
  it.live("fails while the server is down, and notifies subscribers when it is back", () =>
    Effect.gen(function*() {
      const path = yield* folder
      const serverScope = yield* Scope.make()
      const server = yield* Scope.provide(NatsServer.start({ folder: path }), serverScope)
      const one = yield* open(server.url, "x")
      const two = yield* open(server.url, "x")
      const atTwo = yield* two.subscribe("s")
      yield* one.publish("s", new Uint8Array([1]))
      assert.deepStrictEqual(tags(yield* next(atTwo, 1)), ["Message"])

      yield* Scope.close(serverScope, Exit.void)
      yield* Effect.flip(one.ping).pipe(untilOk)
      yield* Effect.flip(one.publish("s", new Uint8Array([2]))).pipe(untilOk)

      yield* NatsServer.start({ folder: path, port: server.port })
      yield* one.ping.pipe(untilOk)
      yield* two.ping.pipe(untilOk)
      assert.strictEqual((yield* next(atTwo, 1))[0]!._tag, "MaybeLost")
      // Both are connected again. Any loss is reported now, or with the next message.
      yield* one.publish("s", new Uint8Array([3]))
      const rest = yield* atTwo.pipe(
        Stream.takeUntil((delivery) => delivery._tag === "Message" && delivery.data[0] === 3),
        Stream.runCollect,
        Effect.timeout("10 seconds")
      )
      assert.strictEqual(rest.at(-1)!._tag, "Message")
    }).pipe(Effect.scoped))

  it.live("reports a gap if a sender that alone was cut off could not send its first message", () =>
    Effect.gen(function*() {
      const server = yield* NatsServer.start({ folder: yield* folder })
      const conditions = { forth: LinkFlow.makeDirection(0, 0), back: LinkFlow.makeDirection(0, 0) }
      const link = { conditions, target: () => ({ host: "127.0.0.1", port: server.port }), port: yield* findFreePort }
      const linkScope = yield* Scope.fork(yield* Effect.scope)
      yield* Scope.provide(LinkProxy.start(link), linkScope)
      const sender = yield* open(`nats://127.0.0.1:${link.port}`, "x")
      const inbox = yield* (yield* open(server.url, "x")).subscribe("s")
      yield* Scope.close(linkScope, Exit.void)
      yield* Effect.flip(sender.publish("other", new Uint8Array(1))).pipe(untilOk)
      yield* Effect.flip(sender.publish("s", new Uint8Array(1)))
      yield* LinkProxy.start(link)
      assert.deepStrictEqual(tags(yield* next(inbox, 1)), ["gap"])
    }).pipe(Effect.scoped))

  it.live("moves to another server of its URL when its own is killed", () =>
    Effect.gen(function*() {
      const first = yield* NatsServer.start({ folder: yield* folder })
      const secondPort = yield* findFreePort
      // Only the first server runs yet, so this connects to it.
      // Each client tries the servers in a random order, so some of these fail to reach the second one first.
      const inboxes = yield* Effect.replicateEffect(
        Effect.flatMap(open(`${first.url},nats://127.0.0.1:${secondPort}`, "x"), (one) => one.subscribe("s")),
        10
      )
      const second = yield* NatsServer.start({ folder: yield* folder, port: secondPort })
      const two = yield* open(second.url, "x")
      process.kill(first.pid, "SIGKILL")
      for (const inbox of inboxes) assert.deepStrictEqual(tags(yield* next(inbox, 1)), ["reconnect"])
      yield* two.publish("s", new Uint8Array([1]))
      for (const inbox of inboxes) assert.deepStrictEqual(tags(yield* next(inbox, 1)), ["Message"])
    }).pipe(Effect.scoped))

  const header = Envelope.encode({ kind: "message", sender: 1n, number: 1, data: new Uint8Array() }).length
  // Sizes of messages. In both cases, the first confirmation leaves more than the limit of 8 MiB unconfirmed.
  it.live.each([
    { sizes: [1, ...Array(150).fill(60_000)] },
    { sizes: [...Array(128).fill(65_536 - header), 65_536, 1] }
  ])(
    "refuses messages while a hanging server has too many, and takes them again afterwards (%#)",
    ({ sizes }) =>
      Effect.gen(function*() {
        const server = yield* NatsServer.start({ folder: yield* folder })
        const bus = yield* open(server.url, "x")
        const publish = (size: number) => bus.publish("s", new Uint8Array(size))
        process.kill(server.pid, "SIGSTOP")
        const refusal = yield* Effect.flip(Effect.forEach(sizes, publish)).pipe(
          Effect.ensuring(Effect.sync(() => process.kill(server.pid, "SIGCONT")))
        )
        assert.include(String(refusal.cause), "NATS is too slow")
        yield* untilOk(publish(60_000))
      }).pipe(Effect.scoped)
  )

  it.live("writes nothing to a closed socket, which would cause an unhandled error", () =>
    Effect.gen(function*() {
      yield* open(inject("natsUrl"), "ended") // Installs the workaround in the client.
      const connection = yield* Effect.promise(() => connect({ servers: inject("natsUrl"), reconnect: false }))
      const transport = EndedSockets.transportOf(connection) as unknown as {
        readonly socket: { end(): void; write: unknown }
        _send(frame: Uint8Array): Promise<void>
      }
      let written = 0
      transport.socket.end()
      transport.socket.write = () => written++
      yield* Effect.promise(() => transport._send(new Uint8Array([1])))
      assert.strictEqual(written, 0)
      yield* Effect.promise(() => connection.closed())
    }).pipe(Effect.scoped))

  it.live("reports no gap for messages that were sent before the subscription", () =>
    Effect.gen(function*() {
      const older = yield* open(inject("natsUrl"), "older")
      yield* Effect.andThen(older.publish("s", new Uint8Array(1)), older.ping)
      // A subscriber assumes a loss if the next message is in transit for longer than this.
      yield* Effect.sleep("1 second")
      const inbox = yield* (yield* open(inject("natsUrl"), "older")).subscribe("s")
      yield* older.publish("s", new Uint8Array(1))
      assert.deepStrictEqual(tags(yield* next(inbox, 1)), ["Message"])
    }).pipe(Effect.scoped))

  it.live("reports a gap if the server silently loses a sender's first message after the subscription", () =>
    Effect.gen(function*() {
      const route = yield* rawConnection
      const forward = (_, { data, headers }) => {
        if (Envelope.decode(data)!.number > 1) route.publish("after.s", data, { headers })
      }
      route.subscribe("before.s", { callback: forward })
      yield* Effect.promise(() => route.flush())
      const inbox = yield* (yield* open(inject("natsUrl"), "after")).subscribe("s")
      const sender = yield* open(inject("natsUrl"), "before")
      yield* Effect.replicateEffect(sender.publish("s", new Uint8Array(1)), 2)
      assert.deepStrictEqual(tags(yield* next(inbox, 2)), ["gap", "Message"])
    }).pipe(Effect.scoped))

  it.live("reports gaps in the numbers of a sender of 0.8, its heartbeats, and invalid messages", () =>
    Effect.gen(function*() {
      const bus = yield* open(inject("natsUrl"), "gaps")
      const raw = yield* rawConnection
      const stream = yield* bus.subscribe("s")
      const publish = (sender: bigint, number: number, kind: "message" | "heartbeat" = "message") =>
        raw.publish("gaps.s", Envelope.encode({ kind, sender, number, data: new Uint8Array([number]) }))

      const receive = (count: number) => Effect.map(next(stream, count), tags)
      publish(1n, 1)
      assert.deepStrictEqual(yield* receive(1), ["Message"])
      publish(1n, 3)
      assert.deepStrictEqual(yield* receive(2), ["gap", "Message"])
      publish(2n, 9)
      assert.deepStrictEqual(yield* receive(1), ["Message"])
      publish(3n, 9, "heartbeat")
      assert.deepStrictEqual(yield* receive(1), ["gap"])
      publish(2n, 11)
      assert.deepStrictEqual(yield* receive(2), ["gap", "Message"])
      publish(1n, 5, "heartbeat")
      assert.deepStrictEqual(yield* receive(1), ["gap"])
      publish(1n, 6)
      assert.deepStrictEqual(yield* receive(1), ["Message"])
      raw.publish("gaps.s", new Uint8Array([1, 2, 3]))
      assert.deepStrictEqual(yield* receive(1), ["broken"])
    }).pipe(Effect.scoped))

  it.live("fails at the start when there is no server", () =>
    Effect.gen(function*() {
      const error = yield* Effect.flip(Effect.scoped(open("nats://127.0.0.1:1", "x")))
      assert.strictEqual(error._tag, "BusError")
    }))
})

describe("SequenceNumbers", () => {
  it("forgets the sender that was silent longest, and reports a gap at its next message", () => {
    const numbers = SequenceNumbers.make()
    for (let sender = 0; sender < SequenceNumbers.sendersMax; sender++) {
      SequenceNumbers.hasGap(numbers, BigInt(sender), 1)
    }
    assert.isFalse(SequenceNumbers.hasGap(numbers, 0n, 2))
    assert.isFalse(SequenceNumbers.hasGap(numbers, 99_999_999n, 1))
    assert.isAtMost(numbers.last.size, SequenceNumbers.sendersMax)
    assert.isAbove(numbers.last.size, 0.99 * SequenceNumbers.sendersMax)
    assert.isFalse(SequenceNumbers.hasGap(numbers, 0n, 3))
    assert.isTrue(SequenceNumbers.hasGap(numbers, 1n, 2))
  })
})
