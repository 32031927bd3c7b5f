/** Tests what each sanction does, how it ends, and how the person learns of it and appeals. */
import { assert, it } from "@effect/vitest"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { problems } from "../../../fixtures/Contract.ts"
import { eventually, type Someone, withFront } from "../../../fixtures/FrontFixture.ts"
import { computeTrends, index, limits } from "../../../fixtures/SearchAndTrends.ts"
import { nextMail, smtpSink } from "../../../fixtures/SmtpSink.ts"
import * as Staff from "../../../fixtures/Staff.ts"
import * as Streams from "../../../fixtures/Streams.ts"

const ids = (list: ReadonlyArray<{ id: string }>) => list.map(({ id }) => id)

it.live("a limited account reaches only its followers, and a mark as sensitive covers earlier posts", () =>
  withFront((client) =>
    Effect.scoped(Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const mona = yield* Staff.member(client, sql, "mona", "moderator")
      const [bob, fan, ann] = [yield* client.signUp("bob"), yield* client.signUp("fan"), yield* client.signUp("ann")]
      const get = ({ token }: Someone, path: string) => client.ok("GET", `/api/${path}`, { token })
      const act = ({ token }: Someone, path: string) => client.ok("POST", `/api/v1/${path}`, { token })
      yield* act(fan, `accounts/${bob.id}/follow`)
      yield* act(fan, `accounts/${ann.id}/follow`)
      yield* act(ann, "tags/birds/follow")
      const question = yield* client.post(ann, "who knows #birds")
      const post = yield* client.post(bob, "#birds")
      const reply = yield* client.post(bob, "not me", { in_reply_to_id: question.id })
      for (const one of [fan, ann]) yield* act(one, `statuses/${post.id}/favourite`)
      const places = (viewer: Someone) =>
        Effect.gen(function*() {
          yield* Effect.andThen(index, computeTrends)
          const lists = {
            home: yield* get(viewer, "v1/timelines/home"),
            public: yield* get(viewer, "v1/timelines/public"),
            tag: yield* get(viewer, "v1/timelines/tag/birds"),
            tags: yield* get(viewer, "v1/timelines/tag/cats?any[]=birds"),
            profile: yield* get(viewer, `v1/accounts/${bob.id}/statuses`),
            thread: (yield* get(viewer, `v1/statuses/${question.id}/context`)).descendants,
            search: (yield* get(viewer, "v2/search?type=statuses&q=birds")).statuses,
            trends: yield* get(viewer, "v1/trends/statuses"),
            directory: yield* get(viewer, "v1/directory"),
            suggestions: yield* get(viewer, "v1/suggestions")
          }
          const his = [bob.id, post.id, reply.id]
          return Object.entries(lists).filter(([, list]) => ids(list).some((id) => his.includes(id))).map(([name]) =>
            name
          )
            .join(" ")
        })
      const everywhere = "home public tag tags profile thread search trends directory suggestions"
      yield* eventually(places(ann), (found) => found === everywhere)

      assert.strictEqual(yield* mona.act(bob, "action", { type: "silence" }), 200)
      yield* eventually(places(ann), (found) => found === "profile")
      assert.strictEqual(yield* places(fan), "home profile thread search")
      assert.isTrue((yield* get(ann, `v1/accounts/${bob.id}`)).limited)
      assert.deepStrictEqual(yield* get(ann, "v1/trends/tags"), [])

      const streams = yield* Effect.forEach(
        ["public", "user"],
        (name) => Streams.socket(client.base, `/api/v1/streaming?stream=${name}`, { token: ann.token })
      )
      yield* client.post(bob, "@ann @fan #birds")
      const after = yield* client.post(fan, "#birds again")
      for (const stream of streams) {
        assert.strictEqual(JSON.parse((yield* Streams.events(stream, "update", 1))[0]!.payload).id, after.id)
      }
      const mentions = (of: Someone) => get(of, "v1/notifications?types[]=mention")
      // His reply has notified Ann before he was limited.
      assert.deepStrictEqual(ids((yield* mentions(ann)).map(({ status }) => status)), [reply.id])
      assert.lengthOf(yield* mentions(fan), 1)
      assert.deepStrictEqual(
        ids((yield* get(ann, "v1/notifications/requests")).map((one: { account: Someone }) => one.account)),
        [
          bob.id
        ]
      )
      assert.deepInclude(yield* act(bob, `accounts/${ann.id}/follow`), { following: false, requested: true })

      assert.strictEqual(yield* mona.act(bob, "unsilence"), 200)
      yield* eventually(places(ann), (found) => found === everywhere)

      const isSensitive = Effect.map(get(ann, `v1/statuses/${post.id}`), ({ sensitive }) => sensitive)
      yield* mona.act(bob, "action", { type: "sensitive", duration: 3_600 })
      assert.isTrue(yield* isSensitive)
      assert.notInclude(yield* places(ann), "trends")
      yield* sql`UPDATE sanctions SET ends_at = now() + interval '200 milliseconds' WHERE kind = 'sensitive'`
      yield* eventually(isSensitive, (sensitive) => sensitive === false)
      assert.deepStrictEqual(yield* sql`SELECT account FROM restrictions`, [])
    })), { limits }))

