/** Tests roles, and Mastodon's admin API for accounts. */
import { assert, it } from "@effect/vitest"
import { sweep } from "@rookery/store/db/Sweep"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { createRestAPIClient } from "masto"
import { problems } from "../../../fixtures/Contract.ts"
import { type Datacenter, defineIsRemote, withDatacenters } from "../../../fixtures/DatacentersFixture.ts"
import { eventually, withFront } from "../../../fixtures/FrontFixture.ts"
import { makeApply, verify } from "../../../fixtures/SignUps.ts"
import * as Staff from "../../../fixtures/Staff.ts"

it.live("the staff acts only downwards, finds accounts, and works with masto", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const olga = yield* Staff.member(client, sql, "olga", "owner")
      const signUp = (name: string) =>
        Effect.map(client.signUpWith(name, Staff.scopes), (one) => Staff.actingAs(client, one))
      const [adam, mona, bob] = [yield* signUp("adam"), yield* signUp("mona"), yield* signUp("bob")]
      assert.deepStrictEqual([yield* olga.appoint(adam, "admin"), yield* adam.appoint(mona, "moderator")], [200, 200])
      assert.deepStrictEqual(
        (yield* bob.get(`/api/v1/accounts/${mona.id}`)).roles.map((role: { name: string }) => role.name),
        [
          "Moderator"
        ]
      )
      assert.deepInclude((yield* mona.get("/api/x/admin/log"))[0], { by: adam.id, subject: "none → moderator" })

      const status = (method: string, path: string, { token }: typeof mona) =>
        Effect.map(client.call(method, `/api/${path}`, { token }), (reply) => reply.status)
      const post = yield* client.post(adam, "mine")
      const refused = [
        mona.appoint(bob, "moderator"),
        adam.appoint(bob, "admin"),
        adam.appoint(adam, "owner"),
        adam.appoint(olga, "none"),
        mona.act(adam, "action"),
        mona.act(mona, "action"),
        adam.act(olga, "unsilence"),
        adam.act(adam, "unsilence"),
        status("POST", `x/admin/accounts/${olga.id}/unsuspend`, adam),
        status("DELETE", `x/admin/posts/${post.id}`, mona),
        status("DELETE", `v1/admin/accounts/${bob.id}`, adam)
      ]
      assert.deepStrictEqual(yield* Effect.all(refused), refused.map(() => 403))
      assert.strictEqual(yield* olga.appoint(olga, "admin"), 422, "the last owner")
      assert.strictEqual(yield* status("DELETE", `x/admin/posts/${post.id}`, olga), 200)
      assert.lengthOf(yield* sql`DELETE FROM sanctions WHERE kind = 'delete_statuses' RETURNING 1`, 1)

      const found = (query: string) =>
        Effect.map(mona.get(`/api/${query}`), (list) => list.map((one: { username: string }) => one.username).join())
      const account = createRestAPIClient({ url: client.base, accessToken: mona.token }).v1.admin.accounts.$select(
        bob.id
      )
      for (
        const [type, flag, undo] of [
          ["sensitive", "sensitized", "unsensitive"],
          ["silence", "silenced", "unsilence"],
          ["disable", "disabled", "enable"],
          ["suspend", "suspended", "unsuspend"]
        ] as const
      ) {
        yield* Effect.promise(() => account.action.create({ type }))
        assert.isTrue((yield* Effect.promise(() => account.fetch()))[flag], flag)
        assert.strictEqual(yield* found(`v1/admin/accounts?${flag}=true`), "bob")
        assert.strictEqual(yield* found(`v2/admin/accounts?status=${flag}`), "bob")
        assert.isFalse((yield* Effect.promise(() => account[undo]()))[flag], flag)
      }
      assert.deepStrictEqual(problems("AdminAccount", yield* mona.get(`/api/v1/admin/accounts/${bob.id}`)), [])

      yield* mona.act(bob, "action", { type: "suspend" })
      const expected = {
        "v1/admin/accounts?local=true&staff=false": "mona,adam,olga",
        "v1/admin/accounts?remote=true": "",
        "v1/admin/accounts?pending=true": "",
        "v2/admin/accounts?origin=local&limit=2": "bob,mona",
        "v2/admin/accounts?permissions=staff": "mona,adam,olga",
        "v2/admin/accounts?role_ids[]=1&role_ids[]=4": "mona,olga",
        "v2/admin/accounts?username=@AD": "adam",
        "v2/admin/accounts?username=%25": "",
        "v2/admin/accounts?email=bob@": "bob",
        "v2/admin/accounts?email=@rookery.example&status=active&ip=": "mona,adam,olga",
        "v2/admin/accounts?ip=192.0.2.0/24": ""
      }
      for (const [query, names] of Object.entries(expected)) assert.strictEqual(yield* found(query), names, query)
      assert.strictEqual(yield* status("GET", "v2/admin/accounts?ip=nonsense", mona), 422)

      assert.strictEqual(yield* status("DELETE", `v1/admin/accounts/${bob.id}`, mona), 403)
      assert.strictEqual(yield* status("DELETE", `v1/admin/accounts/${bob.id}`, adam), 200)
      yield* eventually(status("GET", `v1/admin/accounts/${bob.id}`, adam), (code) => code === 404)
      assert.deepStrictEqual(yield* sql`SELECT id FROM sanctions`, [])

      // The rows below come from a datacenter that had not heard of the sign-up, or of the deletion.
      yield* client.ok("PATCH", "/api/x/admin/settings", { token: olga.token, json: { sign_up: "approval" } })
      const { access_token: token } = (yield* (yield* makeApply(client))("eve")).body
      const [eve] = yield* mona.get("/api/x/admin/applications")
      yield* sql`INSERT INTO sanctions (id, account, kind)
                 VALUES (1, ${BigInt(eve.id)}, 'suspend'), (2, ${BigInt(bob.id)}, 'silence')`
      // Sanction 3 has not arrived yet.
      yield* sql`INSERT INTO appeals (sanction, text) VALUES (1, 'no'), (2, 'no'), (3, 'no')`
      assert.strictEqual(yield* mona.act(eve, "approve"), 200)
      assert.strictEqual((yield* verify(client, token)).body.error, "Your login is currently disabled")
      yield* sweep({ notificationDays: 30 })
      assert.deepStrictEqual(
        yield* sql`SELECT sanction, s.id FROM appeals FULL JOIN sanctions s ON s.id = sanction ORDER BY sanction`,
        [{ sanction: 1n, id: 1n }, { sanction: 3n, id: null }]
      )
      yield* mona.act(eve, "unsuspend")
      assert.strictEqual((yield* verify(client, token)).status, 200)
    })
  ))

