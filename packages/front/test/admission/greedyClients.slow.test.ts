/** Tests that one client cannot use up the front's request slots, connections and memory (I12, I14). */
import { assert, describe, it } from "@effect/vitest"
import { WaitExpired } from "@rookery/testkit/runner/Waiting"
import { Effect } from "effect"
import { once } from "node:events"
import { connect } from "node:net"
import { WebSocket } from "ws"
import { readsAtOnce, waiting } from "../../src/admission/ClientQueues.ts"
import * as Answer from "../../src/http/Answer.ts"
import { core, open as anyone, route, withFiles, withRateClass } from "../../src/http/Route.ts"
import { eventually, withFront } from "../fixtures/FrontFixture.ts"
import { get, open, post, type RawClient, read, serve, statuses } from "../fixtures/RawClient.ts"
import * as Streams from "../fixtures/Streams.ts"

const small = route("GET", "/small", anyone, () => Effect.succeed(Answer.json({})))
const writing = route("POST", "/write", anyone, () => Effect.succeed(Answer.json({})))
const health = withRateClass("probe", route("GET", "/health", anyone, () => Effect.succeed(Answer.text("OK"))))

/** More than the kernel buffers for a client that does not read. */
const largeBytes = 12_000_000

const largeRoute = () => {
  const state = { started: 0 }
  const handle = () =>
    Effect.sync(() => {
      state.started++
      return Answer.bytes(Buffer.alloc(largeBytes, "x"))
    })
  return { state, large: route("GET", "/large", anyone, handle) }
}

const isCutWithin = (client: RawClient, millis?: number) =>
  eventually(Effect.sync(() => client.received.isOver), (isOver) => isOver, millis)
const isCut = (client: RawClient) => isCutWithin(client)
const statusOf = (base: string, path: string) =>
  Effect.promise(() => fetch(base + path).then((response) => response.status))
const many = (count: number) => Array.from({ length: count }, (_, i) => i)

describe("a client that sends slowly", () => {
  it.live("takes no slot from others, and gets a 408 after a while", () =>
    Effect.scoped(Effect.gen(function*() {
      const { base, port } = yield* serve([small, writing, health], { requestsInFlightMax: 2, requestMillisMax: 1_000 })
      const slow = yield* Effect.forEach(many(10), () => open(port))
      for (const { socket } of slow) socket.write(`${post("/write", 100)}{`)
      assert.strictEqual(yield* statusOf(base, "/small"), 200)
      assert.strictEqual(yield* statusOf(base, "/health"), 200)
      slow.forEach(read)
      yield* Effect.forEach(slow, isCut)
      assert.deepStrictEqual(slow.flatMap(statuses), many(10).map(() => "408"))
    })))

  it.live("cannot fill the memory with request bodies", () =>
    Effect.scoped(Effect.gen(function*() {
      const { base, peers, port } = yield* serve([small, writing], { bodiesPerAddressBytesMax: 100_000 })
      const slow = yield* Effect.forEach(many(4), () => open(port))
      slow.forEach(read)
      for (const { socket } of slow) socket.write(post("/write", 60_000) + "x".repeat(40_000))
      yield* eventually(Effect.sync(() => slow.flatMap(statuses)), (all) => all.length === 2)
      assert.deepStrictEqual(slow.flatMap(statuses), ["503", "503"])
      assert.strictEqual(yield* statusOf(base, "/small"), 200)
      for (const { socket } of slow) socket.destroy()
      yield* eventually(Effect.sync(peers.size), (size) => size <= 1)
    })))

  it.live("is disconnected if it keeps sending after a refusal", () =>
    Effect.scoped(Effect.gen(function*() {
      const { port } = yield* serve([small], {})
      const endless = yield* open(port)
      endless.socket.write(post("/nowhere", 1e12))
      const chunk = Buffer.alloc(65_536)
      const send = (error?: Error | null): void => void (error ?? endless.socket.write(chunk, send))
      send()
      yield* isCut(endless)
    })))

  it.live("gets a 413 for a body in too many tiny pieces, since each piece costs memory", () =>
    Effect.scoped(Effect.gen(function*() {
      const { port } = yield* serve([writing], {})
      const client = yield* open(port)
      read(client)
      client.socket.write(
        "POST /write HTTP/1.1\r\nHost: x\r\nContent-Type: text/plain\r\nTransfer-Encoding: chunked\r\n\r\n" +
          "1\r\n \r\n".repeat(5_000)
      )
      yield* eventually(Effect.sync(() => statuses(client)), (all) => all.length === 1)
      assert.deepStrictEqual(statuses(client), ["413"])
    })))

  it.live("cannot send more in fields beside its files than a body may hold", () =>
    Effect.scoped(Effect.gen(function*() {
      const { base } = yield* serve([withFiles(["file"], writing)], {})
      const send = (fields: number) =>
        Effect.promise(async () => {
          const form = new FormData()
          for (const n of many(fields)) form.set(`field${n}`, "x".repeat(600))
          return (await fetch(`${base}/write`, { method: "POST", body: form })).status
        })
      assert.deepStrictEqual([yield* send(1), yield* send(2)], [200, 413])
    })))

  it.live("cannot make the front parse the body of a health check, which has no limits", () =>
    Effect.scoped(Effect.gen(function*() {
      const { port } = yield* serve([health], {})
      const client = yield* open(port)
      read(client)
      client.socket.write(
        "GET /health HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: 1\r\n\r\n{"
      )
      yield* eventually(Effect.sync(() => statuses(client)), (all) => all.length === 1)
      assert.deepStrictEqual(statuses(client), ["200"])
    })))
})

