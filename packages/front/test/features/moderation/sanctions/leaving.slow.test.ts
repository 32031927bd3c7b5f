/** Tests that suspended and frozen people can take their data and leave, but not return. */
import { assert, it } from "@effect/vitest"
import { AccountId } from "@rookery/domain/ids/Ids"
import { statusPath } from "@rookery/domain/moderation/Sanctions"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { formOf, makeBrowser } from "@rookery/testkit/Browser"
import { models, startModel } from "@rookery/testkit/servers/ProviderModels"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { forgotPath } from "../../../../src/features/auth/AuthorizePages.ts"
import { type Client, eventually, withFront } from "../../../fixtures/FrontFixture.ts"
import { added } from "../../../fixtures/Pictures.ts"
import { makeApply, password, verify } from "../../../fixtures/SignUps.ts"
import { nextMail, pathIn, smtpSink } from "../../../fixtures/SmtpSink.ts"
import { member } from "../../../fixtures/Staff.ts"
import { unzip } from "../../../fixtures/Unzip.ts"
import { makeVisitor, signOn } from "../../logIn/LogIns.ts"

const download = (client: Client, path: string) =>
  Effect.promise(async () => unzip(Buffer.from(await (await fetch(client.base + path)).arrayBuffer())))

const finishRemoval = (id: string) => AccountStore.use((accounts) => accounts.remove(AccountId.make(BigInt(id))))

for (const type of ["suspend", "disable", "silence"]) {
  it.live(`after "${type}", a token gets the whole download and deletes the account`, () =>
    withFront((client) =>
      Effect.gen(function*() {
        const owner = yield* member(client, yield* SqlClient.SqlClient, "olga", "owner")
        const ann = yield* client.signUp("ann")
        const { token } = ann
        const picture = yield* added(client, ann)
        const post = yield* client.post(ann, "first words", { media_ids: [picture.id] })
        const edit = { status: "second words", media_ids: [picture.id] }
        yield* client.ok("PUT", `/api/v1/statuses/${post.id}`, { token, json: edit })
        yield* client.ok("POST", `/api/v1/statuses/${post.id}/bookmark`, { token })
        yield* client.ok("PATCH", "/api/v1/accounts/update_credentials", { token, json: { display_name: "Ann Ash" } })
        yield* client.ok("POST", "/api/v1/featured_tags", { token, json: { name: "rooks" } })
        yield* client.ok("POST", `/api/v1/accounts/${owner.id}/follow`, { token })
        yield* client.ok("POST", `/api/v1/accounts/${ann.id}/follow`, { token: owner.token })
        const archive = Effect.flatMap(
          client.ok("POST", "/api/x/account/archive", { token }),
          ({ url }) => download(client, new URL(url).pathname)
        )
        const before = yield* archive
        assert.strictEqual(yield* owner.act(ann, "action", { type }), 200)
        const isLockedOut = type !== "silence"
        yield* eventually(verify(client, token), ({ status }) => status === (isLockedOut ? 403 : 200))

        const after = yield* archive
        assert.deepStrictEqual([...after.keys()], [...before.keys()])
        for (const [name, content] of before) {
          if (name.endsWith(".csv") || name.startsWith("pictures/")) {
            assert.deepStrictEqual(after.get(name), content, name)
          }
        }
        assert.include(String(after.get("profile.json")), '"display_name": "Ann Ash"')
        assert.include(String(after.get("featured_hashtags.json")), "rooks")
        for (const part of ["first words", "second words"]) assert.include(String(after.get("posts.json")), part)
        const seen = yield* client.call("GET", `/api/v1/statuses/${post.id}`)
        assert.strictEqual(seen.status, type === "suspend" ? 404 : 200)

        const status = (path: string, json?: object) =>
          Effect.map(client.call("POST", `/api/x/account/${path}`, { token, json }), (reply) => reply.status)
        assert.strictEqual(yield* status("delete", { password: "wrong horse" }), 422)
        assert.strictEqual(yield* status("delete", { password }), 200)
        assert.oneOf(yield* status("archive"), [401, 403])
        yield* finishRemoval(ann.id)
        const again = yield* (yield* makeApply(client))("ann2", { email: "A.nn+2@rookery.example" })
        assert.strictEqual(again.body.details?.email[0].error, isLockedOut ? "ERR_BLOCKED" : undefined)
      })
    ))
}

it.live("a suspended person who forgot their password leaves on the status page", () =>
  Effect.scoped(Effect.flatMap(smtpSink, ({ mails, url }) =>
    withFront((client) =>
      Effect.gen(function*() {
        const owner = yield* member(client, yield* SqlClient.SqlClient, "olga", "owner")
        const ann = yield* client.signUp("ann")
        yield* client.post(ann, "my words")
        yield* owner.act(ann, "action", { type: "suspend", send_email_notification: false })
        const browser = makeBrowser(client.base)
        yield* browser.submit(yield* browser.visit(forgotPath), { username: "ann" })
        const chosen = "purple monkey dishwasher"
        yield* browser.submit(yield* browser.visit(pathIn(yield* nextMail(mails))), { password: chosen })

        const visitor = yield* makeVisitor(client)
        const page = yield* visitor.follow(yield* visitor.logIn(visitor.page, "ann", chosen))
        const { location } = yield* visitor.visit(statusPath, formOf(page, "download"))
        assert.include(String((yield* download(client, location!)).get("posts.json")), "my words")
        const remove = (typed: Record<string, string>) =>
          visitor.visit(statusPath, new URLSearchParams({ ...Object.fromEntries(formOf(page, "delete")), ...typed }))
        assert.strictEqual((yield* remove({ password: chosen, form_key: "forged" })).status, 403)
        assert.include((yield* remove({ password })).text, "Incorrect password")
        assert.include((yield* remove({ password: chosen })).text, "has been deleted")
        assert.notInclude((yield* visitor.visit(statusPath)).text, "@ann")
      }), { settings: { mail: { smtpUrl: url, from: "no-reply@rookery.example" } } }))))

it.live("a suspended person from a provider confirms there, and their identity cannot join again", () =>
  withFront((client) =>
    Effect.scoped(Effect.gen(function*() {
      const provider = yield* startModel(models.google, { zoe: { username: "zoe" } })
      const owner = yield* member(client, yield* SqlClient.SqlClient, "olga", "owner")
      yield* client.ok("PUT", "/api/x/admin/sso", { token: owner.token, json: provider.settings })
      const join = (username: string) =>
        Effect.flatMap(signOn(client, provider, "zoe"), (who) => who.send(who.arrived, { username, agreement: "1" }))
      yield* join("zoe")
      const zoe = yield* owner.get("/api/v1/accounts/lookup?acct=zoe")
      yield* owner.act(zoe, "action", { type: "suspend" })

      const visitor = yield* signOn(client, provider, "zoe")
      const form = formOf(visitor.arrived, "download")
      form.set("step", "delete")
      assert.strictEqual((yield* visitor.visit(statusPath, form)).status, 422)
      const { location } = yield* visitor.visit(/href="(\/log-in\/sso[^"]*)"/.exec(visitor.arrived.text)![1]!)
      const page = yield* visitor.follow(yield* visitor.visit(yield* provider.logIn(location!, "zoe")))
      assert.include((yield* visitor.visit(statusPath, formOf(page, "delete"))).text, "has been deleted")
      yield* finishRemoval(zoe.id)
      assert.strictEqual((yield* join("zoe2")).status, 403)
    })), { settings: { publicUrl: "http://localhost:8080" } }))
