/** Tests following the inviter, the accounts that are suggested first, and the owner's checklist. */
import { assert, it } from "@effect/vitest"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { isPublicAddress } from "../../../src/features/instance/ChecklistRoutes.ts"
import { eventually, withFront } from "../../fixtures/FrontFixture.ts"
import { mailTo, makeApply, makeOwner } from "../../fixtures/SignUps.ts"
import { pathIn, smtpSink } from "../../fixtures/SmtpSink.ts"

it.live("a new member follows the inviter if they want to, once their account is open", () =>
  Effect.scoped(Effect.flatMap(smtpSink, ({ mails, url }) =>
    withFront((client) =>
      Effect.gen(function*() {
        const sql = yield* SqlClient.SqlClient
        const owner = yield* makeOwner(client, sql)
        const checklist = Effect.map(owner.as("GET", "/api/x/admin/checklist"), ({ body }) => body)
        const done = { logo: false, rules: false, post: false, invite: false, mail: true, backup: false }
        assert.deepInclude((yield* checklist).done, done)
        const { code, url: link } = (yield* owner.as("POST", "/api/x/invitations", {})).body
        yield* client.post(owner, "Welcome")
        yield* owner.options({ owner_checklist: false })
        assert.deepInclude((yield* checklist).done, { ...done, post: true, invite: true })
        assert.isFalse((yield* checklist).shown)
        assert.strictEqual((yield* client.ok("GET", new URL(link).pathname)).inviter.username, "olga")

        const apply = yield* makeApply(client)
        const followers = Effect.map(
          owner.as("GET", `/api/v1/accounts/${owner.id}/followers`),
          ({ body }) => body.map(({ username }: { username: string }) => username)
        )
        const queued = sql`SELECT 1 FROM inviter_follows`
        yield* owner.as("POST", "/api/v1/admin/email_domain_blocks", {
          domain: "far.example",
          allow_with_approval: true
        })
        yield* apply("late", { invite_code: code, follow_inviter: true, email: "late@far.example" })
        yield* apply("released", { invite_code: code })
        yield* apply("declined", { invite_code: code, follow_inviter: false })
        yield* apply("stranger", { follow_inviter: true })
        const { access_token: token } = (yield* apply("ann", { invite_code: code, follow_inviter: true })).body
        yield* eventually(queued, (rows) => rows.length === 1)
        assert.deepStrictEqual(yield* followers, ["ann"])
        assert.include((yield* client.call("GET", "/api/v1/timelines/home", { token })).text, "Welcome")

        const [late] = (yield* owner.as("GET", "/api/x/admin/applications")).body
        yield* owner.as("POST", `/api/v1/admin/accounts/${late.id}/approve`)
        yield* eventually(followers, (names) => names.includes("late"), 10_000)

        // An inviter who reviews followers gets a request.
        yield* owner.as("PATCH", "/api/v1/accounts/update_credentials", { locked: true })
        yield* owner.options({ confirm_emails: true })
        yield* apply("mailed", { invite_code: code, follow_inviter: true })
        const browser = makeBrowser(client.base)
        const page = yield* browser.visit(pathIn(yield* mailTo(mails, "mailed@rookery.example")))
        yield* eventually(queued, (rows) => rows.length === 1)
        yield* browser.submit(page, {})
        yield* eventually(owner.as("GET", "/api/v1/follow_requests"), ({ text }) => text.includes("mailed"), 10_000)
        assert.sameMembers(yield* followers, ["ann", "late"])
      }), { settings: { mail: { smtpUrl: url, from: "no@rookery.example" } } }))))

it.live("the owner's accounts are suggested first, unless the member knows or avoids them", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const owner = yield* makeOwner(client, yield* SqlClient.SqlClient)
      const [ann, bea, cem, me] = yield* Effect.forEach(["ann", "bea", "cem", "newcomer"], client.signUp)
      for (const wrong of [["1"], ["olga"], ["9".repeat(19)], [{}], Array.from({ length: 21 }, () => ann.id)]) {
        const { body } = yield* owner.as("PATCH", "/api/x/admin/settings", { suggested_accounts: wrong })
        assert.property(body.details, "suggested_accounts")
      }
      yield* owner.options({ suggested_accounts: [cem.id, me.id, owner.id, bea.id, ann.id] })
      const featured = Effect.map(
        client.ok("GET", "/api/v2/suggestions", me),
        (all: Array<{ account: { username: string }; sources: Array<string> }>) =>
          all.filter(({ sources }) => sources.includes("featured")).map(({ account }) => account.username)
      )
      assert.deepStrictEqual(yield* featured, ["cem", "olga", "bea", "ann"])
      yield* client.ok("POST", `/api/v1/accounts/${cem.id}/follow`, me)
      yield* client.ok("POST", `/api/v1/accounts/${bea.id}/block`, me)
      yield* client.ok("DELETE", `/api/v1/suggestions/${ann.id}`, me)
      assert.deepStrictEqual(yield* featured, ["olga"])
      assert.strictEqual((yield* client.call("GET", "/api/x/admin/checklist", me)).status, 403)
      assert.deepStrictEqual((yield* owner.options({ suggested_accounts: [] })).suggested_accounts, [])
    })
  ))

it("an address is public unless it is of one machine or network", () => {
  const local = ["localhost:8080", "127.0.0.1", "[::1]", "192.168.1.4", "nas", "nas.local", "a.localhost"]
  assert.deepStrictEqual([...local, "social.example.org"].filter((host) => isPublicAddress(`http://${host}`)), [
    "social.example.org"
  ])
})
