/** Tests rate limits over HTTP. */
import { assert, describe, it } from "@effect/vitest"
import * as RequestLimits from "@rookery/domain/admission/RequestLimits"
import * as Logs from "@rookery/observe/Logs"
import * as RateLimitsRedis from "@rookery/store/admission/RateLimitsRedis"
import { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { Effect, Fiber, Logger, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { hash, randomBytes } from "node:crypto"
import { request } from "node:http"
import { inject, vi } from "vitest"
import { withDatacenters } from "../fixtures/DatacentersFixture.ts"
import { type Call, type Client, type Reply, withFront, withFronts } from "../fixtures/FrontFixture.ts"
import * as Streams from "../fixtures/Streams.ts"

/** Options with only these limits. */
const only = (limits: Partial<Record<RequestLimits.LimitName, number>>, more: object = {}) => ({
  trustedProxies: ["127.0.0.1"],
  rateLimits: {
    ...RequestLimits.none,
    ...Object.fromEntries(Object.entries(limits).map(([name, limit]) => [name, { limit, windowSeconds: 600 }]))
  },
  ...more
})

const from = (address: string): Call => ({ headers: { "x-forwarded-for": address } })

const repeat = (times: number, call: Effect.Effect<Reply>) => Effect.forEach(Array.from({ length: times }), () => call)
const statusesOf = (replies: ReadonlyArray<Reply>) => replies.map(({ status }) => status)
const leftOf = (replies: ReadonlyArray<Reply>) => replies.map(({ headers }) => headers.get("x-ratelimit-remaining"))

const me = (client: Client, token: string, more: Call = {}) =>
  client.call("GET", "/api/v1/accounts/verify_credentials", { token, ...more })

/** The status of an answer that comes before the body was sent. */
const statusBeforeBody = (client: Client, path: string, headers: Record<string, string>) =>
  Effect.callback<number | undefined>((resume) => {
    const sent = request(client.base + path, {
      method: "POST",
      headers: { "content-type": "application/json", "content-length": "1000", ...headers }
    })
    sent.on("response", (response) => {
      resume(Effect.succeed(response.statusCode))
      sent.destroy()
    })
    sent.on("error", () => resume(Effect.succeed(undefined)))
    sent.flushHeaders()
    return Effect.sync(() => sent.destroy())
  })

describe("requests of a person", () => {
  it.live(
    "are counted by account for each class of route, and get headers with the requests left",
    () =>
      withFront((client) =>
        Effect.gen(function*() {
          const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
          yield* me(client, ann.token)
          const replies = yield* repeat(3, me(client, ann.token))
          assert.deepStrictEqual(statusesOf(replies), [200, 429, 429])
          assert.deepStrictEqual(leftOf(replies), ["0", "0", "0"])
          const refused = replies[1]!
          assert.deepStrictEqual(refused.body, { error: "Too many requests" })
          assert.strictEqual(refused.headers.get("x-ratelimit-limit"), "3")
          const reset = Date.parse(refused.headers.get("x-ratelimit-reset")!)
          const wait = Number(refused.headers.get("retry-after"))
          assert.isTrue(
            wait > 590 && wait <= 600 && Math.abs(reset - Date.now() - wait * 1_000) < 5_000,
            `${wait} s, ${reset}`
          )
          assert.deepStrictEqual(leftOf([yield* me(client, bob.token)]), ["1"])
          yield* client.post(ann, "writing is another class")
          const missing = yield* client.call("GET", "/api/v1/statuses/7", { token: bob.token })
          assert.deepStrictEqual([missing.status, ...leftOf([missing])], [404, "0"])
        }), { settings: only({ read: 3 }) }),
    30_000
  )

  it.live(
    "are counted by app too, so that one app cannot use up the account's requests",
    () =>
      withFront((client) =>
        Effect.gen(function*() {
          const ann = yield* client.signUp("ann")
          const { client_id, client_secret } = yield* client.register()
          const form = { grant_type: "password", client_id, client_secret, username: "ann", password: "correct horse" }
          const other = (yield* client.ok("POST", "/oauth/token", { form })).access_token
          assert.deepStrictEqual(statusesOf(yield* repeat(3, me(client, ann.token))), [200, 429, 429])
          assert.deepStrictEqual(statusesOf(yield* repeat(3, me(client, other))), [200, 200, 429])
        }), { settings: only({ app: 2 }) }),
    30_000
  )

  it.live(
    "are refused before the body is sent, once the account is over a limit",
    () =>
      withFront((client) =>
        Effect.gen(function*() {
          const ann = yield* client.signUp("ann")
          yield* client.post(ann, "one")
          const post = client.call("POST", "/api/v1/statuses", { token: ann.token, json: { status: "two" } })
          assert.strictEqual((yield* post).status, 429)
          assert.strictEqual(
            yield* statusBeforeBody(client, "/api/v1/statuses", { authorization: `Bearer ${ann.token}` }),
            429
          )
          // The server finds a token in the body only after it has read the body.
          const inBody = yield* client.call("POST", "/api/v1/statuses", {
            json: { access_token: ann.token, status: "three" }
          })
          assert.strictEqual(inBody.status, 429)
        }), { settings: only({ post: 1 }) }),
    30_000
  )

  it.live("cannot open more streams than the limit", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        yield* Streams.socket(client.base, "/api/v1/streaming?stream=user", { token: ann.token })
        yield* Streams.serverSent(client.base, "/api/x/stream", ann.token)
        const refused = [
          yield* Effect.flip(Streams.socket(client.base, "/api/v1/streaming?stream=user", { token: ann.token })),
          yield* Effect.flip(Streams.serverSent(client.base, "/api/v1/streaming/user", ann.token))
        ]
        for (const { message } of refused) assert.include(message, "429")
      }).pipe(Effect.scoped), { settings: only({ stream: 2 }) }), 30_000)
})

