/** Forwarded streams close in slices, and each client learns that it should reconnect. */
import { assert, it, onTestFinished, vi } from "@effect/vitest"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { RateLimits } from "@rookery/store/admission/RateLimits"
import { largestStep } from "@rookery/testkit/runner/Steps"
import { eventually } from "@rookery/testkit/runner/Waiting"
import { Clock, Effect } from "effect"
import { once } from "node:events"
import { createServer, get, IncomingMessage, ServerResponse } from "node:http"
import { WebSocket, WebSocketServer } from "ws"
import * as Forwarder from "../../src/http/Forwarder.ts"
import { defaults } from "../../src/http/ForwardingLimits.ts"

const count = 20
const path = "/api/v1/streaming"

/** Returns the host and port. */
const listen = (server) =>
  Effect.promise(async () => {
    onTestFinished(() => server.close().closeAllConnections())
    await once(server.listen(0, "127.0.0.1"), "listening")
    return `127.0.0.1:${server.address().port}`
  })

/** A front that forwards all streams to one owner. */
const setUp = Effect.gen(function*() {
  const owner = createServer((_, response) => response.writeHead(200).flushHeaders())
  const atOwner = new WebSocketServer({ server: owner }).clients
  const fronts = [[], [`http://${yield* listen(owner)}`]]
  const forwarder = yield* Forwarder.make(
    { datacenters: { own: 0, names: ["east", "west"] }, fronts },
    {
      limits: { ...defaults, pingMillis: 30_000, socketBufferMax: 1_000, socketsMax: count, uploadMillisMax: 30_000 },
      addressOf: () => "127.0.0.1"
    }
  ).pipe(Effect.provideService(AccountStore, {}), Effect.provideService(RateLimits, { limiter: () => ({}) }))
  const directed = (request) => (forwarder.directing.sendTo(request, 1), request)
  const front = createServer((request, response) => forwarder.tryForwardStream(directed(request), response))
  front.on("upgrade", (request, socket, head) => forwarder.tryForwardUpgrade(directed(request), socket, head))
  return { atOwner, forwarder, host: yield* listen(front), owner }
})

const openAll = (open) => Effect.promise(() => Promise.all(Array.from({ length: count }, open)))

/** Returns the close codes that the clients have got so far. */
const openWebSockets = (host) => {
  const codes = []
  const open = () => once(new WebSocket(`ws://${host}${path}`).on("close", (code) => codes.push(code)), "open")
  return Effect.as(openAll(open), codes)
}

/** Lets each item use up the time of its slice. */
const endSlicesEarly = () => {
  let now = performance.now()
  vi.spyOn(performance, "now").mockImplementation(() => now += 10)
  onTestFinished(() => void vi.restoreAllMocks())
}

/** Ends slices early, and returns a count of the method's calls with these arguments. */
const watch = (prototype, method, ...given) => {
  endSlicesEarly()
  const { mock } = vi.spyOn(prototype, method)
  return () => mock.calls.filter((call) => given.every((value, n) => call[n] === value)).length
}

const allHave = (list) => eventually(Effect.sync(() => list.length), (length) => length === count)

it.live("a front that stops tells all WebSockets to reconnect before their time to answer begins", () =>
  Effect.gen(function*() {
    const { forwarder, host } = yield* setUp
    const codes = yield* openWebSockets(host)
    const told = watch(WebSocket.prototype, "close", 1012, "restart")
    const clock = yield* Clock.Clock
    const toldAtWait = []
    const sleep = (duration) => (toldAtWait.push(told()), clock.sleep(duration))
    const drain = Effect.provideService(forwarder.drain, Clock.Clock, Object.create(clock, { sleep: { value: sleep } }))
    assert.isAtMost(yield* largestStep(told, drain), 2)
    assert.deepStrictEqual(toldAtWait, [count])
    yield* allHave(codes)
    assert.deepStrictEqual(codes, Array(count).fill(1012))
  }))

it.live("a front that stops ends its event streams in slices", () =>
  Effect.gen(function*() {
    const { forwarder, host } = yield* setUp
    const ended = []
    yield* openAll(async () => {
      const [answer] = await once(get(`http://${host}${path}/user`), "response")
      answer.resume().on("end", () => ended.push(answer))
    })
    assert.isAtMost(yield* largestStep(watch(ServerResponse.prototype, "end"), forwarder.drain), 2)
    yield* allHave(ended)
  }))

it.live("WebSockets that the owner drops at once are closed in slices", () =>
  Effect.gen(function*() {
    const { atOwner, host } = yield* setUp
    const codes = yield* openWebSockets(host)
    const { mock } = vi.spyOn(WebSocket.prototype, "close")
    endSlicesEarly()
    // Only the sockets that a server has accepted have no URL.
    const told = () => mock.contexts.filter(({ url }) => url === undefined).length
    const drop = Effect.andThen(Effect.sync(() => atOwner.forEach((socket) => socket.terminate())), allHave(codes))
    assert.isAtMost(yield* largestStep(told, drop), 2)
    assert.deepStrictEqual(codes, Array(count).fill(1012))
  }))

/** Returns the clients' answers, and those of them that have broken off so far. */
const openEventStreams = (host) => {
  const broken = []
  const open = async () => {
    const [answer] = await once(get(`http://${host}${path}/user`), "response")
    return answer.resume().on("error", () => broken.push(answer))
  }
  return Effect.map(openAll(open), (answers) => ({ answers, broken }))
}

it.live("event streams that the owner drops at once are closed in slices", () =>
  Effect.gen(function*() {
    const { host, owner } = yield* setUp
    const { broken } = yield* openEventStreams(host)
    const { mock } = vi.spyOn(ServerResponse.prototype, "destroy")
    endSlicesEarly()
    const drop = Effect.andThen(Effect.sync(() => owner.closeAllConnections()), allHave(broken))
    assert.isAtMost(yield* largestStep(() => new Set(mock.contexts).size, drop), 2)
  }))

it.live("event streams that the clients drop at once are closed at the owner in slices", () =>
  Effect.gen(function*() {
    const { host, owner } = yield* setUp
    const closed = []
    owner.on("connection", (socket) => socket.on("close", () => closed.push(socket)))
    const { answers } = yield* openEventStreams(host)
    const { mock } = vi.spyOn(IncomingMessage.prototype, "destroy")
    endSlicesEarly()
    // Only answers have a status, and those that the clients do not hold are the owner's.
    const cut = () => new Set(mock.contexts.filter((one) => one.statusCode === 200 && !answers.includes(one))).size
    const drop = Effect.andThen(Effect.sync(() => answers.forEach((answer) => answer.destroy())), allHave(closed))
    assert.isAtMost(yield* largestStep(cut, drop), 2)
  }))
