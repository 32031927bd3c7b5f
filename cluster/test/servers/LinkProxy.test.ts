import { assert, describe, it } from "@effect/vitest"
import * as LinkNetwork from "@rookery/cluster/local/LinkNetwork"
import * as LinkFlow from "@rookery/cluster/servers/LinkFlow"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, Schedule } from "effect"
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net"

/** A server that sends every byte back and counts what it received. */
const startEcho = Effect.acquireRelease(
  Effect.callback<{ readonly server: Server; readonly port: number; readonly received: () => number }>((resume) => {
    let bytes = 0
    const server = createServer((socket) => {
      socket.on("error", () => {})
      socket.on("data", (data) => {
        bytes += data.length
        socket.write(data)
      })
    })
    server.listen(0, "127.0.0.1", () => {
      resume(Effect.succeed({ server, port: (server.address() as AddressInfo).port, received: () => bytes }))
    })
  }),
  ({ server }) => Effect.sync(() => void server.close())
)

const dial = (port: number) =>
  Effect.map(
    Effect.acquireRelease(
      Effect.callback<Socket>((resume) => {
        const socket = connect(port, "127.0.0.1", () => resume(Effect.succeed(socket)))
        socket.on("error", () => {})
      }),
      (socket) => Effect.sync(() => void socket.destroy())
    ),
    (socket) => {
      const received = { bytes: 0, ended: false }
      socket.on("data", (data) => void (received.bytes += data.length)).on("close", () => void (received.ended = true))
      return { socket, received }
    }
  )

const until = (what: string, holds: () => boolean) =>
  Effect.suspend(() => holds() ? Effect.void : Effect.fail(new Error(`${what}: not within 20 s`))).pipe(
    Effect.retry({ schedule: Schedule.spaced("10 millis"), times: 2_000 })
  )

const arrange = Effect.fnUntraced(
  function*(conditions: { readonly latencyMillis?: number; readonly loss?: number } = {}) {
    const echo = yield* startEcho
    const network = LinkNetwork.make({ datacenters: ["a", "b"], ...conditions })
    const proxy = yield* network.proxy("a", "b", () => ({ host: "127.0.0.1", port: echo.port }))
    return { echo, network, ...(yield* dial(proxy.port)) }
  }
)

/** Makes many round trips over another link. Data on the first link would have arrived meanwhile. */
const otherRoundTrips = Effect.scoped(Effect.gen(function*() {
  const { received, socket } = yield* arrange({ latencyMillis: 5 })
  for (let trip = 1; trip <= 20; trip++) {
    socket.write("x")
    yield* until("a round trip", () => received.bytes === trip)
  }
}))

const large = Buffer.alloc(300_000, 7)

describe("LinkProxy", () => {
  it.live("carries all bytes both ways, with the latency of a round trip", () =>
    Effect.gen(function*() {
      const { received, socket } = yield* arrange({ latencyMillis: 60 })
      const started = performance.now()
      socket.write(large)
      yield* until("all bytes", () => received.bytes === large.length)
      assert.isAtLeast(performance.now() - started, 119)
    }).pipe(Effect.scoped))

  it.live("delays data on a cut link, and delivers it after the link is restored", () =>
    Effect.gen(function*() {
      const { echo, network, received, socket } = yield* arrange()
      socket.write("1")
      yield* until("the first byte", () => received.bytes === 1)
      network.cut("a", "b")
      socket.write(large)
      yield* otherRoundTrips
      assert.deepStrictEqual([echo.received(), received.bytes, received.ended], [1, 1, false])
      assert.isTrue(network.isCut("b", "a"))
      network.heal("b", "a")
      yield* until("all bytes", () => received.bytes === large.length + 1)
    }).pipe(Effect.scoped))

  it.live(
    "passes only the first window if the way back is cut, since no acknowledgement arrives",
    () =>
      Effect.gen(function*() {
        const { echo, network, received, socket } = yield* arrange({ latencyMillis: 20 })
        socket.write(large)
        yield* until("the echo has it", () => echo.received() === large.length)
        yield* until("all bytes", () => received.bytes === large.length)
        network.cut("b", "a", true)
        for (let i = 0; i < 20; i++) socket.write(large)
        yield* until("something passes", () => echo.received() > large.length)
        yield* otherRoundTrips
        assert.isBelow(echo.received(), 2 * large.length)
        assert.strictEqual(received.bytes, large.length)
        assert.isFalse(network.isCut("a", "b"))
        network.heal("a", "b")
        yield* until("all bytes", () => received.bytes === 21 * large.length)
      }).pipe(Effect.scoped),
    60_000
  )

  it.live("closes a connection when the target closes it, and when there is no target", () =>
    Effect.gen(function*() {
      const network = LinkNetwork.make({ datacenters: ["a", "b"], latencyMillis: 10 })
      const closing = yield* Effect.acquireRelease(
        Effect.callback<Server>((resume) => {
          const server = createServer((socket) => socket.end("bye"))
          server.listen(0, "127.0.0.1", () => resume(Effect.succeed(server)))
        }),
        (server) => Effect.sync(() => void server.close())
      )
      const { port } = closing.address() as AddressInfo
      const proxy = yield* network.proxy("a", "b", () => ({ host: "127.0.0.1", port }))
      const one = yield* dial(proxy.port)
      yield* until("the word and the end", () => one.received.bytes === 3 && one.received.ended)
      const withoutTarget = yield* network.proxy("a", "b", () => undefined)
      const other = yield* dial(withoutTarget.port)
      yield* until("the end", () => other.received.ended)
    }).pipe(Effect.scoped))
})

describe("LinkFlow", () => {
  const way = { latencyMillis: 80, loss: 0.1 }

  it("delays data after a lost packet by a timeout, or by a round trip if enough packets follow", () => {
    const first = (lost: number) => {
      let draws = 0
      return () => draws++ === lost ? 0 : 1
    }
    assert.strictEqual(LinkFlow.stallOf(100, way, first(0)), 360)
    assert.strictEqual(LinkFlow.stallOf(10 * 1_448, way, first(0)), 160)
    assert.strictEqual(LinkFlow.stallOf(10 * 1_448, way, first(9)), 360)
    assert.strictEqual(LinkFlow.stallOf(100, { ...way, loss: 0 }, () => 0), 0)
    // The resent packet is lost too, so the wait doubles.
    let draws = 0
    assert.strictEqual(LinkFlow.stallOf(100, way, () => draws++ < 2 ? 0 : 1), 360 + 720)
    assert.strictEqual(LinkFlow.stallOf(100, way, () => 0), 120_000)
  })

  it("loses the configured share of packets", () => {
    const random = Seeded.make(7)
    let stalled = 0
    for (let i = 0; i < 20_000; i++) if (LinkFlow.stallOf(100, way, () => random.next()) > 0) stalled++
    assert.isAbove(stalled, 1_800)
    assert.isBelow(stalled, 2_200)
  })
})
