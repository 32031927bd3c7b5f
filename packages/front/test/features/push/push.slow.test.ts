/** Web Push, from the subscription to the decrypted message at a push service on loopback. */
import { assert, it } from "@effect/vitest"
import * as WebPush from "@rookery/domain/push/WebPush"
import { PushStore } from "@rookery/store/push/PushStore"
import { Effect, Queue, Stream } from "effect"
import { SqlClient } from "effect/sql"
import type { IncomingHttpHeaders } from "node:http"
import type { Level } from "../../../src/admission/Levels.ts"
import * as ServerKeys from "../../../src/features/push/ServerKeys.ts"
import { withDatacenters } from "../../fixtures/DatacentersFixture.ts"
import { eventually, withFront, withFronts } from "../../fixtures/FrontFixture.ts"
import { keysOf, signerOf } from "../../fixtures/PushDevice.ts"
import { device, join, path, settings, startService } from "../../fixtures/PushService.ts"
import { member } from "../../fixtures/Staff.ts"

it.live("a token has one subscription, which is checked, changed, and ends with it", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const { token } = yield* join(client, "ann")
      const keys = keysOf(device)
      const form = {
        "subscription[endpoint]": "https://push.test",
        "subscription[keys][p256dh]": keys.p256dh,
        "subscription[keys][auth]": keys.auth,
        "data[alerts][admin.sign_up]": "True",
        "data[alerts][unknown]": "1",
        policy: "followed"
      }
      for (const method of ["GET", "PUT"]) assert.strictEqual((yield* client.call(method, path, { token })).status, 404)
      const withoutScope = yield* client.signUp("bob")
      assert.strictEqual((yield* client.call("POST", path, { token: withoutScope.token, form })).status, 403)

      const made = yield* client.ok("POST", path, { token, form })
      const key = (yield* client.ok("GET", "/api/v2/instance")).configuration.vapid.public_key
      assert.lengthOf(Buffer.from(key, "base64"), 65)
      assert.strictEqual((yield* client.register()).vapid_key, key)
      assert.include(made, { endpoint: "https://push.test", standard: false, policy: "followed", server_key: key })
      assert.include(made.alerts, { "admin.sign_up": true, mention: false })

      const wrong = [
        ["subscription[endpoint]", "push.test", "endpoint"],
        ["subscription[endpoint]", "ftp://push.test", "endpoint"],
        ["subscription[endpoint]", "https://127.0.0.2/", "public address"],
        ["subscription[keys][p256dh]", Buffer.alloc(65, 4).toString("base64"), "p256dh"],
        ["subscription[keys][auth]", "c2hvcnQ", "auth"],
        ["policy", "some", "policy"]
      ] as const
      for (const [field, value, cause] of wrong) {
        const { body, status } = yield* client.call("POST", path, { token, form: { ...form, [field]: value } })
        assert.strictEqual(status, 422, value)
        assert.include(body.error, cause)
      }
      assert.deepStrictEqual(yield* client.ok("GET", path, { token }), made)

      const changed = yield* client.ok("PUT", path, { token, json: { data: { alerts: { quote: true } } } })
      assert.deepStrictEqual(changed, { ...made, alerts: { ...made.alerts, "admin.sign_up": false, quote: true } })
      assert.deepStrictEqual(yield* client.ok("PUT", path, { token, form: { policy: "none" } }), {
        ...changed,
        policy: "none"
      })
      assert.deepStrictEqual(yield* client.ok("DELETE", path, { token }), {})
      assert.strictEqual((yield* client.call("GET", path, { token })).status, 404)

      for (const to of ["a", "b"]) {
        yield* client.ok("POST", path, {
          token,
          form: { ...form, "subscription[endpoint]": `https://push.test/${to}` }
        })
      }
      const stored = sql<{ endpoint: string; row: string }>`SELECT endpoint, s::text AS row FROM push_subscriptions s`
      assert.deepStrictEqual((yield* stored).map(({ endpoint }) => endpoint), ["https://push.test/b"])
      assert.notInclude((yield* stored)[0]!.row, token)

      const { client_id, client_secret } = yield* client.register("push")
      const app = { client_id, client_secret }
      const grant = { ...app, grant_type: "password", username: "ann", password: "correct horse", scope: "push" }
      let newest = ""
      for (let n = 0; n < WebPush.subscriptionsPerAccountMax; n++) {
        newest = (yield* client.ok("POST", "/oauth/token", { json: grant })).access_token
        yield* client.ok("POST", path, { token: newest, form })
      }
      assert.strictEqual((yield* client.call("GET", path, { token })).status, 404)
      yield* client.ok("POST", "/oauth/revoke", { json: { ...app, token: newest } })
      assert.lengthOf(yield* stored, WebPush.subscriptionsPerAccountMax - 1)
    }), { settings }))

