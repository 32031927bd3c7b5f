/** Tests what people do with their own account: passwords, log-ins, download and deletion. */
import { assert, describe, it } from "@effect/vitest"
import { MailStore } from "@rookery/store/mail/MailStore"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { changesPerHour } from "../../../src/features/accounts/OwnAccountRoutes.ts"
import { downloadsPerDay } from "../../../src/features/transfer/DownloadRoutes.ts"
import { atOnce, type Client, eventually, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import { added } from "../../fixtures/Pictures.ts"
import { nextMail, pathIn, type ReceivedMail, smtpSink } from "../../fixtures/SmtpSink.ts"
import { unzip } from "../../fixtures/Unzip.ts"

const old = "correct horse"
const next = "battery staple 7"

/** Logs in with a password, as another app does. */
const logIn = (client: Client, username: string, password: string) =>
  Effect.gen(function*() {
    const { client_id, client_secret } = yield* client.register()
    return yield* client.call("POST", "/oauth/token", {
      form: { grant_type: "password", client_id, client_secret, username, password, scope: "read write" }
    })
  })

const statusOf = (client: Client, { token }: Pick<Someone, "token">) =>
  Effect.map(client.call("GET", "/api/v1/accounts/verify_credentials", { token }), ({ status }) => status)

const withMail = <A, E>(use: (client: Client, mails: Array<ReceivedMail>) => Effect.Effect<A, E, MailStore>) =>
  Effect.scoped(
    Effect.flatMap(
      smtpSink,
      ({ mails, url }) =>
        withFront((client) => use(client, mails), {
          settings: { mail: { smtpUrl: url, from: "no-reply@rookery.example" } }
        })
    )
  )

describe("one's own account", () => {
  it.live("gets a new password for the old one, which ends other log-ins and tells the owner", () =>
    withMail((client, mails) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const phone = { token: (yield* logIn(client, "ann", old)).body.access_token }
        const change = (password: string, new_password: string) =>
          client.call("POST", "/api/x/account/password", { token: ann.token, json: { password, new_password } })
        const wrong = yield* change("wrong horse", next)
        assert.deepStrictEqual([wrong.status, Object.keys(wrong.body.details)], [422, ["password"]])
        const weak = yield* change(old, "ann12345")
        assert.deepStrictEqual([weak.status, Object.keys(weak.body.details)], [422, ["new_password"]])
        assert.strictEqual(yield* statusOf(client, phone), 200)

        assert.strictEqual((yield* change(old, next)).status, 200)
        assert.deepStrictEqual([yield* statusOf(client, ann), yield* statusOf(client, phone)], [200, 401])
        assert.deepStrictEqual(
          [(yield* logIn(client, "ann", old)).status, (yield* logIn(client, "ann", next)).status],
          [400, 200]
        )
        const { subject, to } = yield* nextMail(mails)
        assert.deepStrictEqual([to, subject], ["ann@rookery.example", "Your password for Test has changed"])

        const guesses = yield* Effect.forEach(Array.from({ length: 12 }), () => change("wrong horse", next), {
          concurrency: "unbounded"
        })
        assert.isTrue(guesses.some(({ status }) => status === 429))
      })
    ))

  it.live("gets a new password by a mail that works once, and strangers get the same answer", () =>
    withMail((client, mails) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const browser = makeBrowser(client.base, { "accept-language": "fr, de;q=0.8" })
        const ask = (username: string) =>
          Effect.flatMap(browser.visit("/forgot-password"), (page) => browser.submit(page, { username }))
        const unknown = yield* ask("nobody@rookery.example")
        assert.strictEqual(unknown.status, 200)
        assert.strictEqual((yield* ask("ANN@rookery.example")).text, unknown.text)
        const mail = yield* nextMail(mails)
        assert.deepStrictEqual(
          [mail.to, mail.subject],
          ["ann@rookery.example", "=?UTF-8?Q?Neues_Passwort_f=C3=BCr_Test?="]
        )

        const link = pathIn(mail)
        const page = yield* browser.visit(link)
        assert.include(page.text, "@ann")
        const weak = yield* browser.submit(page, { password: "ann12345" })
        assert.deepStrictEqual([weak.status, weak.text.includes("leicht zu erraten")], [422, true])
        assert.strictEqual((yield* browser.submit(page, { password: next })).status, 200)
        assert.deepStrictEqual([(yield* logIn(client, "ann", next)).status, yield* statusOf(client, ann)], [200, 401])
        assert.strictEqual((yield* browser.visit(link)).status, 410)
        assert.strictEqual((yield* browser.submit(page, { password: "another staple" })).status, 410)

        assert.strictEqual((yield* nextMail(mails)).subject, "Your password for Test has changed")

        // As if a front had ended before it sent the mail.
        yield* (yield* MailStore).add({ kind: "recovery", login: "ann", language: "en" })
        assert.strictEqual((yield* nextMail(mails)).subject, "Choose a new password for Test")

        // Three mails for one name in an hour, whether it exists or not.
        const answers = yield* Effect.forEach(["ann", "ann", "ann", "ann"], ask)
        assert.deepStrictEqual(answers.map(({ status }) => status), [200, 200, 200, 429])
      })
    ))

  it.live("gets a new password by a former name", () =>
    withMail((client, mails) =>
      Effect.gen(function*() {
        const [ann, sql] = [yield* client.signUp("ann"), yield* SqlClient.SqlClient]
        yield* sql`
          INSERT INTO former_usernames (account, username, username_key, redirects)
          VALUES (${BigInt(ann.id)}, 'ada', 'ada', false)`
        const browser = makeBrowser(client.base)
        yield* browser.submit(yield* browser.visit("/forgot-password"), { username: "Ada" })
        assert.include((yield* browser.visit(pathIn(yield* nextMail(mails)))).text, "@ann")

        // All such names share one limit, so that renames allow no more mails.
        yield* sql`
          INSERT INTO former_usernames (account, username, username_key, redirects)
          VALUES (${BigInt(ann.id)}, 'eve', 'eve', false)`
        const form = yield* browser.visit("/forgot-password")
        const answers = yield* Effect.forEach(["eve", "ada", "eve"], (username) => browser.submit(form, { username }))
        assert.deepStrictEqual(answers.map(({ status }) => status), [200, 200, 429])
      })
    ))

  it.live("shows its log-ins, and ends one or all others", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const others = yield* Effect.forEach(
          [1, 2, 3],
          () => Effect.map(logIn(client, "ann", old), ({ body }) => ({ token: body.access_token }))
        )
        const list = Effect.map(
          client.ok("GET", "/api/x/account/logins", { token: ann.token }),
          (logins: ReadonlyArray<{ id: string; app: { name: string }; current: boolean; last_used_on: string }>) =>
            logins
        )
        const logins = yield* list
        assert.deepStrictEqual(
          [logins.length, logins.filter(({ current }) => current).length, logins[0]!.app.name],
          [4, 1, "test"]
        )
        assert.strictEqual(logins[0]!.last_used_on, new Date().toISOString().slice(0, 10))
        const end = (path: string) =>
          Effect.map(
            client.call("DELETE", `/api/x/account/logins${path}`, { token: ann.token }),
            ({ status }) => status
          )
        assert.strictEqual(yield* end(`/${logins.find(({ current }) => !current)!.id}`), 200)
        assert.lengthOf(
          (yield* Effect.forEach(others, (other) => statusOf(client, other))).filter((status) => status === 401),
          1
        )
        assert.strictEqual(yield* end(`/${"0".repeat(32)}`), 404)
        const { url } = yield* client.ok("POST", "/api/x/account/archive", { token: ann.token })
        assert.strictEqual(yield* end(""), 200)
        assert.strictEqual((yield* Effect.promise(() => fetch(client.base + new URL(url).pathname))).status, 410)
        assert.deepStrictEqual(yield* Effect.forEach([ann, ...others], (one) => statusOf(client, one)), [
          200,
          401,
          401,
          401
        ])
        assert.lengthOf(yield* list, 1)
      })
    ))

  it.live("can be downloaded with everything in it", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
        const as = (method: string, path: string, json?: object) =>
          client.ok(method, path, { token: ann.token, ...(json === undefined ? {} : { json }) })
        const picture = yield* added(client, ann)
        const shown = yield* client.post(ann, "with a picture", { media_ids: [picture.id] })
        yield* client.post(ann, "only for @bob", { visibility: "direct" })
        for (let n = 0; n < 110; n++) yield* client.post(ann, `number ${n}`)
        const theirs = yield* client.post(bob, "likeable")
        yield* as("POST", `/api/v1/statuses/${theirs.id}/favourite`)
        yield* as("POST", `/api/v1/statuses/${theirs.id}/bookmark`)
        yield* as("POST", `/api/v1/accounts/${bob.id}/follow`, { reblogs: false, languages: ["de", "en"] })
        yield* client.ok("POST", `/api/v1/accounts/${ann.id}/follow`, { token: bob.token })
        const list = yield* as("POST", "/api/v1/lists", { title: 'Near, "dear"' })
        yield* as("POST", `/api/v1/lists/${list.id}/accounts`, { account_ids: [bob.id] })
        yield* as("POST", `/api/v1/accounts/${bob.id}/mute`, { notifications: false })

        const { url } = yield* as("POST", "/api/x/account/archive")
        const reply = yield* Effect.promise(() => fetch(client.base + new URL(url).pathname))
        assert.strictEqual(reply.status, 200)
        const files = unzip(Buffer.from(yield* Effect.promise(() => reply.arrayBuffer())))
        const text = (name: string): string => files.get(name)!.toString("utf8")
        const posts = JSON.parse(text("posts.json")) as ReadonlyArray<{ content: string }>
        assert.deepStrictEqual([posts.length, posts.at(-1)!.content], [112, "<p>with a picture</p>"])
        assert.strictEqual(JSON.parse(text("profile.json")).email, "ann@rookery.example")
        assert.strictEqual(
          text("following_accounts.csv"),
          'Account address,Show boosts,Notify on new posts,Languages\nbob@rookery.example,false,false,"de, en"\n'
        )
        assert.strictEqual(
          text("muted_accounts.csv"),
          "Account address,Hide notifications,Expires at\nbob@rookery.example,false,\n"
        )
        assert.strictEqual(text("lists.csv"), '"Near, ""dear""",bob@rookery.example\n')
        assert.deepStrictEqual([text("followers.csv"), text("blocked_accounts.csv")], ["bob@rookery.example\n", ""])
        assert.deepStrictEqual([text("bookmarks.csv"), text("likes.csv")], [`${theirs.uri}\n`, `${theirs.uri}\n`])
        const name = shown.media_attachments[0].url.split("/").at(-1)
        const served = yield* Effect.promise(() =>
          fetch(client.base + new URL(shown.media_attachments[0].url).pathname)
        )
        assert.strictEqual(served.status, 200)
        assert.deepStrictEqual(
          files.get(`pictures/${name}`),
          Buffer.from(yield* Effect.promise(() => served.arrayBuffer()))
        )

        const refused = yield* Effect.promise(() => fetch(`${client.base}/archive/${"x".repeat(43)}`))
        assert.strictEqual(refused.status, 410)
      })
    ))

  it.live("is downloaded only a few times a day, also by simultaneous requests", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const { url } = yield* client.ok("POST", "/api/x/account/archive", {
          token: (yield* client.signUp("ann")).token
        })
        const download = Effect.map(client.call("GET", new URL(url).pathname), ({ status }) => status)
        const together = yield* Effect.replicateEffect(download, 30, { concurrency: "unbounded" })
        let done = together.filter((status) => status === 200).length
        while ((yield* eventually(download, (status) => status !== 503)) === 200 && done < 100) done++
        assert.strictEqual(done, downloadsPerDay)
      })
    ))

  it.live("cannot cause many mails by changing its password again and again", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const { token } = yield* client.signUp("ann")
        const change = client.call("POST", "/api/x/account/password", {
          token,
          json: { password: old, new_password: old }
        })
        const replies = yield* Effect.replicateEffect(change, changesPerHour + 1)
        assert.strictEqual(replies.findIndex(({ status }) => status !== 200), changesPerHour)
        assert.strictEqual(replies.at(-1)!.status, 429)
      })
    ))

  it.live("disappears at once when its owner deletes it, and then its data does too", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
        const post = yield* client.post(ann, "hello")
        yield* client.ok("POST", `/api/v1/accounts/${ann.id}/follow`, { token: bob.token })
        const cat = yield* client.signUp("cat")
        yield* client.ok("POST", `/api/v1/accounts/${cat.id}/follow`, bob)
        yield* client.post(cat, "hello to you", { in_reply_to_id: post.id })
        const home = client.ok("GET", "/api/v1/timelines/home", bob)
        yield* eventually(home, (page) => page.length === 2)
        const remove = (password: string) =>
          Effect.map(
            client.call("POST", "/api/x/account/delete", { token: ann.token, json: { password } }),
            ({ status }) => status
          )
        assert.strictEqual(yield* remove("wrong horse"), 422)
        assert.strictEqual(yield* remove(old), 200)
        const seen = Effect.map(
          client.call("GET", `/api/v1/statuses/${post.id}`, { token: bob.token }),
          ({ status }) => status
        )
        assert.strictEqual(yield* seen, 404)
        assert.notStrictEqual(yield* statusOf(client, ann), 200)
        // Its rows are gone when the follower's count has changed.
        yield* eventually(
          client.ok("GET", `/api/v1/accounts/${bob.id}`),
          ({ following_count }) => following_count === 1
        )
        // Bob no longer follows the person whom Cat answered.
        yield* eventually(home, (page) => page.length === 0)
        yield* atOnce(statusOf(client, ann), (status) => status === 401)
        assert.strictEqual((yield* logIn(client, "ann", old)).status, 400)
      })
    ))
})
