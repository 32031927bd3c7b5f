/** What a connection sends to Redis by itself. */
import { assert, inject, it } from "@effect/vitest"
import { eventually } from "@rookery/testkit/runner/Waiting"
import { Effect, Redacted } from "effect"
import { once } from "node:events"
import { type AddressInfo, connect, createServer } from "node:net"
import { pipeline } from "node:stream"
import * as Connection from "../../src/redis/Connection.ts"

it.live("does not ask for maintenance notifications, with which a managed Redis could redirect it", () =>
  Effect.gen(function*() {
    const url = new URL(inject("redisUrl"))
    const { hostname, port } = url
    let sent = ""
    const proxy = createServer((client) => {
      pipeline(client, connect(Number(port), hostname), client, () => {})
      client.on("data", (bytes) => sent += bytes.toString())
    })
    yield* Effect.addFinalizer(() => Effect.sync(() => proxy.close()))
    yield* Effect.promise(() => once(proxy.listen(0, "127.0.0.1"), "listening"))
    url.host = `127.0.0.1:${(proxy.address() as AddressInfo).port}`
    const redis = yield* Connection.acquire({ url: Redacted.make(url.href) })
    yield* eventually(Effect.sync(() => redis.status), (status) => status === "ready")
    assert.match(sent, /hello/i)
    assert.notMatch(sent, /maint_notifications/i)
  }).pipe(Effect.scoped))
