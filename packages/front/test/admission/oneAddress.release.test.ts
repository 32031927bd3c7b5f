/** Many people behind one address. test/web/oneRoom.release.test.ts has a whole school, with the web app. */
import { assert, inject, it } from "@effect/vitest"
import * as RequestLimits from "@rookery/domain/admission/RequestLimits"
import { wordsIn } from "@rookery/domain/words/Words"
import * as Metrics from "@rookery/observe/Metrics"
import * as RateLimitsRedis from "@rookery/store/admission/RateLimitsRedis"
import { filledIn, makeBrowser } from "@rookery/testkit/Browser"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { randomUUID } from "node:crypto"
import { request as httpRequest } from "node:http"
import * as Output from "../../src/http/Output.ts"
import { routedWithPages } from "../fixtures/ContractPaths.ts"
import { withDatacenters } from "../fixtures/DatacentersFixture.ts"
import { type Client, eventually, noPages, withFront, withFronts } from "../fixtures/FrontFixture.ts"
import { makeApply, makeOwner, password } from "../fixtures/SignUps.ts"

const school = "203.0.113.7"
const behindProxy = (rateLimits: RequestLimits.RequestLimits) => ({ trustedProxies: ["127.0.0.1"], rateLimits })
const browserAt = ({ base }: Client, more = {}) =>
  makeBrowser(base, { "x-forwarded-for": school, origin: base, ...more })

/** Returns how often each status came. */
const tally = (count: number, request: (n: number) => Effect.Effect<{ status: number }>, concurrency = 1) =>
  Effect.map(Effect.forEach(Array.from({ length: count }, (_, n) => n), request, { concurrency }), (replies) => {
    const counts: Record<number, number> = {}
    for (const { status } of replies) counts[status] = (counts[status] ?? 0) + 1
    return counts
  })

const logIn = Effect.fnUntraced(function*(client: Client, username: string, typed = password) {
  const browser = browserAt(client, { origin: "https://rookery.example" })
  const sent = yield* browser.submit(yield* browser.visit("/log-in"), { username, password: typed })
  return sent.status === 303 ? yield* browser.visit("/log-in/token", new URLSearchParams()) : sent
})

const signUp = Effect.fnUntraced(function*(client: Client, username: string, code = "") {
  const browser = browserAt(client)
  const typed = { username, email: `${username}@rookery.example`, password, agreement: "1" }
  const { action, fields } = filledIn(yield* browser.visit(`/sign-up?invite_code=${code}`), typed)
  return yield* browser.visit(action, fields)
})

const invitationOf = Effect.fnUntraced(function*(client: Client) {
  const owner = yield* makeOwner(client, yield* SqlClient.SqlClient)
  return (yield* eventually(owner.as("POST", "/api/x/invitations", {}), ({ status }) => status === 200)).body.code
})

it.live(
  "a class joins and logs in at the same moment on two fronts, and strangers stop as early as ever",
  () =>
    withFronts(2, (fronts) =>
      Effect.gen(function*() {
        const at = (n: number) => fronts[n % 2]!
        const code = yield* invitationOf(at(0))
        const apply = yield* makeApply(at(0))
        assert.deepStrictEqual(yield* tally(8, (n) => apply(`app${n}`, { invite_code: code }, school), 8), { 200: 8 })
        assert.deepStrictEqual(yield* tally(7, (n) => signUp(at(n), `stranger${n}`)), { 303: 5, 429: 2 })
        assert.deepStrictEqual(
          yield* tally(80, (n) => signUp(at(n), `pupil${n % 20}x`.repeat(n < 20 ? 1 : 9), code), 80),
          {
            303: 20,
            422: 60
          }
        )

        assert.deepStrictEqual(yield* tally(30, (n) => logIn(at(n), `pupil${n % 20}x`, "mistyped")), { 422: 30 })
        assert.deepStrictEqual(yield* tally(80, (n) => logIn(at(n), `pupil${n % 20}x`), 80), { 200: 80 })

        // A right password of one's own buys no guesses. Each front may exceed the limit of 50 by 5 %.
        const guess = (n: number) => Effect.andThen(logIn(at(n), "app0"), logIn(at(n), `nobody${n}`, "guess"))
        const guesses = yield* tally(30, guess)
        assert.isAtMost(guesses[422]!, 20 + 2 * 2)
        assert.strictEqual(guesses[429], 30 - guesses[422]!)
      }), {
      web: noPages,
      settings: behindProxy(RequestLimits.defaults),
      rateLimits: RateLimitsRedis.layer({ url: Redacted.make(inject("redisUrl")), keyPrefix: `test ${randomUUID()} ` })
    }),
  120_000
)