describe("a client that does not read", () => {
  it.live("gets one answer after the other, in order", () =>
    Effect.scoped(Effect.gen(function*() {
      const { large, state } = largeRoute()
      const { port } = yield* serve([large, small], {})
      const client = yield* open(port)
      client.socket.write(get("/large").repeat(3) + get("/nowhere") + get("/small"))
      yield* eventually(Effect.sync(() => state.started), (started) => started > 0)
      const other = yield* open(port)
      read(other)
      other.socket.write(get("/small"))
      yield* eventually(Effect.sync(() => statuses(other)), (all) => all.length === 1)
      assert.strictEqual(state.started, 1)
      read(client)
      yield* eventually(Effect.sync(() => statuses(client)), (all) => all.length === 5)
      assert.deepStrictEqual(statuses(client), ["200", "200", "200", "404", "200"])
    })))

  it.live("costs the front no parsing after it was disconnected for too many requests", () =>
    Effect.scoped(Effect.gen(function*() {
      const { port, server } = yield* serve([largeRoute().large], { pipelinedMax: 4 })
      let parsed = 0
      server.on("request", () => void parsed++)
      const client = yield* open(port)
      client.socket.write(get("/large").repeat(500))
      read(client)
      yield* isCut(client)
      assert.isAtMost(parsed, 10)
    })))

  it.live("is disconnected when too many requests wait on its connection", () =>
    Effect.scoped(Effect.gen(function*() {
      const { large, state } = largeRoute()
      const { port } = yield* serve([large], { pipelinedMax: 4 })
      const client = yield* open(port)
      client.socket.write(get("/large").repeat(6))
      read(client)
      yield* isCut(client)
      assert.isAtMost(state.started, 1)
    })))

  it.live("gets no more answers when it has too many unread bytes on all its connections", () =>
    Effect.scoped(Effect.gen(function*() {
      const { large } = largeRoute()
      const { port } = yield* serve([large, small, health], { unreadPerAddressBytesMax: 1_000_000 })
      const deaf = yield* open(port)
      deaf.socket.write(get("/large"))
      const ask = (path: string, from: string) =>
        Effect.scoped(Effect.gen(function*() {
          const client = yield* open(port, from)
          read(client)
          client.socket.write(get(path))
          const [status] = yield* eventually(Effect.sync(() => statuses(client)), (all) => all.length === 1)
          return status
        }))
      yield* eventually(ask("/small", "127.0.0.1"), (status) => status === "429")
      assert.strictEqual(yield* ask("/health", "127.0.0.1"), "200")
      assert.strictEqual(yield* ask("/small", "127.0.0.2"), "200")
      read(deaf)
      yield* eventually(ask("/small", "127.0.0.1"), (status) => status === "200")
    })))

  it.live("is disconnected first when all unread answers together take too much memory", () =>
    Effect.scoped(Effect.gen(function*() {
      const { large } = largeRoute()
      const { port } = yield* serve([large], { unreadBytesMax: 1.5 * largeBytes })
      const first = yield* open(port)
      first.socket.write(get("/large"))
      yield* Effect.sleep(50)
      const second = yield* open(port, "127.0.0.2")
      second.socket.write(get("/large"))
      // The answer is larger than the kernel's buffer, so reading shows that it is incomplete.
      yield* Effect.sleep(600)
      read(first)
      read(second)
      yield* isCut(first)
      assert.isBelow(first.received.text.length, largeBytes)
      yield* eventually(Effect.sync(() => second.received.text.length), (length) => length > largeBytes)
    })))

  it.live("is disconnected after a long time without any traffic", () =>
    Effect.scoped(Effect.gen(function*() {
      const { large } = largeRoute()
      const { port } = yield* serve([large], { requestMillisMax: 300, uploadMillisMax: 300 })
      const deaf = yield* open(port)
      deaf.socket.write(get("/large"))
      yield* Effect.sleep(1_500)
      read(deaf)
      yield* isCut(deaf)
      assert.isBelow(deaf.received.text.length, largeBytes)
    })))
})