describe("requests without a person's token", () => {
  const instance = (client: Client, address: string) => client.call("GET", "/api/v1/instance", from(address))

  it.live("are counted by address; an IPv6 /64 network is one address", () =>
    withFront((client) =>
      Effect.gen(function*() {
        assert.deepStrictEqual(statusesOf(yield* repeat(3, instance(client, "203.0.113.1"))), [200, 200, 429])
        const network = ["2001:db8:0:1::1", "2001:db8:0:1::2", "2001:db8:0:1:3::", "2001:db8:0:2::1"]
        assert.deepStrictEqual(statusesOf(yield* Effect.forEach(network, (address) => instance(client, address))), [
          200,
          200,
          429,
          200
        ])
        assert.deepStrictEqual(statusesOf(yield* repeat(3, client.call("GET", "/health", from("203.0.113.1")))), [
          200,
          200,
          200
        ])
      }), { settings: only({ anonymous: 2 }) }))

  it.live("are counted by address if the proxy adds the port", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const senders = ["203.0.113.1:1", "203.0.113.2:1", "[2001:db8::1]:1", "203.0.113.1:2"]
        const replies = yield* Effect.forEach(senders, (address) => instance(client, address))
        assert.deepStrictEqual(statusesOf(replies), [200, 200, 200, 429])
      }), { settings: only({ anonymous: 1 }) }))

  it.live("do not use up the requests of logged-in people at the same address", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const { headers } = from("203.0.113.1")
        const ann = yield* client.signUp("ann")
        assert.deepStrictEqual(statusesOf(yield* repeat(3, instance(client, "203.0.113.1"))), [200, 200, 429])
        assert.deepStrictEqual(statusesOf(yield* repeat(3, me(client, ann.token, { headers: headers! }))), [
          200,
          200,
          200
        ])
      }), { settings: only({ anonymous: 2 }) }))

  it.live("are refused before the body is sent: sign-ups, log-ins and new apps", () =>
    withFront((client) =>
      Effect.gen(function*() {
        for (const path of ["/api/v1/apps", "/oauth/token", "/oauth/authorize", "/api/v1/accounts"]) {
          const headers = from(`203.0.113.${path.length}`).headers!
          const malformed = yield* repeat(
            2,
            client.call("POST", path, { raw: "{", headers: { ...headers, "content-type": "application/json" } })
          )
          assert.deepStrictEqual(statusesOf(malformed), [400, 429], path)
          assert.strictEqual(yield* statusBeforeBody(client, path, headers), 429, path)
        }
      }), { settings: only({ "sign-up": 1, "log-in": 1, "new-app": 1 }) }))

  it.live.each([[RequestLimits.defaults.app, "1500"], [{ ...RequestLimits.defaults.app }, "300"]])(
    "of the web app count for the limit of a token only if the operator has set it",
    ([app, limit]) =>
      withFront(
        Effect.fnUntraced(function*(client) {
          const [oauth, ann] = [yield* OAuthStore, yield* client.signUp("ann")]
          const sql = yield* SqlClient.SqlClient
          const token = "w".repeat(ann.token.length)
          yield* sql`
            INSERT INTO oauth_tokens (token_hash, app_id, account, scopes, created_at)
            VALUES (${hash("sha256", token, "hex")}, ${(yield* oauth.appByClientId("web"))!.id}, ${
              BigInt(ann.id)
            }, 'read', now())`
          const replies = [yield* me(client, token), yield* me(client, ann.token)]
          assert.deepStrictEqual(replies.map(({ headers }) => headers.get("x-ratelimit-limit")), [limit, "300"])
        }),
        { settings: { rateLimits: { ...RequestLimits.defaults, app } } }
      )
  )

  it.live("get no rate limit headers in answers that shared caches may store", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const path = `/api/v1/accounts/${ann.id}`
        const [open, own] = [yield* client.call("GET", path), yield* client.call("GET", path, { token: ann.token })]
        assert.include(open.headers.get("cache-control"), "public")
        assert.deepStrictEqual([open, own].map(({ headers }) => headers.get("x-ratelimit-limit")), [null, "1500"])
      }), { settings: { rateLimits: { ...RequestLimits.defaults, app: undefined } } }))
})

