/**
 * The Caddyfile, the routing of nginx.conf, and the HAProxy configurations of the manual and of Kubernetes, in the real
 * proxies. The fronts are stand-ins.
 */
import { assert, describe, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import { hostOfFront } from "@rookery/cluster/programs/ServerDefaults"
import { requireServer } from "@rookery/cluster/servers/Debian"
import { awaitReady } from "@rookery/cluster/servers/Readiness"
import { spawn } from "@rookery/cluster/servers/ServerProcess"
import * as KeyFormat from "@rookery/front/features/apps/KeyFormat"
import * as Secrets from "@rookery/front/features/auth/Secrets"
import { defaultLimits } from "@rookery/front/Settings"
import { eventually } from "@rookery/testkit/runner/Waiting"
import { Effect } from "effect"
import { execFileSync } from "node:child_process"
import { once } from "node:events"
import { readFileSync, writeFileSync } from "node:fs"
import { createServer } from "node:http"
import { connect } from "node:http2"
import { join } from "node:path"
import { configure as caddy } from "../bench/fronts/Caddy.ts"
import * as Program from "../cluster/Program.ts"
import { assertReadableByOtherOrigins } from "./CrossOrigin.ts"
import { startNameServer } from "./NameServer.ts"

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8")
const edit = (original: string, ...changes) =>
  changes.reduce((before, [from, to]) => {
    assert.notStrictEqual(before.replace(from, to), before, `${from} is not there`)
    return before.replace(from, to)
  }, original)
const blockWith = (page: string, word: string) => read(page).split("```").find((part) => part.includes(word))

const times = (count: number, make) => Array.from({ length: count }, make)

/** Only the part before the first site, which chooses the front. nginx.release.test.ts has the rest. */
const nginx = Effect.fnUntraced(function*(cwd: string, port: number, fronts: Array<string>) {
  const routing = edit(
    read("cluster/deploy/nginx.conf").split("\nserver {")[0],
    [
      / {2}server 127\.0\.0\.1:8080.{0,50}\n/,
      (line) => fronts.map((one) => line.replace("127.0.0.1:8080", one)).join("")
    ]
  )
  const folders = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((name) => `${name}_temp_path ${name};`)
  const site = `server { listen 127.0.0.1:${port}; location / { proxy_pass http://rookery; } }`
  writeFileSync(
    join(cwd, "nginx.conf"),
    `daemon off; master_process off; pid nginx.pid; events {} http { access_log off; ${
      folders.join(" ")
    } ${routing} ${site} }`
  )
  return { ...yield* requireServer("nginx"), args: ["-p", cwd, "-c", "nginx.conf", "-e", "stderr"] }
})

const haproxy = Effect.fnUntraced(function*(cwd: string, port: number, fronts: Array<string>, hasCells = false) {
  const network = (word: string) => blockWith("docs/operations/network.md", word)
  const frontend = blockWith("docs/operations/security.md", "frontend clients")
  const rest = hasCells
    ? network("\nbackend cell0") + edit(frontend, ["  default_backend", (line) => network("use_backend cell0") + line])
    : frontend
  const configuration = edit(
    network("backend fronts") + rest,
    [/^.{0,200}ssl.{0,200}\n/gm, ""],
    ["bind :80", `bind 127.0.0.1:${port}`],
    [/10\.0\.0\.11:8080/g, fronts[0]],
    fronts.length === 1 ? [/^ {2}server front2.{0,200}\n/gm, ""] : [/10\.0\.0\.12:8080/g, fronts[1]]
  )
  assert.notInclude(configuration, "10.0.")
  writeFileSync(join(cwd, "haproxy.cfg"), `global\n  maxconn 1500\n${configuration}`)
  return { ...yield* requireServer("haproxy"), args: ["-db", "-f", "haproxy.cfg"] }
})

/** `hash-key` came with HAProxy 3.0, and Debian 12 has 2.6. */
const hasHashKey = Effect.map(
  requireServer("haproxy"),
  ({ env, file }) => !execFileSync(file, ["-v"], { env, encoding: "utf8" }).includes("HAProxy version 2.")
)

/** DNS answers with the hosts that `fronts` has at that moment. */
const kubernetes = Effect.fnUntraced(function*(cwd: string, port: number, fronts: Array<string>) {
  const hosts = () => fronts.map((address) => address.split(":")[0])
  const dnsPort = yield* startNameServer("rookery-fronts.mine.svc.cluster.local", hosts)
  const configuration = edit(
    read("cluster/deploy/kubernetes/proxy/haproxy.cfg"),
    ["global\n", "global\n  maxconn 1500\n"],
    ["parse-resolv-conf", `nameserver test 127.0.0.1:${dnsPort}`],
    ["bind :8080", `bind 127.0.0.1:${port}`],
    ["local:8080", `local:${fronts[0].split(":")[1]}`],
    ...(yield* hasHashKey) ? [] : [["default-server hash-key addr", ""]]
  )
  writeFileSync(join(cwd, "haproxy.cfg"), configuration)
  const { env, file } = yield* requireServer("haproxy")
  return { file, env: { ...env, NAMESPACE: "mine" }, args: ["-db", "-f", "haproxy.cfg"] }
})

/** The front answers with its number. A response to a URL that ends with `?hold` never ends. */
const startFront = Effect.fnUntraced(function*(number: number, port: number) {
  const host = hostOfFront(number + 1)
  const front = { held: 0, isReady: true, stop: () => server.close().closeAllConnections() }
  const server = createServer(({ url }, response) => {
    if (url === "/ready" && !front.isReady) response.statusCode = 503
    if (!url.endsWith("?hold")) return void response.end(String(number))
    front.held++
    response.write(Buffer.alloc(8_192))
  })
  yield* Effect.promise(() => once(server.listen(port, host, 2_048), "listening"))
  yield* Effect.addFinalizer(() => Effect.sync(front.stop))
  return Object.assign(front, { address: `${host}:${port}` })
})

const startFronts = Effect.fnUntraced(function*(count: number) {
  const sharedPort = yield* findFreePort
  return yield* Effect.forEach(Array(count).keys(), (number) => startFront(number, sharedPort))
})

const startProxy = Effect.fnUntraced(function*(configure, fronts, addresses = fronts.map(({ address }) => address)) {
  const cwd = yield* Program.folder
  const port = yield* findFreePort
  const url = `http://127.0.0.1:${port}`
  const program = yield* configure(cwd, port, addresses)
  const proxy = yield* spawn({ ...program, name: "proxy", cwd, stop: [["SIGKILL", 5_000]] })
  yield* awaitReady(proxy, () => fetch(`${url}/health`).then(({ ok }) => ok, () => false), 30_000)
  const totalHeld = () => fronts.reduce((sum, { held }) => sum + held, 0)
  const headersOf = (token) => token === undefined ? {} : { authorization: `Bearer ${token}` }

  /** Reads Home four times. Returns the sorted numbers of the fronts that answered, such as "0011". */
  const frontsFor = (token?: string) =>
    Effect.promise(async () => {
      const numbers = []
      while (numbers.length < 4) {
        const response = await fetch(`${url}/api/v1/timelines/home`, { headers: headersOf(token) })
        assert.strictEqual(response.status, 200)
        numbers.push(await response.text())
      }
      return numbers.toSorted((a, b) => a - b).join("")
    })

  /** Sends 100 requests on one HTTP/2 connection, and reads no body. */
  const holdHundred = Effect.fnUntraced(function*(path: string, token?: string) {
    const session = connect(url, { settings: { initialWindowSize: 1 } })
    yield* Effect.addFinalizer(() => Effect.sync(() => session.destroy()))
    const expected = totalHeld() + 100
    times(100, () => session.request({ ":path": `${path}?hold`, ...headersOf(token) }))
    // HAProxy may hold back even the headers from a client that does not read, so wait at the fronts.
    yield* eventually(Effect.sync(totalHeld), (held) => held === expected)
  })
  return { fronts, frontsFor, holdHundred, url }
})

const startSite = (configure, frontCount: number) =>
  Effect.flatMap(startFronts(frontCount), (fronts) => startProxy(configure, fronts))

const onKubernetes = { name: "HAProxy on Kubernetes", configure: kubernetes }

it.live.each([{ name: "Caddy", configure: caddy }, { name: "HAProxy", configure: haproxy }, onKubernetes])(
  "$name serves others while a visitor leaves 1,100 pictures unread (I14)",
  ({ configure }) =>
    Effect.gen(function*() {
      const { frontsFor, holdHundred } = yield* startSite(configure, 1)
      yield* Effect.replicateEffect(holdHundred("/media/1/picture.jpg"), 11)
      assert.deepStrictEqual([yield* frontsFor(), yield* frontsFor(Secrets.mint())], ["0000", "0000"])
    }),
  120_000
)

it.live.each([{ name: "Caddy", configure: caddy }, { name: "HAProxy", configure: haproxy }, onKubernetes])(
  "$name passes the longest query, and answers in JSON without a front",
  ({ configure }) =>
    Effect.gen(function*() {
      const { fronts, url } = yield* startSite(configure, 1)
      const get = (path: string) => Effect.promise(() => fetch(url + path))
      assert.strictEqual((yield* get(`/?${"a".repeat(defaultLimits.headerBytesMax - 500)}`)).status, 200)
      fronts[0].isReady = false
      const response = yield* eventually(get("/api/v1/timelines/home"), ({ ok }) => !ok)
      assert.oneOf(response.status, [502, 503])
      assert.include(response.headers.get("content-type") ?? "", "application/json")
      assert.deepStrictEqual(yield* Effect.promise(() => response.json()), { error: "The server is unavailable" })
      yield* assertReadableByOtherOrigins(`${url}/api/v1/statuses/1`)
    }),
  120_000
)

const serverKey = KeyFormat.newServerKey(KeyFormat.newKeyId(1))

/** Takes turns among the three ways to act as a person. The client library writes the tilde. */
const tokenOfPerson = (_, n: number) => [Secrets.mint(), `${serverKey}:${n}`, `${serverKey}~${n}`][n % 3]

it.live.each([{ name: "Caddy", configure: caddy }, { name: "nginx", configure: nginx }, onKubernetes])(
  "$name keeps a person on one of eight fronts until it fails, and loads them evenly",
  ({ configure }) =>
    Effect.gen(function*() {
      const { fronts, frontsFor } = yield* startSite(configure, 8)
      const tokens = times(800, tokenOfPerson)
      const chosen = yield* Effect.forEach(tokens, (token) => frontsFor(token), { concurrency: 4 })
      const people = Object.groupBy(chosen, (numbers) => numbers)
      assert.hasAllKeys(people, times(8, (_, n) => String(n).repeat(4)))
      // The mean is 100.
      for (const one of Object.values(people)) assert.isAtMost(one.length, 160)
      for (const token of [undefined, serverKey]) {
        assert.isAbove(new Set((yield* Effect.replicateEffect(frontsFor(token), 10)).join("")).size, 4)
      }
      fronts[0].stop()
      assert.notInclude(yield* frontsFor(tokens[chosen.indexOf("0000")]), "0")
      assert.strictEqual(yield* frontsFor(tokens[chosen.indexOf("1111")]), "1111")
    }),
  120_000
)

describe("HAProxy", () => {
  it.live("keeps a person on one front until it fails, and spreads keys and visitors", () =>
    Effect.gen(function*() {
      const { fronts, frontsFor } = yield* startSite(haproxy, 2)
      const tokens = times(40, tokenOfPerson)
      const chosen = yield* Effect.forEach(tokens, frontsFor)
      assert.sameMembers([...new Set(chosen)], ["0000", "1111"])
      for (const token of [undefined, serverKey]) {
        assert.strictEqual(yield* frontsFor(token), "0011")
      }
      fronts[0].stop()
      assert.strictEqual(yield* frontsFor(tokens[chosen.indexOf("0000")]), "1111")
    }), 120_000)

  it.live("spreads streams, and the requests that would overload a person's front", () =>
    Effect.gen(function*() {
      const { fronts, holdHundred } = yield* startSite(haproxy, 2)
      const token = Secrets.mint()
      yield* holdHundred("/api/v1/streaming/user", token)
      yield* holdHundred("/api/x/stream", token)
      assert.closeTo(fronts[0].held, 100, 5)
      for (const front of fronts) front.held = 0
      yield* holdHundred("/api/v1/timelines/home", token)
      assert.closeTo(Math.max(fronts[0].held, fronts[1].held), 75, 5)
    }), 120_000)

  it.live("sends a token to its own cell while that is up", () =>
    Effect.gen(function*() {
      const { fronts, frontsFor } = yield* startSite((...args) => haproxy(...args, true), 2)
      const ofTwenty = (prefix) =>
        Effect.map(Effect.all(times(20, () => frontsFor(Secrets.mint(prefix)))), (all) => [...new Set(all)])
      assert.deepStrictEqual(yield* Effect.forEach(["", "0.", "1."], ofTwenty), [["0000"], ["0000"], ["1111"]])
      assert.oneOf(yield* frontsFor(Secrets.mint("12.")), ["0000", "1111"])
      assert.strictEqual(yield* frontsFor(serverKey), "0011")
      const token = Secrets.mint("1.")
      fronts[1].isReady = false
      yield* eventually(frontsFor(token), (numbers) => numbers === "0000")
      fronts[1].isReady = true
      yield* eventually(frontsFor(token), (numbers) => numbers === "1111")
    }), 120_000)
})

describe("HAProxy on Kubernetes", () => {
  it.live("follows the pods in DNS, and gives a write to another pod if its own is dead", () =>
    Effect.gen(function*() {
      const fronts = yield* startFronts(3)
      const inDns = [fronts[0].address, fronts[1].address]
      const { frontsFor, url } = yield* startProxy(kubernetes, fronts, inDns)
      const tokens: Array<string> = times(60, tokenOfPerson)
      const everyone = Effect.forEach(tokens, (token) => frontsFor(token))
      const awaitFronts = (expected) => eventually(everyone, (all) => [...new Set(all)].toSorted().join() === expected)
      yield* awaitFronts("0000,1111")
      fronts[0].stop()
      inDns.splice(0, 1, fronts[2].address)
      const chosen = yield* awaitFronts("1111,2222")

      fronts[1].stop()
      const headers = { authorization: `Bearer ${tokens[chosen.indexOf("1111")]}` }
      const response = yield* Effect.promise(() => fetch(url, { method: "POST", headers, body: "status=Hello" }))
      assert.deepStrictEqual([response.status, yield* Effect.promise(() => response.text())], [200, "2"])
    }), 120_000)

  it.live("spreads the streams of one person", () =>
    Effect.gen(function*() {
      const { fronts, holdHundred } = yield* startSite(kubernetes, 2)
      const token = Secrets.mint()
      yield* holdHundred("/api/v1/streaming/user", token)
      yield* holdHundred("/api/x/stream", token)
      assert.closeTo(fronts[0].held, 100, 30)
    }), 120_000)

  it.live("chooses the same front in each proxy, whatever the order in DNS", ({ skip }) =>
    Effect.gen(function*() {
      skip(!(yield* hasHashKey), "needs HAProxy 3.0 or newer")
      const fronts = yield* startFronts(8)
      const proxies = [yield* startProxy(kubernetes, fronts), yield* startProxy(kubernetes, fronts.toReversed())]
      const tokens = times(100, tokenOfPerson)
      const [one, other] = yield* Effect.forEach(proxies, ({ frontsFor }) => Effect.forEach(tokens, frontsFor))
      assert.isAbove(new Set(one).size, 4)
      assert.deepStrictEqual(one, other)
    }), 120_000)
})