it.live(
  "one account, and one invitation, each have a rate of their own, of which empty forms take nothing",
  () =>
    withFront((client) =>
      Effect.gen(function*() {
        const code = yield* invitationOf(client)
        const browser = browserAt(client)
        const { action, fields } = filledIn(yield* browser.visit(`/sign-up?invite_code=${code}`), { username: "" })
        const empty = (count: number) => tally(count, () => browser.visit(action, fields))
        assert.deepStrictEqual(yield* empty(310), { 422: 310 })
        assert.deepStrictEqual(yield* tally(8, (n) => signUp(client, `pupil${n}`, code)), { 303: 8 })
        assert.deepStrictEqual(yield* empty(70), { 422: 65, 429: 5 })
        const apply = yield* makeApply(client)
        const elsewhere = (n: number) => apply(n < 8 ? "" : `guest${n}`, { invite_code: code }, "203.0.113.9")
        assert.deepStrictEqual(yield* tally(16, elsewhere), { 200: 8, 422: 8 })

        const other = browserAt(client, { "x-forwarded-for": "203.0.113.8", origin: "https://rookery.example" })
        yield* other.submit(yield* other.visit("/log-in"), { username: "olga", password })
        const token = () => other.visit("/log-in/token", new URLSearchParams())
        assert.deepStrictEqual(yield* tally(155, token), { 200: 149, 429: 6 })
      }), { web: noPages, settings: behindProxy(RequestLimits.defaults) }),
  120_000
)

it.live(
  "limits that the operator has set count every request, even with the numbers of the defaults",
  () =>
    withFront((client) =>
      Effect.gen(function*() {
        const code = yield* invitationOf(client)
        assert.deepStrictEqual(yield* tally(6, (n) => signUp(client, `pupil${n}`, code)), { 303: 5, 429: 1 })
        assert.deepStrictEqual(yield* tally(3, (n) => logIn(client, `pupil${n}`)), { 200: 2, 429: 1 })
        const read = () => client.call("GET", "/api/v1/instance", { headers: { "x-forwarded-for": school } })
        assert.deepStrictEqual(yield* tally(12, read), { 200: 11, 429: 1 })
      }), {
      web: noPages,
      settings: behindProxy(RequestLimits.parse("sign-up=5/1800,log-in=4/300,anonymous=20/300")!)
    }),
  60_000
)

it.live(
  "the requests of accounts get room beyond those that an address may have at once",
  () =>
    withFront((client) =>
      Effect.gen(function*() {
        const { token } = yield* client.signUp("ann")
        const read = client.call("GET", "/api/v1/accounts/verify_credentials", { token })
        const active = (count: number) => eventually(Effect.sync(() => Metrics.httpActive.value), (n) => n === count)
        // The front then knows the token, and counts an upload for the account as soon as it begins.
        yield* Effect.andThen(read, active(0))
        const headers = { authorization: `Bearer ${token}`, "content-type": "multipart/form-data; boundary=b" }
        const uploads = [1, 2].map(() => httpRequest(`${client.base}/api/v2/media`, { method: "POST", headers }))
        for (const upload of uploads) upload.on("error", () => {}).write("--b\r\n")
        yield* active(2)
        const { status } = yield* read
        for (const upload of uploads) upload.destroy()
        assert.strictEqual(status, 200)
      }), { limits: { requestsPerAddressMax: 2 } }),
  60_000
)

it.live(
  "a log-in that another datacenter answers is refunded in both, and a failure in neither",
  () =>
    withDatacenters(({ all: [east, west] }) =>
      Effect.gen(function*() {
        const { client_id, client_secret } = yield* east!.client.register()
        yield* east!.client.signUp("ann")
        const grant = (typed: string) =>
          west!.client.call("POST", "/oauth/token", {
            form: {
              grant_type: "password",
              client_id,
              client_secret,
              username: "ann@rookery.example",
              password: typed
            },
            headers: { "x-forwarded-for": school }
          })
        const first = yield* grant(password)
        assert.deepStrictEqual([first.status, first.headers.has("x-rookery-refunded")], [200, false])
        assert.deepStrictEqual(yield* tally(3, () => grant(password)), { 200: 3 })
        assert.deepStrictEqual(yield* tally(2, () => grant("wrong")), { 400: 2 })
        for (const { client } of [east!, west!]) {
          const { headers } = yield* client.call("POST", "/oauth/token", { headers: { "x-forwarded-for": school } })
          assert.strictEqual(headers.get("x-ratelimit-remaining"), "72")
        }
      }), behindProxy(RequestLimits.defaults)),
  60_000
)

it.live(
  "every form is refused with a page in the reader's language that says how long to wait",
  () =>
    withFront((client) =>
      Effect.gen(function*() {
        const forms = routedWithPages.filter(({ doc, method }) => method === "POST" && doc?.answer === Output.page)
        assert.isAtLeast(forms.length, 13)
        const { refusals } = wordsIn("de")
        const browser = browserAt(client, { "accept-language": "de" })
        const large = yield* browser.visit("/log-in", new URLSearchParams({ username: "x".repeat(300_000) }))
        assert.deepStrictEqual([large.status, large.text.includes(refusals.tooLarge)], [413, true])
        yield* browser.visit("/log-in")
        for (const { pattern } of forms) {
          const { headers, status, text } = yield* browser.visit(pattern, new URLSearchParams())
          assert.deepStrictEqual([status, headers.has("retry-after")], [429, true], pattern)
          for (const part of [refusals.tooMany, "in 10 Minuten", refusals.reload]) assert.include(text, part, pattern)
        }
        assert.include((yield* browser.visit("/log-in")).text, refusals.tooMany)
        // Java's HTTP client accepts HTML unless told otherwise.
        const ofApi = yield* browser.visit("/oauth/token", new URLSearchParams())
        assert.strictEqual(ofApi.text, '{"error":"Too many requests"}')
      }), { web: noPages, settings: behindProxy(RequestLimits.parse("address=1/600")!) }),
  60_000
)
