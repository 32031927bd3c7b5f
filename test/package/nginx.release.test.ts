/** `cluster/deploy/nginx.conf` in a real nginx, before a real server and before a stand-in. */
import { assert, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import { requireServer } from "@rookery/cluster/servers/Debian"
import { awaitReady } from "@rookery/cluster/servers/Readiness"
import { spawn } from "@rookery/cluster/servers/ServerProcess"
import { defaultLimits } from "@rookery/front/Settings"
import * as Certificates from "@rookery/testkit/Certificates"
import { soon } from "@rookery/testkit/runner/Waiting"
import { Effect } from "effect"
import { once } from "node:events"
import { existsSync, readFileSync, writeFileSync } from "node:fs"
import { createServer } from "node:http"
import { request } from "node:https"
import { join } from "node:path"
import { text } from "node:stream/consumers"
import { makeToken, startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import { read } from "../docs/Manual.ts"
import { examine } from "../doctor/Examine.ts"
import { assertReadableByOtherOrigins } from "./CrossOrigin.ts"

const shipped = read("cluster/deploy/nginx.conf")

/** Like Debian's main file, this turns on both logs and compression. */
const around = (site: string) => `
  daemon off;
  master_process off;
  pid nginx.pid;
  error_log error.log;
  events {}
  http {
    access_log access.log;
    gzip on;
    ${["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((kind) => `${kind}_temp_path ${kind};`).join(" ")}
    ${site}
  }`

/** Changes only addresses and paths. This process trusts the certificate. */
const startNginx = Effect.fnUntraced(function*(serverPort: number) {
  const [cwd, authority] = [yield* Program.folder, yield* Certificates.makeAuthority]
  const { certFile, keyFile } = yield* authority.issue("127.0.0.1")
  yield* Certificates.trust(authority)
  const [secure, plain] = [`127.0.0.1:${yield* findFreePort}`, `127.0.0.1:${yield* findFreePort}`]
  const site = Object.entries({
    "127.0.0.1:8080": `127.0.0.1:${serverPort}`,
    "listen 443": `listen ${secure}`,
    "listen 80": `listen ${plain}`,
    "listen [::]": "# listen [::]",
    "/etc/letsencrypt/live/social.example/fullchain.pem": certFile,
    "/etc/letsencrypt/live/social.example/privkey.pem": keyFile,
    "/var/log/nginx/": ""
  }).reduce((before, [from, to]) => {
    assert.include(before, from)
    return before.replaceAll(from, to)
  }, shipped)
  writeFileSync(join(cwd, "nginx.conf"), around(site))
  const args = ["-p", cwd, "-c", "nginx.conf", "-e", "stderr"]
  const nginx = yield* spawn({ ...yield* requireServer("nginx"), name: "nginx", args, cwd, stop: [["SIGTERM", 1_000]] })
  // It writes the file once it listens.
  yield* awaitReady(nginx, async () => existsSync(join(cwd, "nginx.pid")), 15_000)
  const logs = () => ["access.log", "error.log"].map((name) => readFileSync(join(cwd, name), "utf8")).join("")
  return { url: `https://${secure}`, plainUrl: `http://${plain}`, logs }
})

const beforeStandIn = Effect.fnUntraced(function*(answer) {
  const server = createServer(answer)
  yield* Effect.promise(() => once(server.listen(0, "127.0.0.1"), "listening"))
  yield* Effect.addFinalizer(() => Effect.sync(() => server.close().closeAllConnections()))
  return yield* startNginx(server.address().port)
})

/** Returns what a response has brought so far. */
const collect = Effect.fnUntraced(function*(sent) {
  let received = ""
  yield* Effect.addFinalizer(() => Effect.sync(() => sent.destroy()))
  const note = (part) => received += String(part)
  sent.on("error", note).on("response", (response) => response.on("data", note).on("error", note))
  return () => received
})

/** Returns the status, and the `error` of a JSON body or else the content type. */
const refusalOf = (url: string, options?: RequestInit) =>
  Effect.promise(async () => {
    const response = await fetch(url, options)
    const [type, body] = [response.headers.get("content-type"), await response.text()]
    return [response.status, type?.startsWith("application/json") ? JSON.parse(body).error : type]
  })

it.live(
  "the longest query passes, and nginx's own refusals are JSON that other origins can read",
  () =>
    Effect.gen(function*() {
      const { url } = yield* beforeStandIn((request, response) =>
        request.url === "/fails" ? request.destroy() : response.setHeader("content-type", "text/plain").end()
      )
      const long = "a".repeat(defaultLimits.headerBytesMax - 500)
      assert.deepStrictEqual(
        yield* Effect.all([
          refusalOf(`${url}/?${long}`),
          refusalOf(url, { headers: { cookie: long } }),
          refusalOf(`${url}/?${long.repeat(3)}`),
          refusalOf(url, { headers: { cookie: long.repeat(3) } }),
          refusalOf(`${url}/fails`, { method: "POST" })
        ]),
        [
          [200, "text/plain"],
          [200, "text/plain"],
          [431, "The headers are too large"],
          [431, "The headers are too large"],
          [502, "The server is unavailable"]
        ]
      )
      yield* assertReadableByOtherOrigins(`${url}/fails`)
      for (const address of [`${url}/fails`, `${url}/?${long.repeat(3)}`]) {
        const { headers } = yield* Effect.promise(() => fetch(address))
        assert.strictEqual(headers.get("access-control-allow-origin"), "*")
        assert.strictEqual(headers.get("strict-transport-security"), "max-age=31536000")
      }
    }),
  60_000
)

it.live(
  "the doctor passes, a large upload gets Rookery's refusal, and posts arrive on both kinds of stream",
  () =>
    Effect.gen(function*() {
      const [DATA_DIR, port] = [yield* Program.folder, yield* findFreePort]
      const { url } = yield* startNginx(port)
      const env = { DATA_DIR, PUBLIC_URL: url, WEB_APP: "false" }
      yield* startOne(DATA_DIR, { ...env, PORT: String(port) })
      const { line } = yield* examine(env)
      assert.match(line("Proxy headers"), /^ok .*reports the client 127.0.0.1 and https$/)
      assert.match(line("WebSockets"), /^ok /)
      assert.match(line("Large uploads"), /^ok .*a file of 99 MB/)

      const token = yield* makeToken(env, "ada")
      const headers = { authorization: `Bearer ${token}` }
      // Rookery refuses these by their announced length, while the client still sends.
      const file = new Blob([Buffer.alloc(120 * 1_024 ** 2)])
      for (let round = 0; round < 3; round++) {
        const body = new FormData()
        body.set("file", file, "large.mp4")
        const [status, error] = yield* refusalOf(`${url}/api/v2/media`, { method: "POST", headers, body })
        assert.deepStrictEqual([status, /maximum is/.test(error)], [413, true], error)
      }
      const events = yield* collect(request(`${url}/api/v1/streaming/user`, { headers }).end())
      const socket = new WebSocket(`${url}/api/v1/streaming?stream=user`, token)
      yield* Effect.addFinalizer(() => Effect.sync(() => socket.close()))
      let frames = ""
      socket.addEventListener("message", ({ data }) => frames += data)
      // An open socket may not have its subscription yet, so this posts until both streams have a post.
      yield* Effect.promise(() =>
        soon(async () => {
          const body = new URLSearchParams({ status: "Through nginx" })
          await (await fetch(`${url}/api/v1/statuses`, { method: "POST", headers, body })).text()
          for (const received of [events(), frames]) assert.include(received, "Through nginx")
        })
      )
    }),
  240_000
)

it.live(
  "a request keeps its encoded path and its host, but not the address that it claims",
  () =>
    Effect.gen(function*() {
      const { url } = yield* beforeStandIn(({ headers, url }, response) =>
        response.setHeader("content-type", "text/html").end([url, headers.host, headers["x-forwarded-for"]].join(" "))
      )
      const path = "/api/v1/statuses/ext:42:run%2F17?a=%26"
      const response = yield* Effect.promise(() => fetch(url + path, { headers: { "x-forwarded-for": "192.0.2.1" } }))
      assert.strictEqual(yield* Effect.promise(() => text(response.body)), `${path} 127.0.0.1 127.0.0.1`)
      assert.strictEqual(response.headers.get("strict-transport-security"), "max-age=31536000")
      assert.isNull(response.headers.get("content-encoding"))
    }),
  60_000
)

it.live("a response with 12 kB of headers passes", () =>
  Effect.gen(function*() {
    const link = "x".repeat(12_000)
    const { url } = yield* beforeStandIn((_, response) => response.setHeader("link", link).end())
    const response = yield* Effect.promise(() => fetch(url))
    assert.deepStrictEqual([response.status, response.headers.get("link")], [200, link])
  }), 60_000)

it.live("an upload and a response pass before they are complete", () =>
  Effect.gen(function*() {
    let uploaded = ""
    const { url } = yield* beforeStandIn((request, response) => {
      if (request.method === "GET") response.write("first event")
      else request.on("data", (part) => uploaded += part)
    })
    const received = yield* collect(request(url).end())
    const upload = request(url, { method: "POST" })
    yield* collect(upload)
    upload.write("first part")
    yield* Effect.promise(() =>
      soon(() => assert.deepStrictEqual([uploaded, received()], ["first part", "first event"]))
    )
  }), 60_000)

it.live(
  "without TLS, pages are redirected and programs are refused; no token reaches a log",
  () =>
    Effect.gen(function*() {
      const { logs, plainUrl, url } = yield* beforeStandIn((request) => request.destroy())
      const answerTo = (address) =>
        Effect.promise(async () => {
          const response = await fetch(`${address}?access_token=secret`, { redirect: "manual" })
          await response.text()
          return response.headers.get("location") ?? response.status
        })
      const paths = ["/@ada", "/api/v1/timelines/home", "/oauth/token", "/oauth/revoke"]
      assert.deepStrictEqual(
        yield* Effect.forEach([url, ...paths.map((path) => plainUrl + path)], answerTo),
        [502, "https://127.0.0.1/@ada?access_token=secret", 403, 403, 403]
      )
      assert.notInclude(logs(), "secret")
    }),
  60_000
)

it("the time limits fit those of the server", () => {
  assert.isBelow(Number(/keepalive_timeout (\d{1,4})s/.exec(shipped)[1]) * 1_000, defaultLimits.keepAliveMillis)
  assert.isAbove(Number(/proxy_read_timeout (\d{1,4})m/.exec(shipped)[1]) * 60_000, 4 * defaultLimits.uploadMillisMax)
})
