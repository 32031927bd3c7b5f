/** Tests how the front speaks HTTP. */
import { afterEach, assert, beforeEach, describe, inject, it, vi } from "@effect/vitest"
import { StoreError } from "@rookery/store/StoreError"
import * as NoSnapshots from "@rookery/testkit/NoSnapshots"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Context, Effect, Exit, Fiber, Latch, Scope } from "effect"
import { type IncomingMessage, request, type ServerResponse } from "node:http"
import * as Front from "../../src/Front.ts"
import * as Answer from "../../src/http/Answer.ts"
import * as RequestHandler from "../../src/http/RequestHandler.ts"
import { open, route } from "../../src/http/Route.ts"
import * as Router from "../../src/http/Router.ts"
import * as Server from "../../src/http/Server.ts"
import * as OtherDatacenters from "../../src/OtherDatacenters.ts"
import { defaultLimits } from "../../src/Settings.ts"
import { counterOf } from "../fixtures/CounterOf.ts"
import { eventually, makeClient, settingsOf, withFront } from "../fixtures/FrontFixture.ts"
import { bareOptions } from "../fixtures/RawClient.ts"

/** A request whose body is sent in two parts. */
const inTwoParts = (base: string, path: string, body: string) => {
  const sending = request(base + path, {
    method: "POST",
    headers: { "content-type": "application/json", "content-length": Buffer.byteLength(body) }
  })
  const answer = new Promise<number | undefined>((done, failed) => {
    sending.on("response", (response) => {
      response.resume()
      response.on("end", () => done(response.statusCode))
    })
    sending.on("error", failed)
  })
  const half = Math.floor(body.length / 2)
  const started = new Promise<void>((done) => sending.write(body.slice(0, half), () => done()))
  return { started, end: () => sending.end(body.slice(half)), answer }
}

const bareHandle = bareOptions(defaultLimits)