describe("a proxy that is missing in TRUSTED_PROXIES", () => {
  it.live("counts as one address for all its clients, and the log says so once", () => {
    const lines: Array<unknown> = []
    const logger = Logger.make(({ message }) => void lines.push(...[message].flat()))
    return withFront((client) =>
      Effect.gen(function*() {
        const replies = yield* Effect.forEach(
          [1, 2, 3, 4],
          (host) => client.call("GET", "/api/v1/instance", from(`203.0.113.${host}`))
        )
        assert.deepStrictEqual(statusesOf(replies), [200, 429, 429, 429])
        assert.deepStrictEqual(lines.filter((line) => line === Logs.names.proxyNotTrusted).length, 1)
      }), { settings: only({ anonymous: 1 }, { trustedProxies: [] }) }).pipe(Effect.provide(Logger.layer([logger])))
  })
})

describe("wrong tokens", () => {
  it.live("are limited for each address, and people at that address stay logged in", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const address = from("203.0.113.1")
        assert.strictEqual((yield* me(client, ann.token, address)).status, 200)
        const lookUps = vi.spyOn(yield* OAuthStore, "callers")
        const guess = Effect.suspend(() => me(client, randomBytes(32).toString("base64url"), address))
        assert.deepStrictEqual(statusesOf(yield* repeat(5, guess)), [401, 401, 401, 429, 429])
        assert.strictEqual(lookUps.mock.calls.length, 4, "the first token over the limit is the last look-up")
        // Tokens are cached for only 1 ms, so each request reads the store.
        assert.deepStrictEqual(statusesOf(yield* repeat(3, me(client, ann.token, address))), [200, 200, 200])
      }), { settings: only({ "wrong-token": 3 }), limits: { tokenMillis: 1 } }))

  it.live("count in any form, and the front parses no body for them", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const tokens = ["Bearer x", "Basic x", `Bearer ${"x".repeat(300)}`, "Bearer x"]
        const replies = yield* Effect.forEach(
          tokens,
          (authorization) =>
            client.call("POST", "/api/v1/statuses", {
              raw: "{",
              headers: { authorization, "content-type": "application/json" }
            })
        )
        assert.deepStrictEqual(statusesOf(replies), [401, 401, 401, 429])
      }), { settings: only({ "wrong-token": 3 }) }))
})