it.live("two fronts send each notification once, in both encryptions, by alerts and policies", () =>
  withFronts(2, ([client, second]) =>
    Effect.gen(function*() {
      const { ok, post } = client!
      const sql = yield* SqlClient.SqlClient
      const { drained, site, subscribe, titles } = yield* startService(client!)
      const [ann, bob, cat, dan] = yield* Effect.forEach(["ann", "bob", "cat", "dan"], (name) => join(client!, name))
      const { server_key } = yield* subscribe(ann!, "ann", "mention quote quoted_update admin.report admin.sign_up")
      yield* subscribe(
        bob!,
        "bob",
        "mention favourite",
        { standard: true, language: "de-AT", with_token: false } as object
      )
      yield* (yield* startService(second!)).subscribe(dan!, "dan", "poll")

      const hello = yield* post(cat!, "@ann @bob 1 < 2")
      const both = (yield* drained).toSorted((a, b) => a.to.localeCompare(b.to))
      const [listed] = yield* ok("GET", "/api/v1/notifications", { token: ann!.token })
      assert.deepStrictEqual(both.map(({ headers }) => headers["content-encoding"]), ["aesgcm", "aes128gcm"])
      assert.deepStrictEqual(both[0]!.payload, {
        access_token: ann!.token,
        preferred_locale: "en",
        notification_id: Number(listed.id),
        notification_type: "mention",
        icon: hello.account.avatar_static,
        title: "cat mentioned you",
        body: "@ann @bob 1 < 2",
        account_id: ann!.id,
        path: `/@cat/${hello.id}`
      })
      assert.include(both[1]!.payload, { access_token: "", title: "cat hat dich erwähnt", body: "@ann @bob 1 < 2" })
      for (const { headers } of both) {
        const { claims, key } = signerOf(headers)
        assert.strictEqual(`${key}=`, server_key)
        assert.include(claims, { aud: site.url(""), sub: "mailto:admin@rookery.example" })
        assert.strictEqual(headers["ttl"], "172800")
      }

      // These notifications are made by functions in the database.
      yield* sql`UPDATE accounts SET role = 'moderator' WHERE id = ${BigInt(ann!.id)}`
      const own = yield* post(ann!, "Mine")
      yield* post(cat!, "Look", { quoted_status_id: own.id })
      yield* post(ann!, "Look", { quoted_status_id: hello.id })
      yield* ok("PUT", `/api/v1/statuses/${hello.id}`, { token: cat!.token, json: { status: "@ann @bob 2 < 3" } })
      yield* ok("POST", "/api/v1/reports", { token: cat!.token, json: { account_id: dan!.id } })
      yield* ok("POST", `/api/v1/statuses/${own.id}/favourite`, { token: cat!.token })
      yield* join(client!, "eve")
      assert.deepStrictEqual(yield* titles, [
        "ann: New report",
        "ann: cat edited a post you quoted",
        "ann: cat quoted your post",
        "ann: eve signed up"
      ])

      yield* ok("POST", `/api/v1/accounts/${cat!.id}/follow`, { token: ann!.token })
      yield* ok("POST", `/api/v1/accounts/${ann!.id}/follow`, { token: dan!.token })
      const expected = { followed: ["ann: cat mentioned you"], follower: ["ann: dan mentioned you"], none: [] }
      for (const [policy, wanted] of Object.entries(expected)) {
        yield* subscribe(ann!, "ann", "mention", { policy })
        for (const sender of [bob!, cat!, dan!]) yield* post(sender, `@ann ${policy}`)
        assert.deepStrictEqual(yield* titles, wanted, policy)
      }
    }), { settings }))