describe("one address", () => {
  it.live("has limits for open and for new connections, which do not affect others", () =>
    Effect.scoped(Effect.gen(function*() {
      const { base, port } = yield* serve([small], {
        connectionsPerAddressMax: 3,
        newConnectionsPerAddressMax: 5,
        newConnectionsMillis: 60_000
      })
      const held = yield* Effect.forEach(many(3), () => open(port, "127.0.0.2"))
      const isRefused = Effect.flatMap(
        open(port, "127.0.0.2"),
        (client) => Effect.andThen(Effect.sync(() => read(client)), isCutWithin(client, 5_000))
      )
      yield* isRefused
      assert.isFalse(held.some(({ received }) => received.isOver))
      held[0]!.socket.destroy()
      yield* isCut(held[0]!)
      const again = yield* open(port, "127.0.0.2")
      read(again)
      again.socket.write(get("/small"))
      yield* eventually(Effect.sync(() => statuses(again)), (all) => all.length === 1)
      again.socket.destroy()
      yield* isCut(again)
      for (const _ of many(4)) (yield* open(port, "127.0.0.2")).socket.destroy()
      yield* isRefused
      assert.strictEqual(yield* statusOf(base, "/small"), 200)
    })))

  it.live("cannot delay the shutdown with connections on which it never sent anything", () =>
    Effect.gen(function*() {
      const started = yield* Effect.scoped(Effect.gen(function*() {
        const { port } = yield* serve([small], { drainMillis: 20_000 })
        const silent = connect(port, "127.0.0.1")
        yield* Effect.promise(() => once(silent, "connect"))
        silent.resume()
        return performance.now()
      }))
      if (performance.now() - started >= 5_000) throw new WaitExpired("the front did not stop within 5 s")
    }))

  it.live("runs few reads at a time, which delays neither its more important reads nor others", () =>
    Effect.scoped(Effect.gen(function*() {
      let started = 0
      const held = route("GET", "/held", anyone, () => (started++, Effect.never))
      const { base, port, server } = yield* serve([held, small, core({ ...small, pattern: "/core" })], {
        drainMillis: 0,
        requestMillisMax: 3_000
      })
      let arrived = 0
      server.on("request", () => void arrived++)
      for (const _ of many(10)) (yield* open(port)).socket.write(get("/held"))
      yield* eventually(Effect.sync(() => arrived), (count) => count === 10)
      const other = yield* open(port, "127.0.0.2")
      read(other)
      other.socket.write(get("/small"))
      yield* eventually(Effect.sync(() => statuses(other)), ([status]) => status === "200")
      assert.deepStrictEqual([yield* statusOf(base, "/core"), started], [200, readsAtOnce])
      // Other tests of this process expect empty queues.
      yield* eventually(Effect.sync(waiting), (count) => count === 0)
    })))

  it.live("has a limit of requests that are being answered", () =>
    Effect.scoped(Effect.gen(function*() {
      const held = route("GET", "/held", anyone, () => Effect.never)
      const { port } = yield* serve([held, small, health], { requestsPerAddressMax: 3 })
      const greedy = yield* Effect.forEach(many(3), () => open(port, "127.0.0.2"))
      for (const { socket } of greedy) socket.write(get("/held"))
      const one = yield* open(port, "127.0.0.2")
      read(one)
      one.socket.write(get("/small") + get("/health"))
      yield* eventually(Effect.sync(() => statuses(one)), (all) => all.length === 2)
      assert.deepStrictEqual(statuses(one), ["429", "200"])
      const other = yield* open(port)
      read(other)
      other.socket.write(get("/small"))
      yield* eventually(Effect.sync(() => statuses(other)), (all) => all.length === 1)
      assert.deepStrictEqual(statuses(other), ["200"])
    })))
})