describe("a client over a limit", () => {
  it.live("waits for each 429, so that a flood costs the server little", () =>
    withFront((client) =>
      Effect.gen(function*() {
        yield* repeat(2, client.call("GET", "/nowhere"))
        const order: Array<string> = []
        const ask = (path: string) =>
          Effect.map(client.call("GET", path), ({ status }) => void order.push(`${path} ${status}`))
        const refused = yield* Effect.forkChild(ask("/nowhere"), { startImmediately: true })
        yield* Effect.all([ask("/health"), ask("/health"), ask("/health")])
        yield* Fiber.join(refused)
        assert.deepStrictEqual(order, ["/health 200", "/health 200", "/health 200", "/nowhere 429"])
      }), { settings: only({ address: 1 }, { trustedProxies: [] }) }))
})

describe("exempt clients", () => {
  it.live("have no limits: accounts by name or id, and addresses", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob] = [yield* client.signUp("Ann"), yield* client.signUp("bob")]
        assert.deepStrictEqual(statusesOf(yield* repeat(3, me(client, ann.token))), [200, 200, 200])
        assert.deepStrictEqual(statusesOf(yield* repeat(3, me(client, bob.token))), [200, 429, 429])
        assert.deepStrictEqual(statusesOf(yield* repeat(3, me(client, bob.token, from("192.0.2.9")))), [200, 200, 200])
      }), { settings: only({ read: 2, app: 2 }, { exemptAccounts: ["ann"], exemptAddresses: ["192.0.2.0/24"] }) }))
})

describe("fronts of one cluster", () => {
  it.live("count together through Redis", () => {
    const rateLimits = RateLimitsRedis.layer({
      url: Redacted.make(inject("redisUrl")),
      keyPrefix: `test ${randomBytes(6).toString("hex")} `
    })
    return withFronts(2, ([one, two]) =>
      Effect.gen(function*() {
        const ann = yield* one!.signUp("ann")
        yield* me(one!, ann.token)
        const turns = [two!, one!, two!, one!, two!]
        assert.deepStrictEqual(statusesOf(yield* Effect.forEach(turns, (client) => me(client, ann.token))), [
          200,
          200,
          429,
          429,
          429
        ])
      }), { settings: only({ read: 4 }), rateLimits })
  }, 30_000)
})

describe("requests that another datacenter forwards", () => {
  it.live(
    "count once for their account and for the client's own address",
    () =>
      withDatacenters(({ all: [east, west] }) =>
        Effect.gen(function*() {
          const ann = yield* east!.client.signUp("ann")
          const read = (host: number) => me(west!.client, ann.token, from(`203.0.113.${host}`))
          // The account may read 7 times, one of which its sign-up took. Each address may ask 4 times.
          const replies = yield* Effect.forEach([1, 1, 1, 2, 2, 2, 3], read)
          assert.deepStrictEqual(statusesOf(replies), [200, 200, 200, 200, 200, 200, 429])
          assert.deepStrictEqual(leftOf(replies), ["3", "2", "1", "2", "1", "0", "0"])
          // The other datacenter counted three requests of the first address.
          assert.deepStrictEqual(
            statusesOf(yield* repeat(2, east!.client.call("GET", "/api/v1/instance", from("203.0.113.1")))),
            [200, 429]
          )
        }), only({ read: 7, address: 4 })),
    60_000
  )

  it.live(
    "show only the limits of the other datacenter, even if only the body named that datacenter",
    () =>
      withDatacenters(({ all: [, west] }) =>
        Effect.gen(function*() {
          const form = {
            grant_type: "authorization_code",
            code: `0.${"x".repeat(43)}`,
            client_id: "nobody",
            client_secret: "x"
          }
          const replies = yield* repeat(2, west!.client.call("POST", "/oauth/token", { form }))
          assert.deepStrictEqual([statusesOf(replies), leftOf(replies)], [[401, 401], ["4", "3"]])
        }), only({ "log-in": 5 })),
    60_000
  )
})