it.live("an overloaded front sends nothing, and afterwards only what people would still see", () =>
  Effect.flatMap(Queue.unbounded<Level>(), (levels) =>
    withFront((client) =>
      Effect.gen(function*() {
        const { ok, post } = client
        const sql = yield* SqlClient.SqlClient
        const { drained, subscribe, waiting } = yield* startService(client)
        const person = (name: string) => join(client, name)
        const [ann, bob, gone] = [yield* person("ann"), yield* person("bob"), yield* person("gone")]
        const [blocked, muted, fan] = [yield* person("blocked"), yield* person("muted"), yield* person("fan")]
        const asAnn = (path: string, json = {}) => ok("POST", `/api/${path}`, { token: ann.token, json })
        const setLevel = (level: Level) =>
          Effect.andThen(
            Queue.offer(levels, level),
            eventually(ok("GET", "/api/x/status"), (now) => now.level === level)
          )
        yield* setLevel("saving")
        yield* subscribe(ann, "ann", "mention favourite")
        yield* subscribe(gone, "gone", "mention")
        const keywords_attributes = [{ keyword: "spoiler" }]
        yield* asAnn("v2/filters", {
          title: "No",
          context: ["notifications"],
          filter_action: "hide",
          keywords_attributes
        })

        for (const sender of [blocked, muted, gone]) yield* post(sender, "@ann hidden")
        yield* post(bob, "@ann a spoiler")
        yield* post(bob, "@gone hidden")
        const deleted = yield* post(bob, "@ann deleted")
        const own = yield* post(ann, "Mine")
        for (const verb of ["favourite", "unfavourite"]) {
          yield* ok("POST", `/api/v1/statuses/${own.id}/${verb}`, { token: fan.token })
        }
        yield* post(bob, "@ann shown")
        yield* ok("PATCH", "/api/v2/notifications/policy", { token: ann.token, json: { for_not_following: "filter" } })
        yield* post(fan, "@ann held back")
        // This wakes the worker.
        yield* subscribe(ann, "ann", "mention favourite")
        yield* ok("DELETE", `/api/v1/statuses/${deleted.id}`, { token: bob.token })
        yield* asAnn(`v1/accounts/${blocked.id}/block`)
        yield* asAnn(`v1/accounts/${muted.id}/mute`)
        yield* (yield* member(client, sql, "maria", "moderator")).act(gone, "action", { type: "suspend" })

        // A flood of likes, written as any version does.
        yield* sql`
          WITH made AS (
            INSERT INTO notifications (account, kind, object, from_account)
            SELECT ${BigInt(ann.id)}, 0, n, ${BigInt(bob.id)} FROM generate_series(1, 200) n RETURNING id)
          INSERT INTO outbox (owner, kind, payload, claimed_until)
          SELECT a.id, 5, jsonb_build_object('no', a.no, 'shard', a.shard, 'ids', jsonb_agg(made.id::text)), now()
          FROM made, accounts a WHERE a.id = ${BigInt(ann.id)} GROUP BY a.id`
        assert.deepStrictEqual(
          (yield* waiting).map(({ attempts }) => attempts),
          Array.from({ length: 7 + 50 }, () => 0)
        )
        // Another front takes its share of each account, and dies.
        const claimed = yield* (yield* PushStore).claim({ count: 64, perAccount: 4, exceptAccounts: [], seconds: 0 })
        assert.sameMembers(claimed.map(({ account }) => String(account)), [ann.id, ann.id, ann.id, ann.id, gone.id])
        yield* setLevel("normal")
        assert.deepStrictEqual((yield* drained).map(({ payload }) => payload["body"]), ["@ann shown"])
      }), { settings, levelsByHand: Stream.fromQueue(levels) })))

