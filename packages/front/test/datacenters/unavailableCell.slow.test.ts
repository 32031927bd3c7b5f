/** Tests sign-up and log-in while the first of three cells is cut off. Without gossip, only peers know its names. */
import { assert, it } from "@effect/vitest"
import * as UsernameSlots from "@rookery/domain/accounts/UsernameSlots"
import { wordsIn } from "@rookery/domain/words/Words"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import { addApp, makeVisitor, signOn } from "../features/logIn/LogIns.ts"
import { cutOff, type DatacentersFixture, heal, withDatacenters } from "../fixtures/DatacentersFixture.ts"
import { eventually } from "../fixtures/FrontFixture.ts"
import { startProvider } from "../fixtures/OpenIdProvider.ts"
import { mailTo, makeApply, makeOwner, password, verify } from "../fixtures/SignUps.ts"
import { type ReceivedMail, smtpSink } from "../fixtures/SmtpSink.ts"

/** Nothing connects to this address. */
const publicUrl = "http://localhost:8080"

const pathIn = ({ text }: ReceivedMail) => /localhost:8080(\/\S+)/.exec(text)![1]!

const deciders = UsernameSlots.assign([undefined, undefined, undefined])

/** Returns a username such that one cell decides about it, and about its usual address. */
const nameAt = (cell: number, stem: string) => {
  for (let n = 0;; n++) {
    const name = `${stem}${n}`
    if ([name, `${name}@rookery.example`].every((key) => deciders[UsernameSlots.slotOf(key)] === cell)) return name
  }
}

const statuses = (replies: ReadonlyArray<{ status: number }>) =>
  replies.map(({ status }) => status).toSorted((a, b) => a - b)

