/** Tests that three cells of a site look like one server to new members. */
import { assert, it } from "@effect/vitest"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import * as Cells from "../../src/features/signUp/Cells.ts"
import { makeVisitor, signOn } from "../features/logIn/LogIns.ts"
import { cutOff, type DatacentersFixture, heal, withDatacenters } from "../fixtures/DatacentersFixture.ts"
import { eventually } from "../fixtures/FrontFixture.ts"
import { startProvider } from "../fixtures/OpenIdProvider.ts"
import { mailTo, makeApply, makeOwner, password, verify } from "../fixtures/SignUps.ts"
import { type ReceivedMail, smtpSink } from "../fixtures/SmtpSink.ts"

/** Nothing connects to this address. */
const publicUrl = "http://localhost:8080"

const pathIn = ({ text }: ReceivedMail) => /localhost:8080(\/\S+)/.exec(text)![1]!

const sizes = ({ all }: DatacentersFixture) =>
  Effect.forEach(all, ({ sql }) => Effect.map(sql`SELECT FROM readers`, (rows) => rows.length))

const cellOf = ({ all }: DatacentersFixture, username: string) =>
  Effect.map(
    Effect.forEach(all, ({ sql }) => sql`SELECT FROM accounts WHERE username = ${username} AND NOT remote`),
    (found) => found.findIndex((rows) => rows.length > 0)
  )

const onlyOpen = ({ all }: DatacentersFixture, ...open: ReadonlyArray<number>) =>
  Effect.forEach(all, ({ sql }, cell) => sql`UPDATE gossip_datacenters SET takes_accounts = ${open.includes(cell)}`)

const members = Effect.fnUntraced(function*(fixture: DatacentersFixture, mails: Array<ReceivedMail>) {
  const [east, west, south] = fixture.all.map(({ client }) => client)
  const applies = yield* Effect.forEach(fixture.all, ({ client }) => makeApply(client))
  const apply = applies[0]!

  const tokens: Array<string> = []
  for (const name of ["ann", "bob", "cat"]) tokens.push((yield* apply(name)).body.access_token)
  assert.deepStrictEqual(yield* sizes(fixture), [1, 1, 1])
  for (const token of tokens) assert.strictEqual((yield* verify(south!, token)).status, 200)

  // This fixture has no gossip, so only its own cell knows a username.
  for (
    const [client, login] of [
      [west, "ann"],
      [south, "ann"],
      [east, "Ann@rookery.example"],
      [west, "ann@rookery.example"]
    ] as const
  ) {
    const visitor = yield* makeVisitor(client!)
    yield* visitor.logIn(visitor.page, login)
    assert.strictEqual(yield* visitor.who, "ann")
  }

  const race = yield* Effect.all(
    [0, 1, 2, 0].map((cell, n) => applies[cell]!(`twin${n}`, { email: "Twin@rookery.example" })),
    { concurrency: "unbounded" }
  )
  assert.deepStrictEqual(race.map(({ status }) => status).toSorted((a, b) => a - b), [200, 422, 422, 422])
  const change = (token: string, email: string) =>
    west!.call("POST", "/api/x/account/email", { token, json: { email, password } })
  assert.strictEqual((yield* change(tokens[0]!, "bob@rookery.example")).body.details.email[0].error, "ERR_TAKEN")
  assert.strictEqual((yield* change(tokens[1]!, "robert@rookery.example")).status, 200)
  assert.strictEqual((yield* change(tokens[0]!, "bob@rookery.example")).status, 200)

  // Nobody gets an address while the cell that has it is unavailable.
  const away = yield* cellOf(fixture, "cat")
  cutOff(fixture, away)
  assert.strictEqual((yield* applies[(away + 1) % 3]!("copycat", { email: "cat@rookery.example" })).status, 503)
  yield* heal(fixture, away)

  yield* onlyOpen(fixture, 0)
  const owner = yield* makeOwner(east!, fixture.all[0]!.sql)
  yield* onlyOpen(fixture, 0, 1, 2)
  const { code } = yield* east!.ok("POST", "/api/x/invitations", { token: owner.token, json: {} })
  yield* eventually(west!.call("GET", `/invite/${code}`), ({ status }) => status === 200)
  for (const name of ["guest1", "guest2"]) {
    yield* applies[1]!(name, { invite_code: code })
    assert.strictEqual(yield* cellOf(fixture, name), 0)
  }

  yield* onlyOpen(fixture)
  assert.include((yield* apply("latecomer")).body.error, "No cell of this site takes new accounts")
  yield* onlyOpen(fixture, 2)
  const browser = makeBrowser(east!.base)
  const form = (username: string) => ({ username, email: `${username}@rookery.example`, password, agreement: "1" })
  yield* browser.submit(yield* browser.visit("/sign-up"), form("dan"))
  assert.strictEqual(yield* cellOf(fixture, "dan"), 2)
  assert.lengthOf(
    yield* fixture.all[2]!.sql`SELECT FROM oauth_logins l JOIN accounts a ON a.id = l.account WHERE username = 'dan'`,
    1
  )
  assert.lengthOf(
    yield* fixture.all[2]!.sql`SELECT FROM known_places p JOIN accounts a ON a.id = p.account WHERE username = 'dan'`,
    2,
    "his cell knows his network and his browser"
  )

  yield* browser.submit(yield* browser.visit("/forgot-password"), { username: "dan@rookery.example" })
  const inWest = makeBrowser(west!.base)
  assert.include((yield* inWest.visit(pathIn(yield* mailTo(mails, "dan@rookery.example")))).text, "@dan")

  const provider = yield* startProvider(publicUrl, { zoe: { email: "zoe@school.example", email_verified: true } })
  yield* east!.ok("PUT", "/api/x/admin/sso", { token: owner.token, json: provider.settings })
  // The log-in begins in the west and ends in the south.
  for (const { base } of [west!, south!]) {
    yield* eventually(makeBrowser(base).visit("/log-in/sso"), ({ status }) => status === 303)
  }
  const zoe = yield* signOn(west!, provider, "zoe")
  assert.include((yield* zoe.send(zoe.arrived, { username: "zoe", agreement: "1" })).text, "@zoe")
  assert.strictEqual(yield* cellOf(fixture, "zoe"), 2)

  yield* owner.options({ confirm_emails: true })
  yield* Effect.forEach(
    fixture.all,
    ({ sql }) =>
      eventually(
        sql`SELECT FROM server_options WHERE name = 'confirm_emails' AND value = 'true'`,
        (rows) => rows.length > 0
      )
  )
  const eve = makeBrowser(east!.base)
  const { location } = yield* eve.submit(yield* eve.visit("/sign-up"), form("eve"))
  assert.include((yield* inWest.visit(location!)).text, "eve@rookery.example")
  for (const [name, value] of eve.jar) inWest.jar.set(name, value)
  const confirmed = yield* inWest.submit(yield* inWest.visit(pathIn(yield* mailTo(mails, "eve@rookery.example"))), {})
  assert.strictEqual(confirmed.location, "/signed-in?next=%2Fwelcome")
  inWest.headers["origin"] = publicUrl
  const exchanged = yield* inWest.visit("/log-in/token", new URLSearchParams())
  assert.strictEqual(exchanged.status, 200)
  const [, account_id] = /renewal_(\d{1,19})=2\./.exec(exchanged.headers.getSetCookie()[0])
  const renewed = yield* inWest.visit("/log-in/renew", new URLSearchParams({ account_id }))
  assert.strictEqual(JSON.parse(renewed.text).access_token, JSON.parse(exchanged.text).access_token)
  assert.lengthOf(yield* fixture.all[2]!.sql`SELECT FROM sign_ups WHERE username = 'eve' AND confirmed`, 1)
})