describe("the front over HTTP", () => {
  it.live("accepts web clients of any origin, and lists the allowed methods", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const preflight = yield* client.call("OPTIONS", "/api/v1/statuses", {
          headers: { origin: "https://elsewhere.example", "access-control-request-method": "POST" }
        })
        assert.strictEqual(preflight.status, 204)
        assert.strictEqual(preflight.headers.get("access-control-allow-origin"), "*")
        assert.include(preflight.headers.get("access-control-allow-headers"), "Idempotency-Key")
        const page = yield* client.call("GET", "/api/v1/custom_emojis")
        assert.strictEqual(page.headers.get("access-control-allow-origin"), "*")
        assert.include(page.headers.get("access-control-expose-headers"), "Link")
        assert.strictEqual(
          (yield* client.call("DELETE", "/api/v1/statuses")).headers.get("allow"),
          "POST, GET, HEAD, OPTIONS"
        )
        const head = yield* client.call("HEAD", "/api/v1/custom_emojis")
        assert.deepStrictEqual([head.status, head.text, head.headers.get("content-length")], [200, "", "2"])
        assert.isNull(page.headers.get("x-ratelimit-remaining"))
      })
    ))

  it.live("answers as usual when a client offers another protocol", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const status = yield* Effect.callback<number | undefined>((resume) => {
          const headers = { connection: "Upgrade, HTTP2-Settings", upgrade: "h2c", "http2-settings": "AAEAAEAA" }
          request(`${client.base}/health`, { headers }, (response) => {
            response.resume()
            resume(Effect.succeed(response.statusCode))
          }).on("error", () => resume(Effect.succeed(undefined))).end()
        })
        assert.strictEqual(status, 200)
      })
    ))

  it.live("reads a JSON body of a GET, and counts its answers", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const body = JSON.stringify({ acct: "ann" })
        const status = yield* Effect.callback<number | undefined>((resume) => {
          const asking = request(`${client.base}/api/v1/accounts/lookup`, {
            method: "GET",
            headers: { "content-type": "application/json", "content-length": body.length }
          }, (response) => {
            response.resume()
            resume(Effect.succeed(response.statusCode))
          })
          asking.end(body)
        })
        assert.strictEqual(status, 200)
        const counts = () => [
          counterOf(`rookery_http_requests_total{route="/api/v1/timelines/home",status="200"}`),
          counterOf(`rookery_http_seconds_count{route="/api/v1/timelines/home"}`)
        ]
        const before = counts()
        yield* client.ok("GET", "/api/v1/timelines/home", { token: ann.token })
        assert.deepStrictEqual(counts(), before.map((count) => count + 1))
        assert.deepStrictEqual((yield* client.call("GET", "/ready")).body, { ready: true, missing: [], degraded: [] })
        assert.strictEqual(
          (yield* client.call("GET", "/metrics")).status,
          404,
          "only operators can read metrics, at another port"
        )
      })
    ))

  it.live("answers 503 with a time to retry while the store is down", () =>
    Effect.scoped(Effect.gen(function*() {
      const away = Effect.fail(new StoreError({ operation: "test", cause: "away" }))
      const stores = yield* Effect.context<never>()
      const handle = RequestHandler.make({
        ...bareHandle,
        router: Router.make([
          route("GET", "/store", open, () => away),
          route("GET", "/broken", open, () => Effect.die(new Error("secret")))
        ])
      }, stores)
      const { host, port } = yield* Server.listen(
        Server.make(handle, defaultLimits, bareHandle.peers, () => false),
        handle,
        "127.0.0.1",
        0,
        defaultLimits
      )
      const client = makeClient(`http://${host}:${port}`)
      const reply = yield* client.call("GET", "/store")
      assert.deepStrictEqual([reply.status, reply.headers.get("retry-after")], [503, "1"])
      const broken = yield* client.call("GET", "/broken")
      assert.deepStrictEqual([broken.status, broken.body], [500, { error: "Something went wrong" }])
    })))

  it.live("answers slow requests in time, even if they cannot be interrupted", () =>
    Effect.scoped(Effect.gen(function*() {
      const released = Latch.makeUnsafe()
      yield* Effect.addFinalizer(() => released.open)
      const stuck = route(
        "GET",
        "/stuck",
        open,
        () => Effect.uninterruptible(Effect.as(released.await, Answer.json({})))
      )
      const handle = RequestHandler.make({
        ...bareHandle,
        router: Router.make([stuck]),
        limits: { ...defaultLimits, requestMillisMax: 100 }
      }, yield* Effect.context<never>())
      const { host, port } = yield* Server.listen(
        Server.make(handle, defaultLimits, bareHandle.peers, () => false),
        handle,
        "127.0.0.1",
        0,
        defaultLimits
      )
      const reply = yield* makeClient(`http://${host}:${port}`).call("GET", "/stuck")
      assert.deepStrictEqual([reply.status, reply.headers.get("retry-after")], [503, "1"])
      assert.deepStrictEqual(reply.body, { error: "This took too long, try again shortly" })
      assert.strictEqual(handle.inFlight(), 0)
    })))

  it.live("finishes active requests before it stops, and accepts no more", () =>
    Effect.scoped(Effect.gen(function*() {
      const databaseUrl = yield* TestCluster.database(inject("postgresUrl"))
      yield* Effect.gen(function*() {
        const scope = yield* Scope.make()
        const { host, port } = yield* Scope.provide(Front.serve(settingsOf({}), yield* OtherDatacenters.none), scope)
        const client = makeClient(`http://${host}:${port}`)
        const slow = inTwoParts(
          client.base,
          "/api/v1/apps",
          JSON.stringify({ client_name: "slow", redirect_uris: "urn:ietf:wg:oauth:2.0:oob" })
        )
        yield* Effect.promise(() => slow.started)
        yield* client.ok("GET", "/api/v1/custom_emojis")
        const stopping = yield* Effect.forkChild(Scope.close(scope, Exit.void))
        const isTaken = Effect.promise(() => fetch(`${client.base}/health`).then(() => true, () => false))
        yield* eventually(isTaken, (taken) => !taken)
        slow.end()
        assert.strictEqual(yield* Effect.promise(() => slow.answer), 200)
        yield* Fiber.join(stopping)
      }).pipe(Effect.provide(TestCluster.layer({ databaseUrl, snapshots: NoSnapshots.layer })))
    })))
})

const heldRequest = (client: number) =>
  ({
    url: "/held",
    method: "GET",
    headers: {},
    complete: true,
    socket: { remoteAddress: `192.0.2.${client}` }
  }) as IncomingMessage
/** The response of a client that has disconnected. The front writes nothing to it. */
const closedResponse = { destroyed: true, end: () => {} } as unknown as ServerResponse

describe("a front with many active requests", () => {
  beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "performance"] }))
  afterEach(() => void vi.useRealTimers())

  it("starts each one at once", () => {
    const state = { started: 0 }
    const held = route(
      "GET",
      "/held",
      open,
      () => Effect.andThen(Effect.sync(() => void state.started++), Effect.never)
    )
    const handle = RequestHandler.make({
      ...bareHandle,
      router: Router.make([held]),
      limits: { ...defaultLimits, requestMillisMax: 5 }
    }, Context.empty())
    for (let i = 0; i < 40; i++) handle.onRequest(heldRequest(i), closedResponse)
    assert.deepStrictEqual([state.started, handle.inFlight()], [40, 40])
    vi.advanceTimersByTime(6)
    handle.sweep()
    assert.strictEqual(handle.inFlight(), 0)
  })
})
