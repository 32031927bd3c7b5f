/** The doctor beside a running server, through HAProxy with right and wrong configurations. */
import { assert, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import { requireServer } from "@rookery/cluster/servers/Debian"
import { answers, awaitReady } from "@rookery/cluster/servers/Readiness"
import { spawn } from "@rookery/cluster/servers/ServerProcess"
import * as RoundTrip from "@rookery/domain/instance/RoundTrip"
import * as Certificates from "@rookery/testkit/Certificates"
import { Context, Deferred, Effect, Layer } from "effect"
import { writeFile } from "node:fs/promises"
import { request } from "node:http"
import { join } from "node:path"
import { startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import { examine, filesIn, listen } from "./Examine.ts"

const setHeader = "http-request set-header X-Forwarded-For %[src]"

/** The lines of each proxy. All connect from the trusted 127.0.0.2, unless they name another source. */
const proxies = {
  good: [setHeader, "http-request set-header X-Forwarded-Proto https"],
  appending: ["http-request add-header X-Forwarded-For %[src]:%[src_port]"],
  untrusted: [setHeader, "source 127.0.0.3"],
  behindUntrusted: ["http-request set-header X-Forwarded-For 127.0.0.9,%[src]"],
  passing: [],
  dropping: ["http-request del-header X-Forwarded-For"],
  afterTls: [setHeader, "http-request set-header X-Forwarded-Proto http"],
  narrow: [
    setHeader,
    "http-request del-header Upgrade",
    "http-request deny deny_status 413 if { req.hdr_val(content-length) gt 65536 }"
  ],
  otherKey: [`http-request set-header ${RoundTrip.keyHeader} other`],
  otherSite: ["http-request return status 200 content-type text/html string hello"],
  redirecting: ["http-request redirect location /elsewhere"],
  down: ["http-request deny deny_status 503"]
}
type Name = keyof typeof proxies

const start = Effect.gen(function*() {
  const [dataDir, cwd, authority] = [yield* Program.folder, yield* Program.folder, yield* Certificates.makeAuthority]
  const { cert, key } = yield* authority.issue("127.0.0.1")
  const ports = new Map<string, number>()
  for (const name of Object.keys(proxies)) ports.set(name, yield* findFreePort)
  const envOf = (name: Name) => ({ DATA_DIR: dataDir, PUBLIC_URL: `https://127.0.0.1:${ports.get(name)}` })
  const port = yield* findFreePort
  const own = {
    PORT: String(port),
    TRUSTED_PROXIES: "127.0.0.2",
    MEDIA_MAX_BYTES: "1048576",
    VIDEO_MAX_BYTES: "2097152",
    WEB_APP: "false"
  }
  const { one } = yield* startOne(dataDir, { ...envOf("good"), ...own, RATE_LIMITS: "off" })
  const lines = Object.entries(proxies).flatMap(([name, rules]) => [
    `listen ${name}`,
    `bind 127.0.0.1:${ports.get(name)} ssl crt site.pem`,
    ...rules,
    `server front 127.0.0.1:${port}`
  ])
  const defaults = ["global", "maxconn 64", "defaults", "mode http", "source 127.0.0.2"]
  const timeouts = ["connect", "client", "server"].map((name) => `timeout ${name} 30s`)
  const ready = yield* findFreePort
  const last = ["listen ready", `bind 127.0.0.1:${ready}`, "http-request return status 200", ""]
  yield* Effect.promise(() => writeFile(join(cwd, "site.pem"), cert + key))
  yield* Effect.promise(() => writeFile(join(cwd, "a.cfg"), [...defaults, ...timeouts, ...lines, ...last].join("\n")))
  const program = yield* requireServer("haproxy")
  const haproxy = yield* spawn({
    ...program,
    name: "HAProxy",
    cwd,
    args: ["-db", "-f", "a.cfg"],
    stop: [["SIGTERM", 5_000]]
  })
  yield* awaitReady(haproxy, () => answers(ready, "GET / HTTP/1.0\r\n\r\n", " 200"), 30_000)
  return { authority, dataDir, envOf, one, url: `http://127.0.0.1:${port}` }
})

class Site extends Context.Service<Site, Effect.Success<typeof start>>()("Site") {}

const through = Effect.fnUntraced(function*(name: Name) {
  const { authority, envOf } = yield* Site
  yield* Certificates.trust(authority)
  return yield* examine(envOf(name))
}, Effect.scoped)

const statusOf = (url: string, method: string, headers: Record<string, string>) =>
  Effect.callback<number | undefined>((resume) => {
    const end = ({ statusCode }: { statusCode?: number | undefined }) => {
      resume(Effect.succeed(statusCode))
      sent.destroy()
    }
    const sent = request(url, { method, headers, agent: false }).on("response", end).on("upgrade", end)
    sent.on("error", (error) => resume(Effect.die(error))).flushHeaders()
  })

it.layer(Layer.effect(Site, start), { excludeTestServices: true, timeout: 120_000 })(
  "the doctor beside a server",
  (test) => {
    test.effect("passes a good proxy with exit code 0", () =>
      Effect.gen(function*() {
        const { authority, envOf } = yield* Site
        const { code, output } = yield* Program.run("rookery", ["doctor"], {
          ...envOf("good"),
          NODE_EXTRA_CA_CERTS: authority.certFile
        })
        assert.strictEqual(code, 0, output)
        assert.match(output, /^ok +Proxy headers +the trusted proxy 127.0.0.2 reports the client 127.0.0.1 and https$/m)
        assert.match(output, /^ok +WebSockets /m)
        assert.match(output, /^(?:ok|warning) +Video conversion +ffmpeg /m)
        assert.match(output, /^ok +Large uploads +a file of 2 MB/m)
        assert.match(output, /^\d+ ok, \d warnings?, 0 failures, 1 skipped$/m)
      }))

    test.effect.each([
      ["appending", "Proxy headers", /^ok .*the client 127.0.0.1$/],
      ["appending", "Links in answers", /^failure .*→ give the fronts and this command the same PUBLIC_URL/],
      ["untrusted", "Proxy headers", /^failure .*→ add 127.0.0.3 to TRUSTED_PROXIES/],
      ["behindUntrusted", "Proxy headers", /^failure .*→ add 127.0.0.1 to TRUSTED_PROXIES/],
      ["passing", "Proxy headers", /^failure .*can forge it → let the proxy set X-Forwarded-For/],
      ["dropping", "Proxy headers", /^failure .*share the rate limits.*→ let the proxy set X-Forwarded-For/],
      ["afterTls", "Proxy headers", /^warning .*→ TLS ends before this proxy/],
      ["narrow", "WebSockets", /^failure .*→ let the proxy pass WebSockets/],
      ["narrow", "Large uploads", /^failure .*→ let the proxy pass bodies of MEDIA_MAX_BYTES/],
      ["otherKey", "Round trip", /^failure .*it has another database/],
      ["otherSite", "Round trip", /^failure .*something else than Rookery/],
      ["redirecting", "Round trip", /^failure .*redirects to \/elsewhere → set PUBLIC_URL/],
      ["down", "Round trip", /^failure .*503 → start a front/],
      ["down", "WebSockets", /^skipped .*"Round trip"/]
    ].map(([proxy, check, expected]) => ({
      proxy: proxy as Name,
      check: check as string,
      expected: expected as RegExp
    })))(
      "judges $check with the proxy $proxy",
      ({ check, expected, proxy }) => Effect.map(through(proxy), ({ line }) => assert.match(line(check), expected))
    )

    test.effect("finds a certificate that is not trusted, and the lack of a proxy", () =>
      Effect.gen(function*() {
        const { dataDir, envOf } = yield* Site
        assert.match(
          (yield* examine(envOf("good"))).line("Round trip"),
          /^failure .*→ give the proxy a valid certificate/
        )
        assert.match((yield* examine({ DATA_DIR: dataDir })).line("Proxy headers"), /^ok .*no proxy/)
      }))

    test.effect("tells nothing to others, and its key ends with the check", () =>
      Effect.gen(function*() {
        const { dataDir, url } = yield* Site
        let key = ""
        const port = yield* listen((socket) =>
          socket.once("data", (head) => {
            key = /x-rookery-doctor: (\S+)/.exec(String(head))![1]!
            socket.destroy()
          })
        )
        yield* examine({ DATA_DIR: dataDir, PUBLIC_URL: `http://127.0.0.1:${port}` })
        assert.lengthOf(key, 43)
        // The body is never sent, so an answer shows that the front does not wait for it.
        const upload = { "content-type": "multipart/form-data; boundary=a", "content-length": "1000000" }
        const upgrade = {
          connection: "Upgrade",
          upgrade: "websocket",
          "sec-websocket-version": "13",
          "sec-websocket-key": `${"A".repeat(22)}==`
        }
        for (const headers of [{}, { [RoundTrip.keyHeader]: "guess" }, { [RoundTrip.keyHeader]: key }]) {
          assert.strictEqual(yield* statusOf(url + RoundTrip.path, "POST", { ...upload, ...headers }), 404)
          assert.strictEqual(yield* statusOf(`${url}/api/v1/streaming`, "GET", { ...upgrade, ...headers }), 401)
        }
      }))

    test.effect("does not end with 0 when it is interrupted, or when the processor is too old", () =>
      Effect.gen(function*() {
        const asked = yield* Deferred.make<void>()
        const port = yield* listen(() => Deferred.doneUnsafe(asked, Effect.void))
        const env = { DATA_DIR: yield* Program.folder }
        const doctor = yield* Program.start("rookery", ["doctor"], { ...env, SMTP_URL: `smtp://127.0.0.1:${port}` })
        yield* Deferred.await(asked)
        doctor.kill("SIGINT")
        assert.strictEqual((yield* doctor.ended).code, 130)
        assert.isEmpty(yield* filesIn(env.DATA_DIR))
        if (process.arch !== "x64") return
        const args = ["--no-enable-sse4-1", process.env["ROOKERY_PROGRAM"] ?? "cluster/src/rookery.ts", "doctor"]
        const { code, output } = yield* (yield* Program.startCommand(process.execPath, args, env)).ended
        assert.match(output, /^failure +Image processing .*x86-64-v2.*\n +→ .*CPU type host/m)
        assert.strictEqual(code, 1)
      }))

    test.effect("leaves a stopped embedded database as it is, and finds one of another version", () =>
      Effect.gen(function*() {
        const { dataDir, envOf, one } = yield* Site
        const [, build] = yield* one.says(/\nPrograms: Node .*, (PostgreSQL 18.*)\n/)
        assert.strictEqual((yield* examine(envOf("good"))).line("Postgres build"), `ok Postgres build ${build}`)
        one.kill("SIGTERM")
        yield* one.ended
        const before = yield* filesIn(dataDir)
        const { failures, line } = yield* examine(envOf("good"))
        assert.isEmpty(failures)
        assert.match(line("Embedded database"), /^ok .*not running/)
        assert.match(line("Round trip"), /^warning .*no server runs yet/)
        assert.deepStrictEqual(yield* filesIn(dataDir), before)
        yield* Effect.promise(() => writeFile(join(dataDir, "postgres", "data", "PG_VERSION"), "16\n"))
        assert.match(
          (yield* examine(envOf("good"))).line("Embedded database"),
          /^failure .*PostgreSQL 16.*→ see "A new major/
        )
      }))
  }
)