/** Without HTTP, since 1,000 password hashes take a minute. */
const crowd = Effect.fnUntraced(function*(fixture: DatacentersFixture) {
  yield* onlyOpen(fixture, 0, 1, 2)
  yield* Effect.forEach(
    Array.from({ length: 1_000 }, (_, n) => n),
    Effect.fnUntraced(function*(n) {
      const { registry } = fixture.all[n % 2]!
      const id = (yield* registry.site!.place(undefined))!
      const account = { id, shard: 1, username: `person${n}`, email: null, passwordHash: null, admin: false }
      assert.isObject(yield* Cells.createAccount({ registry }, account))
    }),
    { concurrency: 8, discard: true }
  )
  const found = yield* sizes(fixture)
  assert.isBelow(Math.max(...found), 1.1 * Math.min(...found), found.join())
})

it.live(
  "cells share new accounts and e-mail addresses, and members can use any of them",
  () =>
    Effect.scoped(Effect.flatMap(smtpSink, ({ mails, url }) =>
      withDatacenters(
        (fixture) => Effect.andThen(members(fixture, mails), crowd(fixture)),
        { publicUrl, mail: { smtpUrl: url, from: "no@rookery.example" } },
        "main"
      ))),
  180_000
)

it.live("sign-ups pass a full cell, and none fails", () =>
  withDatacenters(
    Effect.fnUntraced(function*(fixture) {
      const [east, west] = fixture.all
      const apply = yield* makeApply(west!.client)
      yield* onlyOpen(fixture, 0)
      const owner = yield* makeOwner(east!.client, east!.sql)
      const { code } = yield* east!.client.ok("POST", "/api/x/invitations", { token: owner.token, json: {} })
      yield* eventually(west!.client.call("GET", `/invite/${code}`), ({ status }) => status === 200)
      yield* onlyOpen(fixture, 0, 1, 2)
      for (const n of [1, 2, 3, 4, 5]) {
        assert.strictEqual((yield* apply(`guest${n}`, { invite_code: code })).status, 200)
      }
      assert.deepStrictEqual(yield* sizes(fixture), [1, 1, 4])
      yield* onlyOpen(fixture, 1)
      assert.strictEqual((yield* apply("last")).status, 200)
      assert.deepStrictEqual(yield* sizes(fixture), [1, 2, 4])
    }),
    {},
    "main",
    [1, 1, 0]
  ), 120_000)
