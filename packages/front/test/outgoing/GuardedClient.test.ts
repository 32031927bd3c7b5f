import { assert, it } from "@effect/vitest"
import * as Certificates from "@rookery/testkit/Certificates"
import { Effect, Fiber } from "effect"
import { randomBytes } from "node:crypto"
import { once } from "node:events"
import type { RequestListener } from "node:http"
import { connect, createServer } from "node:net"
import { pipeline } from "node:stream"
import { brotliCompressSync, gzipSync } from "node:zlib"
import * as GuardedClient from "../../src/outgoing/GuardedClient.ts"
import { outgoing, startSite } from "../fixtures/LoopbackSite.ts"

const limits = { millisMax: 30_000, redirectsMax: 2, perHostAtOnce: 10, perHostPerMinute: 100 }

const pages: RequestListener = (request, response) => {
  const { pathname, searchParams } = new URL(request.url!, "http://site.test")
  const packed = (encoding: string) => response.writeHead(200, { "content-encoding": encoding })
  if (pathname === "/to") response.writeHead(302, { location: searchParams.get("url") ?? "/to" }).end()
  else if (pathname === "/echo") request.pipe(response)
  else if (pathname === "/large") response.end("a".repeat(2_000))
  else if (pathname === "/bomb") packed("gzip").end(gzipSync("a".repeat(500_000)))
  else if (pathname === "/empty") packed("gzip").write(Buffer.concat(Array.from({ length: 500 }, () => gzipSync(""))))
  else if (pathname === "/nested") packed("gzip, gzip").end(gzipSync(Buffer.concat(Array(500).fill(gzipSync("")))))
  else if (pathname === "/huge") response.end("a".repeat(5_000_000))
  else if (pathname === "/noise") packed("gzip").end(gzipSync(randomBytes(2_000_000).toString("hex")))
  else if (pathname === "/twice") response.writeHead(302, ["location", "/first", "location", "/second"]).end()
  else if (pathname === "/host") response.end(request.headers.host)
  else if (pathname === "/brotli") packed("br").end(brotliCompressSync("unpacked"))
  else if (pathname === "/layers") packed("gzip, br").end(brotliCompressSync(gzipSync("unpacked")))
  else if (pathname === "/nothing") response.writeHead(204, { "content-encoding": "gzip" }).end()
  else if (pathname === "/broken") packed("gzip").end("not gzip")
  else if (pathname === "/stalls") response.write("a")
  else if (pathname === "/upgrade") response.writeHead(101, { connection: "upgrade", upgrade: "other" }).end()
  else response.end("hello")
}

/** The body, or the reason of the failure. */
const outcome = (client: GuardedClient.GuardedClient, url: string, more = {}) =>
  Effect.match(client.send({ url, bytesMax: 1_000, ...more }), {
    onSuccess: ({ body, status }) => status === 200 ? body.toString() : status,
    onFailure: ({ reason }) => reason
  })

it.live("connects only to allowed addresses, whether they are literal or from DNS", () =>
  Effect.gen(function*() {
    const site = yield* startSite(pages)
    const client = GuardedClient.make({ ...outgoing, allowedNetworks: [] }, limits)
    for (const host of ["site.test", "127.0.0.1", "0x7f.1", "2130706433", "[::ffff:127.0.0.1]"]) {
      assert.strictEqual(yield* outcome(client, site.url("/", host)), "forbidden", host)
    }
    assert.deepStrictEqual(site.requests, [])
  }))

it.live("checks each redirect, and resolves a name once for each request", () =>
  Effect.gen(function*() {
    const site = yield* startSite(pages)
    const asked: Array<string> = []
    const resolve = (name: string) => Promise.resolve(asked.push(name) > 0 && name === "site.test" ? ["127.0.0.1"] : [])
    const client = GuardedClient.make({ ...outgoing, resolve }, limits)
    const to = (url: string) => site.url(`/to?url=${encodeURIComponent(url)}`)
    assert.strictEqual((yield* client.send({ url: to("/end"), bytesMax: 10 })).url.href, site.url("/end"))
    assert.deepStrictEqual(asked, ["site.test", "site.test"])
    for (const url of [site.url("/secret", "other.test"), site.url("/secret", "me@site.test"), "data:,a", "http://"]) {
      assert.strictEqual(yield* outcome(client, to(url)), "forbidden", url)
    }
    assert.notInclude(site.requests.map((request) => request.slice(request.indexOf("/"))), "/secret")
    assert.strictEqual((yield* client.send({ url: site.url("/twice"), bytesMax: 10 })).url.pathname, "/first")
    assert.strictEqual(yield* outcome(client, site.url("/to")), "tooManyRedirects")
    assert.strictEqual(site.requests.filter((request) => request === "site.test/to").length, 3)
    assert.strictEqual(yield* outcome(client, to("/end"), { method: "POST" }), 302)
    assert.strictEqual(yield* outcome(client, site.url("/echo"), { method: "POST", body: Buffer.from("sent") }), "sent")
  }))