it.live("messages are retried within bounds, gone subscriptions end, and older keys keep working", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      let statusFor = (_headers: IncomingHttpHeaders): number => 429
      const { drained, subscribe, waiting } = yield* startService(client, (_to, headers) => statusFor(headers))
      const [ann, bob] = [yield* join(client, "ann"), yield* join(client, "bob")]
      const { server_key: first } = yield* subscribe(ann, "ann", "mention")
      const statuses = Effect.map(drained, (all) => all.map(({ status }) => status))
      const mention = client.post(bob, "@ann hello")
      const subscription = client.call("GET", path, { token: ann.token })
      const postponed = Effect.andThen(mention, eventually(waiting, ([row]) => row!.seconds > 500))

      yield* postponed
      statusFor = () => 201
      yield* sql`UPDATE push_messages SET due_at = now()`
      assert.deepStrictEqual(yield* statuses, [429, 201])
      statusFor = () => 429
      yield* postponed
      yield* sql`UPDATE push_messages SET due_at = now(), attempts = ${WebPush.attemptsMax - 1}`
      assert.deepStrictEqual(yield* statuses, [429, 429])

      // The key of a datacenter that started earlier arrives.
      yield* sql`INSERT INTO server_secrets (id, name, value) VALUES (1, 'web push', ${ServerKeys.mint()})`
      const announced = Effect.map(client.register(), (app) => app.vapid_key)
      yield* eventually(announced, (key) => key !== first)
      statusFor = (headers) => `${signerOf(headers).key}=` === first ? 201 : 403
      yield* mention
      assert.deepStrictEqual(yield* statuses, [201])
      // The app subscribes again, with what its push service made for the first key.
      assert.notStrictEqual((yield* subscribe(ann, "ann", "mention")).server_key, first)
      yield* mention
      assert.deepStrictEqual(yield* statuses, [403, 201])
      assert.strictEqual((yield* subscription).body.server_key, first)

      for (const [status, afterwards] of [[400, 200], [410, 404]] as const) {
        statusFor = () => status
        yield* mention
        assert.deepStrictEqual(yield* statuses, [status])
        assert.strictEqual((yield* subscription).status, afterwards)
      }
    }), { settings }))

it.live("datacenters agree on a key, and push what happened in another one", () =>
  withDatacenters(({ all }) =>
    Effect.gen(function*() {
      const [east, west] = [all[0]!, all[1]!]
      const keys = Effect.forEach(all, ({ client }) => Effect.map(client.register(), (app) => app.vapid_key))
      yield* eventually(keys, (announced) => new Set(announced).size === 1)
      const [ann, bob, cat] = [
        yield* join(west.client, "ann"),
        yield* join(east.client, "bob"),
        yield* join(east.client, "cat")
      ]
      yield* west.addRemoteAccount(bob, "bob")
      yield* west.addRemoteAccount(cat, "cat")
      yield* west.sql`UPDATE accounts SET role = 'moderator' WHERE id = ${BigInt(ann.id)}`
      const service = yield* Effect.provideService(startService(west.client), SqlClient.SqlClient, west.sql)
      yield* service.subscribe(ann, "ann", "admin.report")
      const report = yield* east.client.ok("POST", "/api/v1/reports", {
        token: bob.token,
        json: { account_id: cat.id }
      })
      const [message] = yield* eventually(service.drained, (arrived) => arrived.length > 0)
      assert.include(message!.payload, {
        access_token: ann.token,
        body: "@cat",
        path: `/moderation/reports/${report.id}`
      })
      assert.strictEqual(`${signerOf(message!.headers).key}=`, (yield* keys)[0])
    }), settings))

it.live("a copy of another server sends no push message", () =>
  withFronts(1, ([client]) =>
    Effect.gen(function*() {
      const { drained, subscribe } = yield* startService(client)
      const [ann, bob] = [yield* join(client, "ann"), yield* join(client, "bob")]
      yield* subscribe(ann, "ann", "mention")
      yield* client.post(bob, "@ann hello")
      assert.lengthOf(yield* client.ok("GET", "/api/v1/notifications", { token: ann.token }), 1)
      assert.isEmpty(yield* drained)
    }), { settings: { ...settings, isCopy: true } }))