it.live("a frozen or suspended person is told why, can only appeal, and is free when the appeal is approved", () =>
  Effect.scoped(
    Effect.flatMap(smtpSink, ({ mails, url }) =>
      withFront((client) =>
        Effect.scoped(Effect.gen(function*() {
          const sql = yield* SqlClient.SqlClient
          const mona = yield* Staff.member(client, sql, "mona", "admin")
          const bob = yield* client.signUp("bob")
          const call = (method: string, path: string, { token }: Someone, json?: object) =>
            client.call(method, `/api/${path}`, json === undefined ? { token } : { token, json })
          const rule = (yield* call("POST", "x/admin/rules", mona, { text: "Be <kind>" })).body
          const [post, own] = [yield* client.post(bob, "rude"), yield* client.post(mona, "fine")]
          const reported = { account_id: bob.id, status_ids: [post.id], rule_ids: [rule.id], category: "violation" }
          const report = (yield* call("POST", "v1/reports", mona, reported)).body
          yield* call("DELETE", `v1/statuses/${post.id}`, bob)
          for (
            const bad of [
              { type: "ban" },
              { duration: -1 },
              { status_ids: [own.id] },
              { rule_ids: ["7"] },
              { text: "x".repeat(2_001) }
            ]
          ) assert.strictEqual(yield* mona.act(bob, "action", bad), 422, JSON.stringify(bad))
          assert.strictEqual(yield* mona.act(bob, "action", { report_id: "7" }), 404)

          yield* mona.act(bob, "action", { text: "Stop <that>", report_id: report.id, send_email_notification: false })
          assert.isTrue((yield* mona.get(`/api/x/admin/reports/${report.id}`)).action_taken)
          const [told, ...others] = (yield* call("GET", "v1/notifications", bob)).body
          assert.deepStrictEqual([told.type, others, problems("Notification", told)], ["moderation_warning", [], []])
          assert.deepInclude(told.moderation_warning, { action: "none", text: "Stop <that>", status_ids: [post.id] })

          const scheduled_at = new Date(Date.now() + 3_600_000).toISOString()
          yield* client.post(bob, "later", { scheduled_at })
          const stream = yield* Streams.socket(client.base, "/api/v1/streaming?stream=user", { token: bob.token })
          yield* mona.act(bob, "action", { type: "disable", text: "A break", rule_ids: [rule.id] })
          yield* Streams.ended(stream)
          assert.strictEqual((yield* call("GET", "v1/timelines/home", bob)).status, 403)
          assert.isUndefined((yield* mona.get(`/api/v1/accounts/${bob.id}`)).suspended)
          yield* sql`UPDATE scheduled_posts SET attempt_at = now()`
          yield* eventually(sql`SELECT 1 FROM scheduled_posts WHERE attempt_at IS NULL`, (rows) => rows.length === 1)
          const mail = yield* nextMail(mails)
          assert.strictEqual(mail.to, "bob@rookery.example")
          assert.match(mail.text, /Account frozen.*A break.*Be <kind>.*\/account-status/s)

          const [frozen, warning] = (yield* call("GET", "x/sanctions", bob)).body
          assert.deepStrictEqual(
            [frozen.action, warning.rules, warning.report_id],
            ["disable", ["Be <kind>"], undefined]
          )
          const appeal = (by: Someone, text: string) =>
            Effect.map(call("POST", `x/sanctions/${frozen.id}/appeal`, by, { text }), ({ status }) => status)
          assert.deepStrictEqual(
            [
              yield* appeal(mona, "not mine"),
              yield* appeal(bob, " "),
              yield* appeal(bob, "Sorry"),
              yield* appeal(bob, "More")
            ],
            [404, 422, 200, 422]
          )
          assert.isTrue((yield* call("POST", `x/admin/appeals/${frozen.id}/reject`, mona)).body.active)
          assert.strictEqual((yield* call("POST", `x/admin/appeals/${frozen.id}/approve`, mona)).status, 422)

          yield* mona.act(bob, "action", { type: "suspend", text: "Too <much>", duration: 86_400 })
          yield* mona.act(bob, "enable")
          assert.isTrue((yield* client.ok("GET", "/api/v1/accounts/lookup?acct=bob")).suspended)
          const { client_id, client_secret } = yield* client.register()
          const grant = (password: string) =>
            Effect.map(
              client.call("POST", "/oauth/token", {
                form: { grant_type: "password", client_id, client_secret, username: "bob", password }
              }),
              ({ body }) => body.error_description
            )
          assert.match(yield* grant("correct horse"), /^Your account is suspended/)
          assert.match(yield* grant("a guess"), /password is wrong/)

          const browser = makeBrowser(client.base)
          assert.notInclude((yield* browser.visit("/account-status")).text, "Too")
          const query = new URLSearchParams({
            client_id,
            response_type: "code",
            redirect_uri: "urn:ietf:wg:oauth:2.0:oob"
          })
          const { location } = yield* browser.logIn(yield* browser.visit(`/oauth/authorize?${query.toString()}`), "bob")
          assert.strictEqual(location, "/account-status")
          yield* sql`
            INSERT INTO sanctions (account, kind) SELECT ${
              BigInt(bob.id)
            }, 'delete_statuses' FROM generate_series(1, 100)`
          const page = yield* browser.visit(location!)
          assert.match(page.text, /Account suspended.*Post deleted/s, "deleted posts do not bury the suspension")
          assert.match(page.text, /Account suspended.*Until .*Too &lt;much&gt;.*The appeal was rejected/s)
          assert.strictEqual((yield* browser.submit(page, { text: "Forged", form_key: "x" })).status, 403)
          assert.strictEqual((yield* browser.submit(page, { text: "Please" })).status, 303)
          yield* browser.press(
            yield* browser.visit(`/oauth/authorize?${query.toString()}&force_login=true`),
            "log_in",
            {
              username: "mona",
              password: "correct horse"
            }
          )
          assert.deepStrictEqual(yield* sql`SELECT account FROM oauth_logins`, [{ account: BigInt(mona.id) }])
          const [pending, ...more] = yield* mona.get("/api/x/admin/appeals")
          assert.deepStrictEqual([pending.appeal, more], [{ text: "Please", state: "pending" }, []])
          assert.isFalse((yield* call("POST", `x/admin/appeals/${pending.id}/approve`, mona)).body.active)
          assert.strictEqual((yield* call("GET", "v1/timelines/home", bob)).status, 200)
          assert.deepStrictEqual(
            (yield* mona.get(`/api/x/admin/log?account_id=${bob.id}`)).map((entry: { action: string }) => entry.action)
              .toReversed(),
            ["warn", "resolve", "freeze", "reject_appeal", "suspend", "unfreeze", "approve_appeal"]
          )
        })), { settings: { mail: { smtpUrl: url, from: "rookery@rookery.example" } } }))
  ))
