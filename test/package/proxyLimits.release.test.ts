/** The Caddyfile and the manual's HAProxy configuration, in the real proxies, with small limits. The front is a stand-in. */
import { assert, describe, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/internal/local/FreePort"
import { requireServer } from "@rookery/cluster/internal/servers/Debian"
import { awaitReady } from "@rookery/cluster/internal/servers/Readiness"
import { spawn } from "@rookery/cluster/internal/servers/ServerProcess"
import { eventually } from "@rookery/testkit/internal/runner/Waiting"
import { Effect } from "effect"
import { once } from "node:events"
import { readFileSync, writeFileSync } from "node:fs"
import { createServer } from "node:http"
import { join } from "node:path"
import { text } from "node:stream/consumers"
import { WebSocket, WebSocketServer } from "ws"
import * as Program from "../cluster/Program.ts"

const [requestsMax, queueMax] = [3, 4]

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8")
const edit = (original: string, ...changes) =>
  changes.reduce((before, [from, to]) => {
    assert.notStrictEqual(before.replace(from, to), before, `${from} is not there`)
    return before.replace(from, to)
  }, original)
const blockWith = (page: string, word: string) => read(page).split("```").find((part) => part.includes(word))

const proxies = {
  Caddy: Effect.fnUntraced(function*(cwd: string, port: number, front: string) {
    const configuration = edit(
      read("cluster/deploy/Caddyfile"),
      ["\n{\n", "\n{\nadmin off\nauto_https off\ndefault_bind 127.0.0.1\n"],
      ["http://{$DOMAIN:social.example}", `http://127.0.0.1:${yield* findFreePort}`],
      ["https://{$DOMAIN:social.example}", `http://127.0.0.1:${port}`],
      ["count 1024", `count ${requestsMax}`]
    )
    writeFileSync(join(cwd, "Caddyfile"), configuration)
    const { env, file } = yield* requireServer("caddy")
    return { file, args: ["run"], env: { ...env, FRONTS: front, HOME: cwd, XDG_DATA_HOME: cwd, XDG_CONFIG_HOME: cwd } }
  }),
  HAProxy: Effect.fnUntraced(function*(cwd: string, port: number, front: string) {
    const configuration = edit(
      blockWith("docs/operations/network.md", "backend fronts") +
        blockWith("docs/operations/security.md", "frontend clients"),
      [/^.{0,200}(?:ssl|front2).{0,200}\n/gm, ""],
      ["bind :80", `bind 127.0.0.1:${port}`],
      [/10\.0\.0\.11:8080/g, front],
      ["maxconn 1024", `maxconn ${requestsMax}`],
      ["queue ge 2048", `queue ge ${queueMax}`]
    )
    writeFileSync(join(cwd, "haproxy.cfg"), `global\n  maxconn 200\n${configuration}`)
    return { ...yield* requireServer("haproxy"), args: ["-db", "-f", "haproxy.cfg"] }
  })
}

/** It holds each request until `release`, and then answers with what it got. */
const startFront = Effect.gen(function*() {
  const held = []
  const server = createServer((request, response) => {
    if (["/health", "/ready"].includes(request.url)) response.end()
    else void text(request).then((body) => held.push(() => response.end(`${request.method} ${request.url} ${body}`)))
  })
  new WebSocketServer({ server }).on("connection", (socket) => held.push(() => socket.close()))
  const release = () => held.splice(0).forEach((answer) => answer())
  yield* Effect.promise(() => once(server.listen(0, "127.0.0.1"), "listening"))
  yield* Effect.addFinalizer(() => Effect.sync(() => (release(), server.close().closeAllConnections())))
  const holds = (count: number) => eventually(Effect.sync(() => held.length), (now) => now === count)
  return { address: `127.0.0.1:${server.address().port}`, held, holds, release }
})

const openSocket = (port: number) => once(new WebSocket(`ws://127.0.0.1:${port}/api/v1/streaming?stream=user`), "open")

const multipart = { "content-type": "multipart/form-data; boundary=x" }
const longRequests: Array<[string, { method?: string; headers?: object; body?: string }]> = [
  ["/api/v1/streaming/user?access_token=a", {}],
  ["/api/x/stream", {}],
  ["/archive/key", {}],
  ["/media/1/clip.mp4", { headers: { range: "bytes=0-" } }],
  ["/api/v2/media", { method: "POST", headers: multipart, body: "a picture" }]
]

describe.each(Object.keys(proxies))("%s", (name) => {
  it.live(
    "bounds requests and their wait, apart from streams and uploads, and says when to try again",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const [front, cwd, port] = [yield* startFront, yield* Program.folder, yield* findFreePort]
        const program = yield* proxies[name](cwd, port, front.address)
        const proxy = yield* spawn({ ...program, name, cwd, stop: [["SIGKILL", 5_000]] })
        const send = (path: string, options = {}) => fetch(`http://127.0.0.1:${port}${path}`, options)
        yield* awaitReady(proxy, () => send("/health").then(({ ok }) => ok, () => false), 30_000)
        const times = (count: number, request) => Array.from({ length: count }, request)
        const sendLong = () => longRequests.map(([path, options]) => send(path, options))

        // Each kind alone would fill the front, if it counted.
        const sockets = times(requestsMax, () => openSocket(port))
        yield* Effect.promise(() => Promise.all(sockets))
        const long = times(requestsMax, sendLong).flat()
        const admitted = times(requestsMax, () => send("/api/v1/timelines/home"))
        yield* front.holds(sockets.length + long.length + requestsMax)

        const order = []
        const crowd = times(5 * queueMax, () => send("/api/v1/timelines/home").finally(() => order.push(Date.now())))
        for (const refusal of yield* Effect.promise(() => Promise.all(crowd))) {
          assert.deepStrictEqual([refusal.status, refusal.headers.get("retry-after")], [503, "10"])
          assert.match((yield* Effect.promise(() => refusal.json())).error, /overloaded/)
        }
        // Those beyond HAProxy's queue did not wait for its time limit.
        if (name === "HAProxy") assert.isAbove(order.at(-1) - order[0], 1_000)

        long.push(...sendLong())
        yield* front.holds(sockets.length + long.length + requestsMax)
        front.release()
        const textsOf = (sent) => Effect.promise(() => Promise.all(sent.map(async (one) => (await one).text())))
        assert.deepStrictEqual(
          yield* textsOf(long.slice(-longRequests.length)),
          longRequests.map(([path, { body = "", method = "GET" }]) => `${method} ${path} ${body}`)
        )
        yield* textsOf([...long.slice(0, -longRequests.length), ...admitted])
        const again = send("/api/v1/timelines/home")
        yield* front.holds(1)
        front.release()
        assert.strictEqual((yield* Effect.promise(() => again)).status, 200)
      })),
    120_000
  )
})