it.live("roles, sanctions, appeals and deletions reach the datacenter of the account", () =>
  withDatacenters((fixture) =>
    Effect.gen(function*() {
      // Otherwise another datacenter could take the request to delete a post, find no post, and drop it.
      yield* defineIsRemote(fixture)
      const [east, west] = fixture.all as [Datacenter, Datacenter]
      const olga = yield* Staff.member(east.client, east.sql, "olga", "owner")
      const mona = Staff.actingAs(west.client, yield* west.client.signUpWith("mona", Staff.scopes))
      const bob = yield* west.client.signUp("bob")
      yield* Effect.all([
        east.addRemoteAccount(mona, "mona"),
        east.addRemoteAccount(bob, "bob"),
        west.addRemoteAccount(olga, "olga")
      ])
      const statusOf = (path: string, { token }: typeof bob) =>
        Effect.map(west.client.call("GET", path, { token }), ({ status }) => status)

      assert.strictEqual(yield* olga.appoint(mona, "moderator"), 200)
      assert.strictEqual(yield* olga.act(bob, "action", { type: "suspend", text: "Spam" }), 200)
      assert.isTrue((yield* olga.get(`/api/v1/accounts/${bob.id}`)).suspended)
      yield* eventually(statusOf("/api/v1/admin/accounts", mona), (status) => status === 200)
      assert.strictEqual(yield* mona.act(olga, "action"), 403)
      yield* eventually(statusOf("/api/v1/timelines/home", bob), (status) => status === 403)

      const [{ id }] = yield* west.client.ok("GET", "/api/x/sanctions", bob)
      yield* west.client.ok("POST", `/api/x/sanctions/${id}/appeal`, { token: bob.token, json: { text: "No" } })
      yield* eventually(olga.get("/api/x/admin/appeals"), (list) => list.length === 1)
      const isTold = ({ client }: Datacenter, who: typeof bob, type: string) =>
        eventually(client.ok("GET", `/api/v1/notifications?types[]=${type}`, who), (list) => list.length === 1)
      yield* Effect.all([
        isTold(east, olga, "admin.appeal"),
        isTold(west, mona, "admin.appeal"),
        isTold(west, mona, "role.change")
      ])
      yield* east.client.ok("POST", `/api/x/admin/appeals/${id}/approve`, olga)
      yield* eventually(statusOf("/api/v1/timelines/home", bob), (status) => status === 200)
      assert.strictEqual(
        (yield* west.client.ok("GET", "/api/v1/notifications", bob))[0].moderation_warning.text,
        "Spam"
      )

      yield* isTold(west, bob, "sanction.lift")

      // This fixture copies no posts, so the request to delete one is written as the route does it.
      const post = yield* west.client.post(bob, "spam again")
      yield* east.sql`INSERT INTO post_removals VALUES (${BigInt(post.id)}, ${BigInt(olga.id)}, 'spam')`
      yield* eventually(statusOf(`/api/v1/statuses/${post.id}`, bob), (status) => status === 404)
      yield* eventually(
        olga.get(`/api/x/admin/accounts/${bob.id}/sanctions`),
        (all) => all.map(({ action }) => action).join() === "delete_statuses,suspend"
      )

      yield* olga.act(bob, "action", { type: "suspend" })
      yield* east.client.ok("DELETE", `/api/v1/admin/accounts/${bob.id}`, olga)
      yield* eventually(statusOf(`/api/v1/accounts/${bob.id}`, mona), (status) => status === 404)
    })
  ))
