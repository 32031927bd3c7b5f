/** What the URL of NATS means, with real servers. */
import { assert, describe, it } from "@effect/vitest"
import * as Connection from "@rookery/bus/nats/Connection"
import * as NatsServer from "@rookery/cluster/servers/NatsServer"
import * as Certificates from "@rookery/testkit/Certificates"
import { Effect } from "effect"
import { mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"

const serverWith = (...args: Array<string>) =>
  Effect.acquireRelease(
    Effect.promise(() => mkdtemp(join(tmpdir(), "rookery-nats-"))),
    (path) => Effect.promise(() => rm(path, { recursive: true, force: true }))
  ).pipe(Effect.flatMap((folder) => NatsServer.start({ folder, args })))

/** Returns "connected", or the error. */
const outcome = (url: string, more: Partial<Connection.ConnectionOptions> = {}) =>
  Connection.make({ url, name: "test", ...more }, String).pipe(
    Effect.match({ onSuccess: () => "connected", onFailure: (error) => error }),
    Effect.scoped
  )

describe("the URL of NATS", () => {
  it.live("refuses a server without TLS if it starts with tls:", () =>
    Effect.scoped(Effect.gen(function*() {
      const { port, url } = yield* serverWith()
      assert.strictEqual(yield* outcome(url), "connected")
      assert.include(yield* outcome(`tls://127.0.0.1:${port}`), "does not support 'tls'")
      assert.include(yield* outcome(`${url},tls://127.0.0.1:${port}`), "does not support 'tls'")
      // As the links between datacenters log in.
      assert.include(yield* outcome(`tls://127.0.0.1:${port}`, { user: "a", password: "b" }), "does not support 'tls'")
    })))

  it.live("needs a trusted certificate for its host", () =>
    Effect.scoped(Effect.gen(function*() {
      const authority = yield* Certificates.makeAuthority
      const serverFor = (name: string) =>
        Effect.flatMap(
          authority.issue(name),
          (own) => serverWith("--tls", "--tlscert", own.certFile, "--tlskey", own.keyFile)
        )
      const [right, wrong] = [yield* serverFor("127.0.0.1"), yield* serverFor("other.example")]
      assert.include(yield* outcome(`tls://127.0.0.1:${right.port}`), "unable to verify")
      yield* Certificates.trust(authority)
      assert.strictEqual(yield* outcome(`tls://127.0.0.1:${right.port}`), "connected")
      assert.include(yield* outcome(`tls://127.0.0.1:${wrong.port}`), "does not match")
    })))

  it.live("may have a token", () =>
    Effect.scoped(Effect.gen(function*() {
      const { port } = yield* serverWith("--auth", "s3cr3t")
      assert.strictEqual(yield* outcome(`nats://s3cr3t@127.0.0.1:${port}`), "connected")
      assert.include(yield* outcome(`nats://wrong@127.0.0.1:${port}`), "Authorization Violation")
    })))

  it.live("may have a user without a password", () =>
    Effect.scoped(Effect.gen(function*() {
      const { port } = yield* serverWith("--user", "rookery")
      assert.strictEqual(yield* outcome(`nats://rookery@127.0.0.1:${port}`), "connected")
    })))

  it.live("may have any password, and several servers of which some are down", () =>
    Effect.scoped(Effect.gen(function*() {
      const password = "a:b@c,d/e#f%"
      const { port } = yield* serverWith("--user", "rookery", "--pass", password)
      const down = yield* Effect.scoped(Effect.map(serverWith(), (server) => server.port))
      for (const url of [
        `nats://rookery:${password}@127.0.0.1:${port}`,
        `nats://rookery:${encodeURIComponent(password)}@127.0.0.1:${port}/`,
        `nats://rookery:${password}@127.0.0.1:${down},127.0.0.1:${port}`,
        `nats://rookery:${password}@127.0.0.1:${down},nats://127.0.0.1:${port}`,
        `nats://127.0.0.1:${down}, nats://rookery:${password}@127.0.0.1:${port}`
      ]) assert.strictEqual(yield* outcome(url), "connected", url)
      assert.include(yield* outcome(`nats://rookery:a@127.0.0.1:${port}`), "Authorization Violation")
    })))
})
