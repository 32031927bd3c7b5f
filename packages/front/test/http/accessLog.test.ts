/** Tests request ids and the access log. */
import { assert, describe, it } from "@effect/vitest"
import * as Logs from "@rookery/observe/Logs"
import * as Tracing from "@rookery/observe/Tracing"
import { Effect, Tracer } from "effect"
import { SqlClient } from "effect/sql"
import { once } from "node:events"
import { WebSocket } from "ws"
import { eventually, type Reply, withFront } from "../fixtures/FrontFixture.ts"
import { type Line, withLog } from "../fixtures/WithLog.ts"

const idOf = ({ headers }: Reply): string => headers.get("x-request-id")!

/** Waits for the line of a request, and returns its details. */
const lineOf = (logged: (message: string) => ReadonlyArray<Line>, id: string, message: string = Logs.names.request) =>
  eventually(
    Effect.sync(() => logged(message).filter(({ annotations }) => annotations["requestId"] === id)),
    (lines) => lines.length === 1
  ).pipe(
    Effect.map(([line]) => line!.annotations)
  )

const openSocket = (url: string) =>
  Effect.promise(async (): Promise<string> => {
    const socket = new WebSocket(url)
    const [[answer]] = await Promise.all([once(socket, "upgrade"), once(socket, "open")])
    socket.close()
    return answer.headers["x-request-id"]
  })

describe("the access log", () => {
  it.live("has each request under the id of its answer, and no secrets", () =>
    withLog((logged) =>
      withFront((client) =>
        Effect.gen(function*() {
          yield* Tracing.start(Tracer.nativeTracer, 0)
          const { id, token } = yield* client.signUp("ann")
          const send = (...call: Parameters<typeof client.call>) =>
            Effect.flatMap(client.call(...call), (reply) => lineOf(logged, idOf(reply)))
          const forged = {
            "x-request-id": "chosen-by-client",
            traceparent: `00-${"1".repeat(32)}-${"2".repeat(16)}-01`
          }
          yield* client.call("GET", "/health")
          assert.deepInclude(
            yield* send("GET", `/api/v1/accounts/${id}/statuses?access_token=${token}`, { headers: forged }),
            {
              method: "GET",
              route: "/api/v1/accounts/:id/statuses",
              id,
              status: 200,
              account: id,
              address: "127.0.0.1"
            }
          )
          assert.deepInclude(yield* send("GET", `/no/such/${token}`), { route: "none", status: 404 })
          assert.deepInclude(yield* send("GET", `/api/v1/statuses/${token}`), { status: 404 })
          assert.deepInclude(yield* send("OPTIONS", "/api/v1/statuses"), { status: 204 })
          assert.deepInclude(yield* send("GET", "/api/v1/streaming/user"), { route: "stream", status: 401 })
          const upgrade = yield* openSocket(`${client.base}/api/v1/streaming?access_token=${token}`)
          assert.deepInclude(yield* lineOf(logged, upgrade), { route: "stream", status: 101, account: id })
          const all = JSON.stringify(logged(Logs.names.request))
          for (const text of [token, "correct horse", "chosen-by-client", "traceId", "/health"]) {
            assert.notInclude(all, text)
          }
        }), { settings: { accessLog: "all" } })
    ))

  it.live("can have only errors, keeps the ids of a trusted proxy, and leads to the cause of a failure", () =>
    withLog((logged) =>
      withFront((client) =>
        Effect.gen(function*() {
          const sql = yield* SqlClient.SqlClient
          const { token } = yield* client.signUp("ann")
          const ask = (id: string) =>
            Effect.map(client.call("GET", "/api/v1/lists", { token, headers: { "x-request-id": id } }), idOf)
          assert.match(yield* ask("not an id status=200"), /^[0-9a-f-]{36}$/)
          yield* sql`ALTER TABLE lists RENAME TO broken`
          assert.strictEqual(yield* ask("from-the-proxy"), "from-the-proxy")
          assert.deepInclude(yield* lineOf(logged, "from-the-proxy"), { status: 503 })
          yield* lineOf(logged, "from-the-proxy", Logs.names.requestFailed)
          assert.lengthOf(logged(Logs.names.request), 1)
        }), { settings: { accessLog: "errors", trustedProxies: ["127.0.0.1"] } })
    ))
})