const story = Effect.fnUntraced(function*(fixture: DatacentersFixture, mails: Array<ReceivedMail>) {
  const { all } = fixture
  const [east, west] = all.map(({ client }) => client)
  const onlyOpen = (...open: ReadonlyArray<number>) =>
    Effect.forEach(all, ({ sql }, cell) => sql`UPDATE gossip_datacenters SET takes_accounts = ${open.includes(cell)}`)
  const people = Effect.map(Effect.forEach(all, ({ sql }) => sql`SELECT FROM readers`), (rows) => rows.flat().length)
  const applies = yield* Effect.forEach(all, ({ client }) => makeApply(client))
  const [inEast, inWest, inSouth] = applies
  const german = wordsIn("de").unreachable
  const inGerman = () => makeBrowser(west!.base, { "accept-language": "de" })
  const assertExplained = (page, text) => {
    assert.deepStrictEqual([page.status, page.headers.has("retry-after")], [503, true])
    assert.include(page.text, text)
  }

  // From the time when the east was alone: no reservation and no lock knows of these.
  const alone = yield* all[0]!.startAlone
  const owner = yield* makeOwner(alone, all[0]!.sql)
  const [old, gone, elsewhere] = [nameAt(0, "old"), nameAt(0, "gone"), nameAt(2, "elsewhere")]
  for (const name of [old, elsewhere]) yield* alone.signUp(name)
  yield* all[0]!.sql`INSERT INTO retired_usernames (key, username, account) VALUES (${gone}, ${gone}, ${1n << 40n})`
  const oldApp = yield* alone.register()

  // Without a copy, the peers decide nothing.
  cutOff(fixture, 0)
  const early = yield* inWest!(nameAt(0, "early"))
  assert.deepStrictEqual([early.status, early.headers.get("retry-after"), yield* people], [503, "5", 3])
  assert.include(early.body.error, "No account was created")

  // The account's cell gets the app from the one that signs it up.
  yield* heal(fixture, 0)
  const app = yield* west!.ok("POST", "/oauth/token", {
    json: { ...oldApp, grant_type: "client_credentials", scope: "read write" }
  })
  yield* onlyOpen(2)
  const [ann, bob] = [nameAt(1, "ann"), nameAt(1, "bob")]
  const json = { username: ann, email: `${ann}@rookery.example`, password, agreement: true }
  cutOff(fixture, 0)
  const annToken = (yield* west!.ok("POST", "/api/v1/accounts", { token: app.access_token, json })).access_token
  yield* heal(fixture, 0)

  yield* Effect.forEach(all, ({ startPeer }) => startPeer)
  const newApp = yield* east!.register()
  const { code } = yield* east!.ok("POST", "/api/x/invitations", { token: owner.token, json: { max_uses: 2 } })
  const provider = yield* startProvider(publicUrl, { zoe: {}, newcomer: {} })
  yield* east!.ok("PUT", "/api/x/admin/sso", { token: owner.token, json: provider.settings })
  for (const { client, sql } of all) {
    yield* eventually(sql`SELECT FROM deputy_copies WHERE part IS NULL`, (rows) => rows.length === 2)
    yield* eventually(sql`SELECT FROM oauth_apps WHERE client_id = ${newApp.client_id}`, (rows) => rows.length === 1)
    yield* eventually(client.call("GET", `/invite/${code}`), ({ status }) => status === 200)
    yield* eventually(makeBrowser(client.base).visit("/log-in/sso"), ({ status }) => status === 303)
  }
  const zoe = yield* signOn(west!, provider, "zoe")
  yield* zoe.send(zoe.arrived, { username: "zoe", agreement: "1" })
  const { next: otp } = yield* addApp(west!, { id: "", token: (yield* inWest!(bob)).body.access_token })
  yield* onlyOpen(0)
  const last = nameAt(0, "last")
  assert.strictEqual((yield* inEast!(last)).status, 200)
  const forgot = (username: string) =>
    Effect.gen(function*() {
      const browser = makeBrowser(west!.base)
      yield* browser.submit(yield* browser.visit("/forgot-password"), { username })
      return pathIn(yield* mailTo(mails, username))
    })
  const lastLink = yield* forgot(`${last}@rookery.example`)
  yield* onlyOpen(0, 1, 2)

  cutOff(fixture, 0)

  // What the east has given out stays taken, and the east alone gives out nothing.
  const before = yield* people
  for (const name of [old, gone, last]) {
    assert.include((yield* inWest!(name, { email: "other@rookery.example" })).body.error, "Username has already been")
  }
  for (const name of [old, elsewhere, last]) {
    assert.strictEqual((yield* inSouth!("copycat", { email: `${name}@rookery.example` })).status, 503, name)
  }
  const [twin, lonely] = [nameAt(0, "twin"), nameAt(0, "lonely")]
  assert.strictEqual((yield* inEast!(lonely)).status, 503)
  const withoutAddress = { id: 1n << 41n, shard: 1, username: lonely, email: null, passwordHash: null, admin: false }
  assert.strictEqual((yield* Effect.flip(all[0]!.registry.createAccount(withoutAddress)))._tag, "DatacenterUnreachable")
  const browser = inGerman()
  const form = { username: "copycat", email: `${old}@rookery.example`, password, agreement: "1" }
  assertExplained(yield* browser.submit(yield* browser.visit("/sign-up"), form), german.noAccount)
  assert.strictEqual(yield* people, before)

  // All other names and addresses are given out, each once.
  const race = (apply: (cell: number, n: number) => Effect.Effect<{ status: number }>) =>
    Effect.map(Effect.all([1, 2, 1, 2].map(apply), { concurrency: "unbounded" }), statuses)
  for (const cell of [1, 2]) assert.strictEqual((yield* applies[cell]!(nameAt(cell, "fine"))).status, 200)
  const shared = `${nameAt(0, "shared")}@rookery.example`
  assert.deepStrictEqual(
    yield* race((cell, n) => applies[cell]!(twin, { email: `twin${n}@else.example` })),
    [200, 422, 422, 422]
  )
  assert.deepStrictEqual(yield* race((cell, n) => applies[cell]!(`sharer${n}`, { email: shared })), [
    200,
    422,
    422,
    422
  ])
  assert.deepStrictEqual(
    yield* race((cell, n) => applies[cell]!(`guest${n}`, { invite_code: code })),
    [200, 200, 403, 403]
  )

  // Members of the other cells log in in every way, also with the east's apps.
  for (const one of [oldApp, newApp]) {
    const json = { ...one, grant_type: "password", username: `${ann}@rookery.example`, password }
    assert.strictEqual((yield* west!.call("POST", "/oauth/token", { json })).status, 200)
  }
  assert.strictEqual((yield* verify(west!, annToken)).status, 200)
  const visitor = yield* makeVisitor(west!)
  yield* visitor.submit(yield* visitor.logIn(visitor.page, bob), { otp })
  assert.strictEqual(yield* visitor.who, bob)
  assert.strictEqual(yield* (yield* signOn(west!, provider, "zoe")).who, "zoe")
  assert.include((yield* browser.visit(yield* forgot(`${ann}@rookery.example`))).text, `@${ann}`)

  // The east's members are told why they cannot, and so is somebody who may be one of them.
  yield* all[1]!.addRemoteAccount(owner, "olga")
  for (const username of ["olga", `${last}@rookery.example`]) {
    assertExplained(yield* browser.submit(yield* browser.visit("/log-in"), { username, password }), german.other)
  }
  assertExplained(yield* browser.visit(lastLink), german.other)
  const back = yield* provider.logIn((yield* browser.visit("/log-in/sso")).location!, "newcomer")
  assertExplained(yield* browser.visit(back), german.other)
  assert.include((yield* verify(west!, owner.token)).body.error, "cannot be reached")

  // The east respects what the peers have decided, and its own failed attempts have left nothing.
  yield* heal(fixture, 0)
  yield* onlyOpen(0)
  assert.include((yield* inEast!(twin, { email: "third@else.example" })).body.error, "Username has already been")
  assert.strictEqual((yield* inEast!(lonely)).status, 200)
  assert.include((yield* browser.visit(lastLink)).text, `@${last}`)

  // A peer that was restored may have forgotten decisions, until it has copied them again.
  cutOff(fixture, 0)
  yield* onlyOpen(1)
  yield* all[2]!.sql`INSERT INTO cluster_settings (name, value) VALUES ('restoredAt', '1')`
  assert.strictEqual((yield* inWest!(nameAt(0, "late"))).status, 503)
})

it.live(
  "two cells take sign-ups and log-ins without the first, and give out nothing twice",
  () =>
    Effect.scoped(Effect.flatMap(smtpSink, ({ mails, url }) =>
      withDatacenters(
        (fixture) => story(fixture, mails),
        { publicUrl, mail: { smtpUrl: url, from: "no@rookery.example" } },
        "main"
      ))),
  240_000
)
