/** Tests which front of another datacenter gets a request, and which headers are forwarded. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { createServer, type IncomingMessage, request as send, type RequestListener, type Server } from "node:http"
import type { AddressInfo } from "node:net"
import * as ForwardedHeaders from "../../src/http/ForwardedHeaders.ts"
import { defaults } from "../../src/http/ForwardingLimits.ts"
import * as RequestForwarding from "../../src/http/RequestForwarding.ts"
import * as UpstreamClient from "../../src/http/UpstreamClient.ts"
import * as Upstreams from "../../src/http/Upstreams.ts"

const none: ReadonlySet<Upstreams.Upstream> = new Set()

describe("the fronts of another datacenter", () => {
  it("get requests in turn", () => {
    const upstreams = Upstreams.make(["a", "b"], 100, () => 0)
    const urls = Array.from({ length: 4 }, () => upstreams.pick(none)!.url)
    assert.deepStrictEqual(urls, ["a", "b", "a", "b"])
    const [a] = [upstreams.pick(none)!]
    assert.strictEqual(upstreams.pick(new Set([a]))!.url, "b")
  })

  it("get no requests for a while after a failure, longer each time, and then a single request first", () => {
    let now = 0
    const upstreams = Upstreams.make(["a"], 100, () => now)
    const a = upstreams.pick(none)!
    upstreams.failed(a)
    assert.isUndefined(upstreams.pick(none))
    now = 250
    assert.strictEqual(upstreams.pick(none), a)
    assert.isUndefined(upstreams.pick(none), "only one request at a time tries it")
    upstreams.failed(a)
    now = 700
    assert.isUndefined(upstreams.pick(none), "500 ms this time")
    now = 750
    upstreams.answered(upstreams.pick(none)!)
    assert.strictEqual(upstreams.pick(none), a)
    assert.strictEqual(upstreams.pick(none), a)
  })

  it("pause for up to 8 s, and say when they can be tried again", () => {
    const upstreams = Upstreams.make(["a"], 100, () => 0)
    const a = upstreams.pick(none)!
    for (let i = 0; i < 40; i++) upstreams.failed(a)
    assert.strictEqual(upstreams.retryAfter(), 8)
  })

  it("may time out sometimes, but not three times in a row", () => {
    const upstreams = Upstreams.make(["a"], 100, () => 0)
    const a = upstreams.pick(none)!
    for (const step of ["timedOut", "timedOut", "answered", "timedOut", "timedOut"] as const) upstreams[step](a)
    assert.strictEqual(upstreams.pick(none), a)
    upstreams.timedOut(a)
    assert.isUndefined(upstreams.pick(none))
  })
})

describe("the headers of a forwarded request", () => {
  it("name the client and the datacenter that forwarded it, and not those of the connection", () => {
    const forwarded = ForwardedHeaders.ofRequest(
      {
        host: "west.example",
        connection: "keep-alive, X-Hop",
        "x-hop": "1",
        te: "trailers",
        upgrade: "h2c",
        expect: "100-continue",
        "x-forwarded-for": "6.6.6.6",
        "x-rookery-forwarded-by": "nobody",
        authorization: "Bearer 0.x",
        "idempotency-key": "k"
      },
      "192.0.2.1",
      "west"
    )
    assert.deepStrictEqual(forwarded, {
      authorization: "Bearer 0.x",
      "idempotency-key": "k",
      "x-forwarded-for": "192.0.2.1",
      "x-rookery-forwarded-by": "west"
    })
  })

  it("say that a body without a length comes in chunks, whatever the method", () => {
    const forwarded = ForwardedHeaders.ofRequest({ "transfer-encoding": "chunked" }, "192.0.2.1", "west")
    assert.strictEqual(forwarded["transfer-encoding"], "chunked")
  })
})

/** Returns the URL. */
const serve = (listener: RequestListener) =>
  Effect.acquireRelease(
    Effect.callback<Server>((resume) => {
      const made = createServer(listener)
      made.listen(0, "127.0.0.1", () => resume(Effect.succeed(made)))
    }),
    (made) => Effect.sync(() => made.close().closeAllConnections())
  ).pipe(Effect.map((server) => `http://127.0.0.1:${(server.address() as AddressInfo).port}`))

it.live.each([["GET", 200, 2], ["POST", 503, 1], ["DELETE", 503, 1]] as const)(
  "a forwarded request without a body is repeated after a broken connection only if it reads: %s",
  ([method, ...expected]) =>
    Effect.scoped(Effect.gen(function*() {
      let arrivals = 0
      const owner = yield* serve(({ socket, url }, response) => {
        if (url === "/breaks" && ++arrivals === 1) socket.destroy()
        else response.writeHead(200, ["vary", "Authorization", "vary", "Accept-Encoding"]).end()
      })
      const forwarding = RequestForwarding.make({
        topology: { datacenters: { own: 0, names: ["east", "west"] }, fronts: [[], [owner]] } as never,
        limits: { ...defaults, pingMillis: 30_000, socketBufferMax: 1, socketsMax: 1, uploadMillisMax: 30_000 },
        addressOf: () => "127.0.0.1",
        run: Effect.runCallback
      })
      yield* Effect.addFinalizer(() => Effect.sync(forwarding.close))
      const front = yield* serve((request, response) =>
        forwarding.forward(1, request, response, { isStream: false, done: () => {}, onUnreachable: undefined })
      )
      const ask = (path: string) =>
        Effect.callback<IncomingMessage>((resume) => {
          const sent = send(front + path, { method }, (answer) => {
            answer.resume().on("end", () => resume(Effect.succeed(answer)))
          })
          for (const name of ["content-length", "transfer-encoding"]) sent.removeHeader(name)
          sent.end()
        })
      const first = yield* ask("/")
      assert.deepStrictEqual([(yield* ask("/breaks")).statusCode, arrivals], expected)
      assert.deepStrictEqual(first.headersDistinct["vary"], ["Authorization, Accept-Encoding"], "0.5 sends two lines")
    }))
)

describe("a front of another datacenter that waits for a request", () => {
  it.live("does not count as unreachable when clients send their bodies too slowly", () =>
    Effect.gen(function*() {
      const upstreams = Upstreams.make([yield* serve((request) => void request.resume())], 100)
      const client = yield* Effect.acquireRelease(
        Effect.sync(() => UpstreamClient.make({ connectMillis: 5_000, bodyMillis: 200, connectionsMax: 10 })),
        ({ close }) => Effect.sync(close)
      )
      const request = {
        method: "POST",
        target: "/",
        headers: {},
        isRepeatable: false,
        headMillis: 5_000,
        isStream: false
      }
      const slow = Effect.flip(client.send(upstreams, { ...request, write: (to) => void to.write("half of it") }))
      const refusals = yield* Effect.all([slow, slow, slow], { concurrency: "unbounded" })
      assert.deepStrictEqual(refusals.map(({ status }) => status), [408, 408, 408])
      assert.isDefined(upstreams.pick(none))
    }).pipe(Effect.scoped))
})
