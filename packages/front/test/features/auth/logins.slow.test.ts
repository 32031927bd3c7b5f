/** Tests that guessing passwords is limited, and does not keep others from logging in. */
import { assert, describe, inject, it } from "@effect/vitest"
import * as RateLimitsRedis from "@rookery/store/admission/RateLimitsRedis"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect, Fiber, Redacted } from "effect"
import { randomBytes } from "node:crypto"
import { type Client, type Options, type Reply, withFront, withFronts } from "../../fixtures/FrontFixture.ts"

const right = "correct horse"

/** An app that logs people in with the password grant, from an address that a trusted proxy reports. */
const makeLogIn = (client: Client) =>
  Effect.map(
    client.register(),
    (app) => (username: string, password: string, from?: string, at = client) =>
      at.call("POST", "/oauth/token", {
        form: {
          grant_type: "password",
          client_id: app.client_id,
          client_secret: app.client_secret,
          username,
          password
        },
        ...(from === undefined ? {} : { headers: { "x-forwarded-for": from } })
      })
  )

const statuses = <E>(calls: ReadonlyArray<Effect.Effect<{ readonly status: number }, E>>) =>
  Effect.map(Effect.all(calls), (replies) => replies.map(({ status }) => status))

const repeat = <A>(value: A, times: number) => Array.from({ length: times }, () => value)

/** Options for fronts behind a trusted proxy, which share their counts through Redis. */
const behindProxy = (limits: NonNullable<Options["limits"]>): Options => ({
  limits,
  rateLimits: RateLimitsRedis.layer({
    url: Redacted.make(inject("redisUrl")),
    keyPrefix: `test ${randomBytes(6).toString("hex")} `
  }),
  settings: { trustedProxies: ["127.0.0.1", "10.0.0.0/8"] }
})

/** Opens the log-in page in a browser with this address. */
const pageOf = (client: Client, from: string) =>
  Effect.gen(function*() {
    const app = yield* client.register()
    const ask = new URLSearchParams({
      client_id: app.client_id,
      response_type: "code",
      redirect_uri: "urn:ietf:wg:oauth:2.0:oob"
    })
    const browser = makeBrowser(client.base, { "x-forwarded-for": from })
    const logIn = (password: string) =>
      Effect.flatMap(
        browser.visit(`/oauth/authorize?${ask.toString()}&force_login=true`),
        (page) => browser.press(page, "log_in", { username: "ann", password })
      )
    return { browser, logIn }
  })

const places = (count: number) => Array.from({ length: count }, (_, n) => `203.0.113.${n + 1}`)

