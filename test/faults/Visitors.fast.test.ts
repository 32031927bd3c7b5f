import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { once } from "node:events"
import { WebSocketServer } from "ws"
import * as Visitors from "./Visitors.ts"

it.live("a visitor opens a stream again after 503, and names any other refusal", () =>
  Effect.gen(function*() {
    const refusals = [500, 503]
    const verifyClient = (_, answer) => answer(refusals.length === 0, refusals.shift())
    const server = new WebSocketServer({ host: "127.0.0.1", port: 0, verifyClient })
    yield* Effect.addFinalizer(() => Effect.sync(() => server.close()))
    yield* Effect.promise(() => once(server, "listening"))
    const listen = Visitors.listen({ token: "t", answers: new Map() }, `http://127.0.0.1:${server.address().port}`)
    assert.include((yield* Effect.flip(listen)).message, "500")
    yield* listen
    assert.strictEqual(server.clients.size, 1)
  }))
