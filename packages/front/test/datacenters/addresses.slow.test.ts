/** Tests both spellings of an international domain, and the owner's mail server, in a site of three cells. */
import { assert, it } from "@effect/vitest"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import { makeVisitor } from "../features/logIn/LogIns.ts"
import { type DatacentersFixture, withDatacenters } from "../fixtures/DatacentersFixture.ts"
import { makeApply, makeOwner, password } from "../fixtures/SignUps.ts"
import { nextMail, smtpSink } from "../fixtures/SmtpSink.ts"

const [unicode, ascii] = ["bücher.example", "xn--bcher-kva.example"]

const story = Effect.fnUntraced(function*({ all }: DatacentersFixture) {
  const [east, west] = all.map(({ client }) => client)
  const onlyOpen = (open: number) =>
    Effect.forEach(all, ({ sql }, cell) => sql`UPDATE gossip_datacenters SET takes_accounts = ${cell === open}`)
  const apply = yield* makeApply(east!)
  const who = Effect.fnUntraced(function*(cell: number, login: string) {
    const visitor = yield* makeVisitor(all[cell]!.client)
    yield* visitor.logIn(visitor.page, login)
    return yield* visitor.who
  })
  const errorOf = ({ body }) => body.details?.email[0].error

  yield* onlyOpen(0)
  const owner = yield* makeOwner(east!, all[0]!.sql)
  yield* apply("ada", { email: `ada@${ascii}` })
  yield* apply("old", { email: `twin@${ascii}` })
  yield* onlyOpen(1)
  const bob = { token: (yield* apply("bob", { email: `Bob@Bücher.example` })).body.access_token }
  for (const email of [`ada@${unicode}`, "ada@bu\u0308cher.example", `bob@${ascii}`]) {
    assert.strictEqual(errorOf(yield* apply("again", { email })), "ERR_TAKEN", email)
  }
  const change = (email: string) => west!.call("POST", "/api/x/account/email", { ...bob, json: { email, password } })
  assert.strictEqual(errorOf(yield* change(`ada@${unicode}`)), "ERR_TAKEN")
  assert.strictEqual((yield* change(`bob@${ascii}`)).body.email, `bob@${unicode}`)

  // An earlier release has given one address to two accounts.
  yield* apply("new")
  yield* all[1]!.sql`UPDATE accounts SET email = ${`twin@${unicode}`} WHERE username = 'new'`
  for (const cell of [0, 1, 2]) {
    const logins = [`ada@${unicode}`, `bob@${ascii}`, `twin@${ascii}`, `twin@${unicode}`]
    assert.deepStrictEqual(yield* Effect.forEach(logins, (login) => who(cell, login)), ["ada", "bob", "old", "new"])
  }

  for (const email of [`@${unicode}`, `ada@${unicode}`]) {
    const { body } = yield* owner.as("GET", `/api/v2/admin/accounts?email=${encodeURIComponent(email)}`)
    assert.include(body.map(({ username }) => username), "ada")
  }
  yield* owner.as("POST", "/api/v1/admin/email_domain_blocks", { domain: unicode })
  yield* onlyOpen(0)
  for (const domain of [unicode, ascii]) {
    assert.strictEqual(errorOf(yield* apply("eve", { email: `eve@${domain}` })), "ERR_BLOCKED")
  }

  const { mails, url } = yield* smtpSink
  const server = { host: "127.0.0.1", port: Number(new URL(url).port), sender: "office@school.example" }
  assert.strictEqual((yield* owner.as("PUT", "/api/x/admin/mail", server)).status, 200)
  const greeted = Effect.fnUntraced(function*(username: string, count: number) {
    const browser = makeBrowser(east!.base)
    yield* browser.submit(yield* browser.visit("/forgot-password"), { username })
    return (yield* Effect.replicateEffect(nextMail(mails), count)).map(({ text }) => text.split(",")[0])
  })
  assert.deepStrictEqual(yield* greeted(`bob@${ascii}`, 1), ["Hello bob"])
  assert.sameMembers(yield* greeted(`twin@${unicode}`, 2), ["Hello old", "Hello new"])
})

it.live(
  "both spellings of a domain are one address in all cells, and each cell uses the owner's mail server",
  () => withDatacenters(story, { webhookNetworks: ["127.0.0.1"] }, "main"),
  180_000
)