describe("one account", () => {
  it.live("shares a queue with all others for searches of posts", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const { token } = yield* client.signUp("ann")
        const search = (type: string) =>
          Effect.map(client.call("GET", `/api/v2/search?q=tea&type=${type}`, { token }), ({ status }) => status)
        assert.deepStrictEqual([yield* search("statuses"), yield* search("accounts")], [503, 200])
      }), { limits: { searches: { atOnce: 0, waitingMax: 0, waitingPerKey: 0 } } }))

  it.live("has a limit of open streams, of both kinds together", () =>
    withFront((client) =>
      Effect.scoped(Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const bob = yield* client.signUp("bob")
        const path = "/api/v1/streaming?stream=user"
        const first = yield* Streams.socket(client.base, path, { token: ann.token })
        yield* Streams.socket(client.base, path, { token: ann.token })
        const refused = yield* client.call("GET", "/api/v1/streaming/user", { token: ann.token })
        assert.deepStrictEqual([refused.status, refused.headers.get("retry-after")], [429, "30"])
        assert.strictEqual(
          (yield* Effect.exit(Streams.socket(client.base, path, { token: ann.token })))._tag,
          "Failure"
        )
        yield* Streams.socket(client.base, path, { token: bob.token })
        first.close()
        yield* Streams.ended(first)
        yield* eventually(
          Effect.exit(Streams.socket(client.base, path, { token: ann.token })),
          (exit) => exit._tag === "Success"
        )
      })), { limits: { streamsPerAccountMax: 2 } }))

  it.live("is disconnected when it floods a stream with any kind of frame, also if it ignores the request to close", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const { token } = yield* client.signUp("ann")
        const floods: ReadonlyArray<readonly [count: number, send: (socket: WebSocket, n: number) => void]> = [
          [1_100, (socket) => socket.pong()],
          [1_100, (socket) => socket.send(Buffer.alloc(1))],
          [20, (socket) => socket.send("", { fin: false })],
          [110, (socket, n) => socket.send(JSON.stringify({ type: "subscribe", stream: "list", list: n + 1 }))]
        ]
        for (const [count, send] of floods) {
          const socket = new WebSocket(`${client.base.replace("http", "ws")}/api/v1/streaming?access_token=${token}`)
            .on("error", () => {})
          yield* Effect.promise(() => once(socket, "open"))
          // It reads nothing, so it only learns of the end when a write fails.
          socket.pause()
          for (const n of many(count)) {
            send(socket, n)
          }
          yield* eventually(
            Effect.sync(() => (socket.ping(), socket.readyState)),
            (state) => state !== WebSocket.OPEN,
            5_000
          )
          socket.terminate()
        }
      })
    ))

  it.live("is disconnected when it sends too many messages on a stream", () =>
    withFront((client) =>
      Effect.scoped(Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const stream = yield* Streams.socket(client.base, "/api/v1/streaming", { token: ann.token })
        for (const _ of many(600)) stream.send({ type: "subscribe", stream: "user" })
        assert.strictEqual((yield* Streams.ended(stream)).code, 1008)
      }))
    ))
})
