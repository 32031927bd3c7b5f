/** Which steps of a log-in use up the limit of their address. */
import { assert, it } from "@effect/vitest"
import * as RequestLimits from "@rookery/domain/admission/RequestLimits"
import { english } from "@rookery/domain/words/Words"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { addPasskey, makeVisitor, password, signOn } from "../features/logIn/LogIns.ts"
import { type Client, eventually, noPages, withFront } from "../fixtures/FrontFixture.ts"
import { startProvider } from "../fixtures/OpenIdProvider.ts"
import { makeOwner } from "../fixtures/SignUps.ts"

/** Nothing connects to this address. */
const publicUrl = "http://localhost:8080"
const optionsWith = (rateLimits: RequestLimits.RequestLimits) => ({ web: noPages, settings: { publicUrl, rateLimits } })

/** Returns how much of `log-in` the work has used up. */
const costOf = Effect.fnUntraced(function*<A, E>(client: Client, work: Effect.Effect<A, E>) {
  const left = Effect.map(
    client.call("POST", "/oauth/token"),
    ({ headers }) => Number(headers.get("x-ratelimit-remaining"))
  )
  const before = yield* left
  yield* work
  // The second look counts too.
  return before - (yield* left) - 1
})

/** A browser with the log-in page open. */
const makeDevice = Effect.fnUntraced(
  function*(client: Client, browser = makeBrowser(client.base, { origin: publicUrl })) {
    const open = browser.visit("/log-in")
    let form = yield* open
    const logIn = Effect.fnUntraced(function*(username: string, typed = password) {
      const sent = yield* browser.submit(form, { username, password: typed })
      if (sent.status !== 303) return sent
      form = yield* open
      return yield* browser.visit("/log-in/token", new URLSearchParams())
    })
    const guesses = (count: number, nameOf: (n: number) => string) =>
      Effect.forEach(
        Array.from({ length: count }, (_, n) => nameOf(n)),
        (name) => Effect.map(logIn(name, "mistyped"), ({ status }) => status)
      )
    return { logIn, guesses }
  }
)

const repeated = (count: number, status: number): Array<number> => Array(count).fill(status)

it.live(
  "wrong passwords at an address stop strangers, but no browser that has logged in before",
  () =>
    withFront((client) =>
      Effect.gen(function*() {
        yield* Effect.forEach(["ann", "bob"], (name) => client.signUp(name))
        const [anns, stranger] = [yield* makeDevice(client), yield* makeDevice(client)]
        assert.strictEqual((yield* anns.logIn("ann")).status, 200)

        assert.deepStrictEqual(yield* stranger.guesses(100, (n) => `pupil${n}`), [
          ...repeated(50, 422),
          ...repeated(50, 429)
        ])
        assert.include((yield* stranger.logIn("ann")).text, english.tooManyGuesses)
        assert.strictEqual((yield* anns.logIn("ann")).status, 200)

        // Her cookie is worth nothing at another account, and ten guesses at her own.
        assert.strictEqual((yield* anns.logIn("bob")).status, 429)
        const atHerOwn = Effect.map(
          anns.guesses(12, () => "ann"),
          (statuses) => assert.deepStrictEqual(statuses, [...repeated(10, 422), 429, 429])
        )
        assert.strictEqual(yield* costOf(client, atHerOwn), 0)
      }), optionsWith(RequestLimits.defaults)),
  120_000
)

it.live(
  "a browser is also known after a sign-up, and after a log-in without a password",
  () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [anns, bobs] = [0, 1].map(() => makeBrowser(client.base, { origin: publicUrl }))
        const form = { username: "ann", email: "ann@school.example", password, agreement: "1" }
        assert.strictEqual((yield* anns.submit(yield* anns.visit("/sign-up"), form)).status, 303)
        const passkey = yield* addPasskey(client, yield* client.signUp("bob"), publicUrl)
        const page = yield* bobs.visit("/log-in/passkey")
        assert.strictEqual(
          (yield* bobs.submit(page, { credential: passkey.get(page, { from: publicUrl }) })).status,
          303
        )

        const stranger = yield* makeDevice(client)
        for (const name of ["ann", "bob"]) assert.strictEqual((yield* stranger.guesses(11, () => name)).at(-1), 429)
        const statuses = []
        for (const [browser, name] of [[anns, "bob"], [anns, "ann"], [bobs, "bob"]]) {
          const device = yield* makeDevice(client, browser)
          statuses.push((yield* device.logIn(name)).status)
        }
        assert.deepStrictEqual(statuses, [429, 200, 200])
      }), optionsWith(RequestLimits.defaults)),
  60_000
)

it.live(
  "a limit that the operator has set counts refused guesses and those of known browsers too",
  () =>
    withFront((client) =>
      Effect.gen(function*() {
        yield* client.signUp("ann")
        const anns = yield* makeDevice(client)
        yield* anns.logIn("ann")
        assert.strictEqual(yield* costOf(client, anns.guesses(12, () => "ann")), 12)
      }), optionsWith(RequestLimits.parse("log-in=75/300")!)),
  60_000
)

it.live(
  "a log-in with a passkey is refunded, unless the passkey is wrong",
  () =>
    withFront((client) =>
      Effect.gen(function*() {
        const passkey = yield* addPasskey(client, yield* client.signUp("ann"), publicUrl)
        const logIn = Effect.fnUntraced(function*(from: string, expected: number) {
          const browser = makeBrowser(client.base)
          const page = yield* browser.visit("/log-in/passkey")
          assert.strictEqual(
            (yield* browser.submit(page, { credential: passkey.get(page, { from }) })).status,
            expected
          )
        })
        assert.strictEqual(yield* costOf(client, logIn(publicUrl, 303)), 0)
        assert.strictEqual(yield* costOf(client, logIn("https://other.example", 422)), 2)
      }), optionsWith(RequestLimits.defaults)),
  60_000
)

it.live(
  "single sign-on is refunded for a member and with the staff's invitation, but not for a stranger",
  () =>
    withFront((client) =>
      Effect.scoped(Effect.gen(function*() {
        const provider = yield* startProvider(publicUrl, {
          zoe: { email: "zoe@school.example", email_verified: true },
          sam: { email: "sam@school.example", email_verified: true }
        })
        const owner = yield* makeOwner(client, yield* SqlClient.SqlClient)
        yield* eventually(owner.as("PUT", "/api/x/admin/sso", provider.settings), ({ status }) => status === 200)
        const { code } = (yield* owner.as("POST", "/api/x/invitations", {})).body
        const joins = Effect.gen(function*() {
          const zoe = yield* makeVisitor(client)
          const query = new URLSearchParams({ to: zoe.start, invite_code: code })
          const { location } = yield* zoe.visit(`/log-in/sso?${query.toString()}`)
          const form = yield* Effect.flatMap(zoe.visit(yield* provider.logIn(location!, "zoe")), zoe.follow)
          assert.include((yield* zoe.send(form, { username: "zoe", agreement: "1" })).text, "@zoe")
        })
        const returns = Effect.map(
          signOn(client, provider, "zoe"),
          ({ arrived }) => assert.include(arrived.text, "@zoe")
        )
        assert.strictEqual(yield* costOf(client, joins), 0)
        assert.strictEqual(yield* costOf(client, returns), 0)
        assert.isAtLeast(yield* costOf(client, signOn(client, provider, "sam")), 2)
      })), optionsWith(RequestLimits.defaults)),
  60_000
)
