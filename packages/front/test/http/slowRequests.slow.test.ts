/** Tests the log of slow requests, and the slowest routes on the page for the cluster. */
import { assert, it } from "@effect/vitest"
import * as Logs from "@rookery/observe/Logs"
import * as SlowRoutes from "@rookery/observe/slow/SlowRoutes"
import * as Waits from "@rookery/observe/slow/Waits"
import { Effect, Fiber } from "effect"
import { SqlClient } from "effect/sql"
import * as Answer from "../../src/http/Answer.ts"
import * as Route from "../../src/http/Route.ts"
import { eventually, withFront } from "../fixtures/FrontFixture.ts"
import * as Moderators from "../fixtures/Moderators.ts"
import * as RawClient from "../fixtures/RawClient.ts"
import { withLog } from "../fixtures/WithLog.ts"

const linesOf = (logged, route: string) =>
  logged(Logs.names.requestSlow).map(({ annotations }) => annotations).filter((line) => line.route === route)

/** The first sample of a request may come before its first wait, so `other` is left out. */
const waitsOf = (line) => ["postgres", "runners", "cells"].filter((place) => line[place] >= line.millis / 4)

it.live(
  "a slow request is logged with what it waited for, also through caches and batches",
  () =>
    withLog((logged) =>
      withFront(
        Effect.fnUntraced(function*(client) {
          const sql = yield* SqlClient.SqlClient
          const [mona, ann] = [yield* Moderators.make(client), yield* client.signUp("ann")]
          const whileLocked = Effect.fnUntraced(function*(table: string, route: string, request) {
            const fiber = yield* sql.withTransaction(Effect.gen(function*() {
              yield* sql`LOCK TABLE ${sql(table)}`
              return yield* Effect.tap(Effect.forkDetach(request), Effect.sleep(900))
            }))
            const { headers } = yield* Fiber.join(fiber)
            const isOwn = ({ requestId }) => requestId === headers.get("x-request-id")
            return yield* eventually(
              Effect.sync(() => linesOf(logged, route).find(isOwn)),
              (line) => line !== undefined
            )
          })

          // The process keeps its last 1,000 slow requests, also those of other test files.
          const spent = Object.fromEntries(Waits.places.map((place) => [place, 0]))
          for (let n = 0; n < 1_000; n++) SlowRoutes.add({ route: "earlier", millis: 0, spent })
          const lists = yield* whileLocked("lists", "/api/v1/lists", client.call("GET", "/api/v1/lists", ann))
          assert.deepInclude(lists, { method: "GET", status: 200 })
          assert.deepStrictEqual(waitsOf(lists), ["postgres"])
          assert.closeTo(lists.front + lists.postgres + lists.other, lists.millis, 3)
          const unknown = client.call("GET", "/api/v1/statuses/115223410382938112", ann)
          assert.deepStrictEqual(waitsOf(yield* whileLocked("posts", "/api/v1/statuses/:id", unknown)), ["postgres"])
          const posting = client.call("POST", "/api/v1/statuses", { ...ann, json: { status: "Hello" } })
          assert.deepStrictEqual(waitsOf(yield* whileLocked("outbox", "/api/v1/statuses", posting)), ["runners"])

          const { details } = yield* client.ok("GET", "/api/x/admin/cluster", mona)
          const shown = details.processes[0].figures.slow_routes.find(({ route }) => route === "GET /api/v1/lists")
          assert.deepInclude(shown, { requests: 1, seconds_max: lists.millis / 1_000 })
          assert.closeTo(shown.seconds.postgres, lists.postgres / 1_000, 0.001)
        }),
        { settings: { slowRequestMillis: 300 } }
      )
    ),
  60_000
)

it.live(
  "a busy event loop counts for the front, a slow upload for nobody, and the lines are bounded",
  () =>
    withLog((logged) =>
      Effect.gen(function*() {
        const route = (method, path, work) =>
          Route.route(method, path, Route.open, () => Effect.as(work, Answer.json({})))
        const block = Effect.sync(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_500))
        const { base, port } = yield* RawClient.serve([
          route("GET", "/busy", Waits.on("postgres")(Effect.andThen(Effect.sleep(150), block))),
          route("POST", "/upload", Effect.void),
          route("POST", "/far", Waits.on("cells")(Effect.sleep(1_100)))
        ], {})
        const send = (method, path) => Effect.promise(async () => (await fetch(base + path, { method })).text())

        yield* send("GET", "/busy")
        assert.isAtLeast(linesOf(logged, "/busy")[0].front, 1_300)

        const uploader = yield* RawClient.open(port)
        RawClient.read(uploader)
        uploader.socket.write(`${RawClient.post("/upload", 2)}{`)
        yield* Effect.sleep(1_300)
        // The delays of the samples add up during a long upload.
        yield* Effect.andThen(block, Effect.sleep(200))
        uploader.socket.write("}")
        yield* eventually(Effect.sync(() => RawClient.statuses(uploader)), (all) => all.includes("200"))
        assert.isEmpty(linesOf(logged, "/upload"))

        yield* Effect.replicateEffect(send("POST", "/far"), 25, { concurrency: "unbounded" })
        const far = linesOf(logged, "/far")
        assert.isAtMost(far.length, 19)
        assert.deepStrictEqual(waitsOf(far[0]), ["cells"])
      }).pipe(Effect.scoped)
    ),
  60_000
)