it.live("limits bytes before and after decompression, and time", () =>
  Effect.gen(function*() {
    const site = yield* startSite(pages)
    const client = GuardedClient.make(outgoing, limits)
    const paths = ["/large", "/bomb", "/empty", "/brotli", "/broken", "/upgrade"]
    assert.deepStrictEqual(
      yield* Effect.forEach(paths, (path) => outcome(client, site.url(path))),
      ["tooLarge", "tooLarge", "tooLarge", "unpacked", "unreachable", "unreachable"]
    )
    assert.strictEqual(yield* outcome(client, site.url("/bomb"), { cutsBody: true }), "a".repeat(1_000))
    assert.strictEqual(yield* outcome(client, site.url("/stalls"), { wantsBody: () => false }), "")
    assert.strictEqual(yield* outcome(client, site.url("/nested")), "tooLarge")
    assert.strictEqual(yield* outcome(client, site.url("/layers")), "unpacked")
    assert.strictEqual(yield* outcome(client, site.url("/nothing")), 204)
    for (const path of ["/huge", "/noise"]) {
      assert.lengthOf(yield* outcome(client, site.url(path), { cutsBody: true }), 1_000, path)
      assert.strictEqual(yield* outcome(client, site.url(path), { bytesMax: 0, wantsBody: () => false }), "", path)
    }
    const hasty = GuardedClient.make(outgoing, { ...limits, millisMax: 50 })
    assert.strictEqual(yield* outcome(hasty, site.url("/stalls")), "timeout")
  }))

it.live("skips interim responses that it did not ask for", () =>
  Effect.gen(function*() {
    const site = yield* startSite((request, response) => {
      response.writeContinue()
      response.writeEarlyHints({ link: "</style.css>; rel=preload" })
      response.writeContinue()
      pages(request, response)
    })
    const client = GuardedClient.make(outgoing, limits)
    assert.strictEqual(yield* outcome(client, site.url("/")), "hello")
    assert.strictEqual(yield* outcome(client, site.url("/echo"), { method: "POST", body: Buffer.from("sent") }), "sent")
  }))

it.live("limits the requests to a host under all its names, and closes the connection of a cancelled one", () =>
  Effect.gen(function*() {
    const site = yield* startSite(pages)
    const client = GuardedClient.make(outgoing, { ...limits, perHostAtOnce: 1, perHostPerMinute: 2 })
    const arrived = once(site.server, "request")
    const stalled = yield* Effect.forkChild(outcome(client, site.url("/stalls")))
    const [, response] = yield* Effect.promise(() => arrived)
    assert.strictEqual(yield* outcome(client, site.url("/", "alias.test")), "busy")
    const closed = once(response, "close")
    yield* Fiber.interrupt(stalled)
    yield* Effect.promise(() => closed)
    assert.strictEqual(yield* outcome(client, site.url("/")), "hello")
    assert.strictEqual(yield* outcome(client, site.url("/")), "busy")
  }))

it.live("checks certificates against the name, and gives a proxy the checked address", () =>
  Effect.gen(function*() {
    const authority = yield* Certificates.makeAuthority
    yield* Certificates.trust(authority)
    const [secure, plain] = [yield* startSite(pages, yield* authority.issue("site.test")), yield* startSite(pages)]
    const [proxy, secureProxy] = [yield* startSite(pages), yield* startSite(pages, yield* authority.issue("127.0.0.1"))]
    const tunnels: Array<string> = []
    const onConnect = ({ headers, url }, socket) => {
      if (headers["proxy-authorization"] === `Basic ${btoa("hangs:up")}`) return void socket.destroy()
      if (headers["proxy-authorization"] !== `Basic ${btoa("me:p@ss")}`) {
        return void socket.end("HTTP/1.1 407 No\r\n\r\n")
      }
      tunnels.push(url)
      socket.write("HTTP/1.1 200 OK\r\n\r\n")
      pipeline(socket, connect(Number(url!.split(":")[1]), "127.0.0.1"), socket, () => {})
    }
    for (const { server } of [proxy, secureProxy]) server.on("connect", onConnect)
    const through = (user: string, via = proxy) =>
      GuardedClient.make({ ...outgoing, proxy: via.url("", `${user}@127.0.0.1`) }, limits)
    const urls = [plain.url("/"), secure.url("/"), secure.url("/", "other.test"), secure.url("/", "127.0.0.1")]
    for (const client of [GuardedClient.make(outgoing, limits), through("me:p%40ss")]) {
      const outcomes = yield* Effect.forEach(urls, (url) => outcome(client, url))
      assert.deepStrictEqual(outcomes, ["hello", "hello", "unreachable", "unreachable"])
    }
    assert.deepStrictEqual(tunnels, [plain, secure, secure, secure].map(({ port }) => `127.0.0.1:${port}`))
    assert.strictEqual(yield* outcome(through("me:wrong"), plain.url("/")), "unreachable")
    assert.strictEqual(yield* outcome(through("hangs:up"), plain.url("/")), "unreachable")
    for (const client of [through("me:p%40ss"), through("me:p%40ss", secureProxy)]) {
      assert.strictEqual(yield* outcome(client, secure.url("/host")), `site.test:${secure.port}`)
      assert.strictEqual(yield* outcome(client, plain.url("/empty")), "tooLarge")
    }
  }))

it.live("closes a connection that stalls before the request, when the time is up", () =>
  Effect.gen(function*() {
    const closings: Array<Promise<unknown>> = []
    // As a proxy, it opens the tunnel for the user "open". It never answers anything else.
    const silent = createServer((socket) => {
      closings.push(new Promise((resolve) => socket.on("error", () => {}).on("close", resolve)))
      socket.on("data", (bytes) => bytes.includes(btoa("open:")) && socket.write("HTTP/1.1 200 OK\r\n\r\n"))
    }).listen(0, "127.0.0.1")
    yield* Effect.addFinalizer(() => Effect.sync(() => silent.close()))
    yield* Effect.promise(() => once(silent, "listening"))
    const host = `127.0.0.1:${silent.address().port}`
    for (const proxy of [undefined, `http://${host}`, `http://open@${host}`]) {
      const client = GuardedClient.make({ ...outgoing, proxy }, { ...limits, millisMax: 300 })
      assert.strictEqual(yield* outcome(client, `https://${host}`), "timeout")
    }
    assert.isNotEmpty(closings)
    yield* Effect.timeout(Effect.promise(() => Promise.all(closings)), "3 seconds")
  }))
