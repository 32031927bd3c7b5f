/** The round trip through a load balancer that also has the fronts of other cells. */
import { assert, layer } from "@effect/vitest"
import type * as RoundTrip from "@rookery/domain/instance/RoundTrip"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Context, Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"
import { createServer } from "node:http"
import { buffer } from "node:stream/consumers"
import { inject } from "vitest"
import { LOCK } from "../../src/dependencies/DatabaseLock.ts"
import { ok } from "../../src/doctor/Check.ts"
import * as PostgresChecks from "../../src/doctor/PostgresChecks.ts"
import * as PublicUrlChecks from "../../src/doctor/PublicUrlChecks.ts"
import * as RunChecks from "../../src/doctor/RunChecks.ts"

class DatabaseUrl extends Context.Service<DatabaseUrl, string>()("DatabaseUrl") {}

/** A database with the lock of a member of a cluster. */
const served = Layer.effect(
  DatabaseUrl,
  Effect.gen(function*() {
    const url = yield* TestCluster.database(inject("postgresUrl"))
    const sql = Context.get(yield* Layer.build(TestCluster.stores(url, "doctor tests")), SqlClient.SqlClient)
    yield* (yield* sql.reserve).executeValues(`SELECT pg_advisory_lock_shared(${LOCK})::text`, [])
    return url
  })
)

const uploadBytesMax = 4_096

/** `frontOf` chooses the front for the nth request. A front of another cell "resets" at a large body, which a proxy may report as "502". */
const examine = Effect.fnUntraced(
  function*(others: number, frontOf: (n: number) => "own" | "other" | "resets" | "502") {
    let requests = 0
    const answer = async (request, response) => {
      const front = frontOf(++requests)
      const isLarge = Number(request.headers["content-length"]) > uploadBytesMax
      if (front === "resets" && isLarge) return request.destroy()
      if (front === "502" && isLarge) return response.writeHead(502).end()
      if (front !== "own") return response.writeHead(404, { "x-request-id": "1" }).end('{"error":"Not found"}')
      const seen: RoundTrip.Seen = {
        version: "1",
        publicUrl: url,
        peer: { address: "127.0.0.1", port: request.socket.remotePort!, isTrusted: false },
        client: "127.0.0.1",
        forwardedFor: [],
        forwardedProto: null,
        uploadBytesMax,
        uploadBytes: (await buffer(request)).filter((byte) => byte === 0).length
      }
      return response.end(JSON.stringify(seen))
    }
    const server = createServer((request, response) => void answer(request, response)).on(
      "upgrade",
      (_, socket) =>
        socket.resume().end(
          frontOf(++requests) === "own"
            ? "HTTP/1.1 101 Switching Protocols\r\nconnection: upgrade\r\nupgrade: websocket\r\n\r\n\x88\x00"
            : 'HTTP/1.1 401 Unauthorized\r\nx-request-id: 1\r\n\r\n{"error":"The access token is invalid"}',
          "latin1"
        )
    )
    yield* Effect.addFinalizer(() => Effect.sync(() => server.close()))
    yield* Effect.callback<void>((resume) => void server.listen(0, "127.0.0.1", () => resume(Effect.void)))
    const url = `http://127.0.0.1:${server.address().port}`
    const pooler = { name: PostgresChecks.poolerName, run: Effect.succeed(ok("none")), advise: () => "" }
    const checks = PublicUrlChecks.make(url, true, yield* DatabaseUrl, others)
    const results = yield* Effect.all(yield* RunChecks.start([[pooler], checks], 10_000))
    const lines = Object.fromEntries(results.map(({ message, name, status }) => [name, `${status} ${message}`]))
    return { lines, requests }
  },
  Effect.scoped
)

layer(served, { excludeTestServices: true })("the round trip", (it) => {
  it.effect("of a cell repeats each request until a front of this cell gets it", () =>
    Effect.gen(function*() {
      const { lines } = yield* examine(3, (n) => (["own", "other", "resets", "502"] as const)[n % 4]!)
      for (const name of ["Round trip", "WebSockets", "Large uploads"]) assert.match(lines[name], /^ok /, name)
    }))

  it.effect("of a cell warns if only other fronts answer", () =>
    Effect.gen(function*() {
      const { lines } = yield* examine(1, () => "other")
      assert.match(lines["Round trip"], /^warning .*another cell/)
      assert.strictEqual(lines["WebSockets"], "skipped no front of this database was reached")
    }))

  it.effect("of a cell fails if the proxy drops upgrades, which all fronts then refuse", () =>
    Effect.gen(function*() {
      const { lines } = yield* examine(1, (n) => n === 1 ? "own" : "other")
      assert.strictEqual(lines["WebSockets"], "failure an upgrade got status 401 and no WebSocket")
    }))

  it.effect("of a single server fails at the first answer from another database", () =>
    Effect.gen(function*() {
      const { lines, requests } = yield* examine(0, () => "other")
      assert.match(lines["Round trip"], /^failure .*it has another database/)
      assert.strictEqual(requests, 1)
    }))
})
