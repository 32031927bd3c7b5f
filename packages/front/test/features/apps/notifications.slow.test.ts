/** Tests an app's own notifications, and Web Push for its users. */
import { assert, it } from "@effect/vitest"
import { perAccountMax } from "@rookery/domain/apps/AppMessages"
import { sweep } from "@rookery/store/db/Sweep"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Secrets from "../../../src/features/auth/Secrets.ts"
import * as Apps from "../../fixtures/Apps.ts"
import { type Client, eventually, withFront } from "../../fixtures/FrontFixture.ts"
import * as Push from "../../fixtures/PushService.ts"
import * as Staff from "../../fixtures/Staff.ts"
import * as Streams from "../../fixtures/Streams.ts"

const supported = "supported_types[]=app.message"

const setUp = Effect.fnUntraced(function*(client: Client) {
  const sql = yield* SqlClient.SqlClient
  const owner = yield* Staff.member(client, sql, "olga", "owner")
  const app = yield* Apps.add(client, owner, "Shop")
  const send = (to: string, json: object, token = app.server.secret, headers = {}) =>
    client.call("POST", `${Apps.accountsPath}/${to}/notifications`, { token, json, headers })
  return { sql, owner, app, send, ann: yield* app.person("ann") }
})

it.live("a message is in the lists, counts and streams of its app, and of others who ask for its type, once", () =>
  withFront((client) =>
    Effect.scoped(Effect.gen(function*() {
      const { ann, app, owner, send, sql } = yield* setUp(client)
      // A token as a Mastodon app has one.
      const oauth = "o".repeat(43)
      yield* sql`INSERT INTO oauth_tokens (token_hash, app_id, account, scopes, created_at)
        SELECT ${Secrets.digest(oauth)}, min(id), ${ann.id}::bigint, 'read', now() FROM oauth_apps`
      const signed = yield* Apps.sign(app.signing, "ann")
      const get = (path: string, headers = {}, token = oauth) => client.ok("GET", `/api/${path}`, { token, headers })
      const counts = (query: string, token = oauth) =>
        Effect.forEach(
          ["v1", "v2"],
          (v) => Effect.map(get(`${v}/notifications/unread_count?${query}`, {}, token), (r) => r.count)
        )
      const open = (query: string, token = oauth) =>
        Streams.socket(client.base, `/api/v1/streaming?${query}`, { token })
      const [subscribed, mastodons] = [yield* open(""), yield* open("stream=user")]
      subscribed.send({ type: "subscribe", stream: "user", supported_types: ["app.message"] })
      subscribed.send({})
      yield* eventually(Effect.sync(() => subscribed.received), (all) => all.length === 1)
      const ours = [
        subscribed,
        yield* open(`stream=user&${supported}`),
        yield* open("stream=user", signed),
        yield* open("stream=user&supported_types[]=mention", ann.token),
        yield* Streams.serverSent(client.base, "/api/x/stream", ann.token)
      ]

      const content = { text: "<b>Shipped</b>", url: "https://shop.example/7", custom: { order: 7, gift: null } }
      const replies = yield* Effect.all(
        Array.from({ length: 6 }, () => send("ann", { ...content, idempotency_key: 7 })),
        { concurrency: "unbounded" }
      )
      const message = { id: replies[0]!.body.id, app_name: "Shop", ...content }
      replies.push(yield* send("ann", { text: "Other" }, undefined, { "idempotency-key": "7" }))
      for (const { body } of replies) assert.deepStrictEqual(body, message)

      const [one, ...more] = yield* get(`v1/notifications?${supported}`)
      assert.deepStrictEqual([one.type, one.account.id, one.app_message, more], ["app.message", ann.id, message, []])
      assert.deepStrictEqual((yield* get(`v2/notifications?${supported}`)).notification_groups[0].app_message, message)
      assert.deepStrictEqual(
        [yield* counts(supported), yield* counts(""), yield* get("v1/notifications")],
        [[1, 1], [0, 0], []]
      )
      for (const token of [ann.token, signed]) {
        assert.deepStrictEqual(yield* get("v1/notifications", {}, token), [one])
        assert.lengthOf((yield* get("v2/notifications", {}, token)).notification_groups, 1)
        assert.deepStrictEqual(yield* counts("", token), [1, 1])
        assert.deepStrictEqual(yield* counts("exclude_types[]=app.message", token), [0, 0])
      }
      const [unknown] = yield* get("v1/notifications?supported_types[]=mention", { "accept-language": "de" })
      assert.deepStrictEqual(unknown.fallback, { title: "Mitteilung von Shop", summary: content.text, details: null })
      assert.deepStrictEqual(
        yield* sql`SELECT shows_staff_notification(account, kind, -object, from_account) AS earlier
        FROM notifications WHERE account = ${ann.id}::bigint`,
        [{ earlier: false }]
      )

      for (const stream of ours) {
        assert.include((yield* Streams.events(stream, "notification", 1))[0]!.payload, "Shipped")
      }
      yield* client.ok("POST", `/api/v1/accounts/${ann.id}/follow`, owner)
      yield* Streams.events(mastodons, "notification", 1)
      assert.notInclude(JSON.stringify(mastodons.received), "Shipped")
      yield* client.ok("POST", "/api/v1/markers", {
        token: ann.token,
        json: { notifications: { last_read_id: one.id } }
      })
      assert.deepStrictEqual(yield* counts("types[]=app.message"), [0, 0])

      const other = yield* Apps.add(client, owner, "Other")
      const reading = yield* app.key("server", { scopes: "read write:accounts" })
      yield* owner.appoint(yield* app.person("staff"), "moderator")
      const refused = yield* Effect.all([
        ...[
          { text: " " },
          { text: "x".repeat(501) },
          { url: "javascript:1" },
          { custom: [] },
          { idempotency_key: "a b" }
        ]
          .map((json) => send("ann", { text: "Hi", ...json })),
        ...[ann.token, reading.secret, other.server.secret].map((token) => send("ann", content, token)),
        send("staff", content)
      ])
      assert.deepStrictEqual(refused.map(({ status }) => status), [422, 422, 422, 422, 422, 403, 403, 404, 403])

      // The oldest gives way, with its notification.
      yield* sql`INSERT INTO app_messages (account, app, key, text)
        SELECT account, app, n, 'Filler' FROM app_messages, generate_series(100, ${98 + perAccountMax}::int) n`
      yield* send("ann", { text: "Delivered", url: null, custom: null })
      assert.lengthOf(yield* sql`SELECT 1 FROM app_messages`, perAccountMax)
      assert.lengthOf(yield* sql`SELECT 1 FROM notifications WHERE object < 0 AND account = ${ann.id}::bigint`, 1)
      yield* sweep({ notificationDays: 0 })
      assert.isEmpty(yield* sql`SELECT 1 FROM app_messages`)
    }))
  ))