describe("log-ins", () => {
  it.live("succeed while the queue for sign-ups is full", () =>
    withFront((client) =>
      Effect.gen(function*() {
        yield* client.signUp("ann")
        const logIn = yield* makeLogIn(client)
        const token = yield* client.appToken()
        const answered: Array<number> = []
        const signUp = (username: string) =>
          Effect.map(
            client.call("POST", "/api/v1/accounts", {
              token,
              form: { username, email: `${username}@a.example`, password: right, agreement: "1" }
            }),
            ({ status }) => answered.push(status)
          )
        const flood = yield* Effect.forkChild(
          Effect.forEach(places(100), (_, n) => signUp(`many${n}`), { concurrency: "unbounded" })
        )
        while (!answered.includes(503)) yield* Effect.sleep(1)
        const replies = yield* Effect.all(repeat(logIn("ann", right), 22), { concurrency: "unbounded" })
        assert.deepStrictEqual(replies.map(({ status }) => status), repeat(200, 22))
        yield* Fiber.join(flood)
        assert.sameMembers([...new Set(answered)], [200, 503])
      }), { limits: { loginFailuresPerPlace: 100 }, slowHashes: true }))

  it.live("and sign-ups hash no passwords after their client disconnected", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const token = yield* client.appToken()
        const formOf = (username: string) => ({
          username,
          email: `${username}@a.example`,
          password: right,
          agreement: "1"
        })
        const names = Array.from({ length: 20 }, (_, n) => `gone${n}`)
        const leaving = new AbortController()
        const first = yield* Effect.promise(() =>
          Promise.race(names.map((username) =>
            fetch(`${client.base}/api/v1/accounts`, {
              method: "POST",
              headers: { authorization: `Bearer ${token}` },
              body: new URLSearchParams(formOf(username)),
              signal: leaving.signal
            }).catch(() => undefined)
          ))
        )
        leaving.abort()
        assert.strictEqual(first?.status, 200)
        // This request gets its turn after all of them.
        yield* client.signUp("last")
        const found = yield* Effect.forEach(names, (acct) => client.call("GET", `/api/v1/accounts/lookup?acct=${acct}`))
        assert.isBelow(found.filter(({ status }) => status === 200).length, names.length / 2)
      }), { slowHashes: true }))

  it.live("are refused at every front after too many wrong passwords from one network, but not in other networks", () =>
    withFronts(2, ([one, two]) =>
      Effect.gen(function*() {
        yield* one!.signUp("ann")
        yield* one!.signUp("bob")
        const logIn = yield* makeLogIn(one!)
        const [evil = "", home] = places(2)
        assert.deepStrictEqual(
          yield* statuses([logIn("ann", "x", evil), logIn("Ann ", "x", evil, two), logIn("ann", "x", evil)]),
          [400, 400, 400]
        )
        const before = Date.now()
        const refused = yield* logIn("ann", right, evil, two)
        assert.deepStrictEqual([refused.status, refused.body], [429, { error: "Too many requests" }])
        assert.deepStrictEqual(
          [refused.headers.get("x-ratelimit-limit"), refused.headers.get("x-ratelimit-remaining")],
          ["3", "0"]
        )
        const reset = Date.parse(refused.headers.get("x-ratelimit-reset")!)
        assert.isTrue(reset > before && reset <= before + 301_000)
        assert.isAbove(Number(refused.headers.get("retry-after")), 0)
        assert.deepStrictEqual(yield* statuses([logIn("ann", right, home), logIn("bob", right, evil)]), [200, 200])
        // The log-in page shares the counts with the password grant.
        const page = yield* Effect.flatMap(pageOf(two!, evil), ({ logIn: enter }) => enter(right))
        assert.strictEqual(page.status, 429)
        assert.isAbove(Number(page.headers.get("retry-after")), 0)
      }), behindProxy({ loginFailuresPerPlace: 3 })))

  it.live("are refused after guesses from many networks, but not where the owner has logged in before", () =>
    withFront((client) =>
      Effect.gen(function*() {
        yield* client.signUp("ann")
        const phone = yield* makeLogIn(client)
        const known = yield* pageOf(client, "198.51.100.1")
        assert.strictEqual((yield* known.logIn(right)).status, 303)
        assert.match(known.browser.jar.get("__Host-rookery_device")!, /^[\w-]{43}$/)
        const logIn = yield* makeLogIn(client)
        assert.deepStrictEqual(yield* statuses(places(8).map((from) => logIn("ann", "x", from))), [
          ...repeat(400, 5),
          ...repeat(429, 3)
        ])
        // A known browser in a new network, and a new device in a known network.
        known.browser.headers["x-forwarded-for"] = "198.51.100.77"
        assert.strictEqual((yield* known.logIn(right)).status, 303)
        assert.strictEqual((yield* phone("ann", right, "198.51.100.1")).status, 200)
        const stranger = yield* Effect.flatMap(pageOf(client, "198.51.100.99"), ({ logIn: enter }) => enter(right))
        assert.deepStrictEqual(
          [stranger.status, stranger.text.includes("from a device or network you’ve logged in from before")],
          [429, true]
        )
      }), behindProxy({ loginFailuresPerName: 5 })))

  it.live("succeed in a known browser while somebody guesses from the same network", () =>
    withFront((client) =>
      Effect.gen(function*() {
        yield* client.signUp("ann")
        const home = "198.51.100.1"
        const known = yield* pageOf(client, home)
        yield* known.logIn(right)
        const logIn = yield* makeLogIn(client)
        assert.deepStrictEqual(
          yield* statuses(["ann", "ann", "ann", "a", "b", "c"].map((name) => logIn(name, "x", home))),
          [400, 400, 429, 400, 400, 429]
        )
        assert.strictEqual((yield* known.logIn(right)).status, 303)
        // The known browser has a limit too.
        const guesses = repeat(known.logIn("x"), 3)
        assert.deepStrictEqual(yield* statuses(guesses), [422, 422, 429])
      }), behindProxy({ loginFailuresPerPlace: 2, loginFailuresPerAddress: 4 })))

  it.live("do not reveal whether a name exists, or which account an e-mail address belongs to", () =>
    withFront((client) =>
      Effect.gen(function*() {
        yield* client.signUp("ann")
        const logIn = yield* makeLogIn(client)
        const visibleOf = ({ body, headers, status }: Reply) => [
          status,
          body,
          headers.get("x-ratelimit-limit"),
          headers.get("x-ratelimit-remaining")
        ]
        const tries = (name: string, from: string) =>
          Effect.map(Effect.all(repeat(logIn(name, "x", from), 4)), (replies) => replies.map(visibleOf))
        const [here = "", there = ""] = places(2)
        const ofAnn = yield* tries("ann", here)
        assert.deepStrictEqual(ofAnn.map(([status]) => status), [400, 400, 400, 429])
        assert.deepStrictEqual(yield* tries("nobody", there), ofAnn)
        assert.deepStrictEqual(yield* tries("ann@rookery.example", here), ofAnn)
      }), behindProxy({ loginFailuresPerPlace: 3 })))

  it.live("are limited for each network that a trusted proxy reports", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const logIn = yield* makeLogIn(client)
        const guesses = (from: string) => statuses(["a", "b", "c"].map((name) => logIn(name, "x", from)))
        assert.deepStrictEqual(yield* guesses("203.0.113.1"), [400, 400, 429])
        assert.deepStrictEqual(yield* guesses("198.51.100.9, 203.0.113.2, 10.1.2.3"), [400, 400, 429])
        // What a client writes itself, before what the proxies add, changes nothing.
        assert.deepStrictEqual(yield* guesses("1.2.3.4, 203.0.113.2"), [429, 429, 429])
        assert.deepStrictEqual(
          yield* statuses(
            ["2001:db8:0:1::1", "2001:db8:0:1::2", "2001:db8:0:1:3::"].map((from, n) => logIn(`d${n}`, "x", from))
          ),
          [400, 400, 429]
        )
      }), behindProxy({ loginFailuresPerAddress: 2 })))
})
