/** Tests that a browser runs no scripts in our answers, guesses no other type for them, and shows them in no frame. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { eventually, withFront } from "../fixtures/FrontFixture.ts"
import { open, read } from "../fixtures/RawClient.ts"

const directives = ["default-src 'none'", "base-uri 'none'", "frame-ancestors 'none'"]

const isGuarded = (headers: Headers, where: string): void => {
  assert.strictEqual(headers.get("x-content-type-options"), "nosniff", where)
  const policy = headers.get("content-security-policy") ?? ""
  assert.includeMembers(policy.split("; "), directives, where)
  const type = headers.get("content-type")
  if (type !== null && type !== "text/event-stream") assert.match(type, /; charset=utf-8$/, where)
}

const html = { accept: "text/html" }

/** Sends raw bytes and returns the headers of the answer. */
const headersOf = (port: number, bytes: string) =>
  Effect.scoped(Effect.gen(function*() {
    const client = yield* open(port)
    read(client)
    client.socket.write(bytes)
    yield* eventually(Effect.sync(() => client.received.text), (text) => text.includes("\r\n\r\n"))
    const [head = ""] = client.received.text.split("\r\n\r\n", 1)
    return new Headers(head.split("\r\n").slice(1).map((line) => line.split(": ") as [string, string]))
  }))

describe("every answer", () => {
  it.live("has its exact type, runs no scripts and cannot be framed", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const { token } = yield* client.signUp("ann")
        const calls = [
          client.call("GET", "/api/v1/custom_emojis"),
          client.call("GET", "/api/v1/timelines/home", { token }),
          client.call("GET", "/api/v1/timelines/home"),
          client.call("GET", "/nowhere"),
          client.call("DELETE", "/api/v1/statuses"),
          client.call("OPTIONS", "/api/v1/statuses"),
          client.call("GET", "/health"),
          client.call("GET", "/.well-known/host-meta"),
          client.call("GET", "/avatars/missing.svg"),
          client.call("GET", "/", { headers: html }),
          client.call("GET", "/api/x"),
          client.call("GET", "/oauth/authorize", { headers: html }),
          client.call("GET", "/api/v1/streaming/user")
        ]
        for (const [i, reply] of (yield* Effect.all(calls)).entries()) {
          isGuarded(reply.headers, `call ${i}: ${reply.status}`)
        }
        const port = Number(new URL(client.base).port)
        const upgrade =
          "connection: upgrade\r\nupgrade: websocket\r\nsec-websocket-version: 13\r\nsec-websocket-key: AAAAAAAAAAAAAAAAAAAAAA==\r\n"
        const requests = [
          "nonsense\r\n\r\n",
          "GET /health HTTP/1.1\r\n\r\n",
          "GET /health HTTP/1.1\r\nhost: x\r\nexpect: nothing\r\n\r\n",
          `GET /api/v1/streaming HTTP/1.1\r\nhost: x\r\n${upgrade}\r\n`,
          `GET /api/v1/streaming/user HTTP/1.1\r\nhost: x\r\nauthorization: Bearer ${token}\r\n\r\n`
        ]
        for (const request of requests) isGuarded(yield* headersOf(port, request), request)
      })
    ))

  it.live("can be read by scripts of other sites, except pages", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const isOpen = (path: string) =>
          Effect.map(
            client.call("GET", path, { headers: html }),
            ({ headers }) => headers.get("access-control-allow-origin") === "*"
          )
        assert.isTrue(yield* isOpen("/api/v1/custom_emojis"))
        for (const page of ["/", "/api/x", "/oauth/authorize"]) assert.isFalse(yield* isOpen(page), page)
      })
    ))

  it.live("does not repeat the headers of a TRACE request", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const trace = yield* open(Number(new URL(client.base).port))
        read(trace)
        trace.socket.write("TRACE /api/v1/statuses HTTP/1.1\r\nhost: x\r\nauthorization: Bearer secret\r\n\r\n")
        yield* eventually(Effect.sync(() => trace.received.text), (text) => text.includes("\r\n\r\n"))
        assert.match(trace.received.text, /^HTTP\/1\.1 405 /)
        assert.notInclude(trace.received.text, "secret")
      }).pipe(Effect.scoped)
    ))
})