it.live("each device of an app's user gets pushes, for as long as the key may act for the account", () =>
  withFront((client) =>
    Effect.scoped(Effect.gen(function*() {
      const { ann, app, owner, send, sql } = yield* setUp(client)
      const push = yield* Push.startService(client)
      assert.strictEqual((yield* client.call("GET", Push.path, ann)).status, 403)
      const [first, second] = yield* Effect.all([1, 2].map(() => app.key("signing", { scopes: "read push" })))
      const as = (key: Apps.Key, sub = "ann") => Effect.map(Apps.sign(key, sub), (token) => ({ ...ann, token }))
      const reached = Effect.andThen(
        send("ann", { text: "Hi" }),
        Effect.map(push.drained, (all) => all.map(({ to }) => to).toSorted())
      )

      yield* push.subscribe(yield* as(first!), "phone", "app.message")
      yield* send("ann", { text: "Shipped", url: "https://shop.example/7" })
      assert.deepInclude((yield* push.drained)[0]!.payload, {
        title: "Message from Shop",
        body: "Shipped",
        url: "https://shop.example/7",
        access_token: ""
      })
      assert.strictEqual((yield* client.ok("GET", Push.path, yield* as(first!))).endpoint, push.site.url("/phone"))
      for (const to of ["laptop", "tablet"]) yield* push.subscribe(yield* as(first!), to, "app.message")
      assert.strictEqual((yield* client.call("DELETE", Push.path, yield* as(first!))).status, 422)
      const tablet = `${Push.path}?endpoint=${push.site.url("/tablet")}`
      assert.strictEqual((yield* client.call("GET", tablet, yield* as(first!, "bob"))).status, 404)
      yield* client.ok("DELETE", tablet, yield* as(first!))
      yield* push.subscribe(yield* as(second!), "laptop", "app.message admin.sign_up follow")
      assert.deepStrictEqual(yield* reached, ["laptop", "phone"])

      yield* app.revoke(first!)
      assert.deepStrictEqual(yield* reached, ["laptop"])
      yield* push.subscribe(yield* as(second!, "bob"), "bob", "app.message")
      yield* client.ok("DELETE", `${Apps.accountsPath}/bob`, { token: app.server.secret })
      yield* eventually(sql`SELECT 1 FROM push_subscriptions`, (rows) => rows.length === 1)

      yield* owner.appoint(ann, "moderator")
      yield* client.ok("POST", `/api/v1/accounts/${ann.id}/follow`, owner)
      assert.isEmpty(yield* push.drained)
      yield* sql`DELETE FROM account_roles WHERE account = ${ann.id}::bigint`
      yield* sql`UPDATE app_keys SET expires_at = now() WHERE id = ${second!.id}`
      assert.strictEqual((yield* send("ann", { text: "Late" })).status, 200)
      assert.isEmpty(yield* push.drained)
      yield* sweep({ notificationDays: 30 })
      assert.isEmpty(yield* sql`SELECT 1 FROM push_subscriptions`)
    })), { settings: Push.settings }))
