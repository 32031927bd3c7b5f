/** What the staff sees when it decides an appeal. */
import { assert, it } from "@effect/vitest"
import { sweep } from "@rookery/store/db/Sweep"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { drain } from "../../../fixtures/Background.ts"
import { withFront } from "../../../fixtures/FrontFixture.ts"
import * as Groups from "../../../fixtures/Groups.ts"
import { added } from "../../../fixtures/Pictures.ts"
import * as Staff from "../../../fixtures/Staff.ts"

it.live("an appeal shows the staff the deleted text, its report and the reason, and shows the person none of them", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const [olga, mona] = yield* Effect.forEach(["olga", "mona"], (name) => Staff.member(client, sql, name, "owner"))
      const bob = yield* Staff.member(client, sql, "bob", "moderator")
      const ann = yield* client.signUp("ann")
      const call = ({ token }, method, path, json = {}) => client.ok(method, `/api/${path}`, { token, json })
      yield* (yield* Groups.make(client, bob, "club")).add(ann)
      const posts = {
        open: yield* client.post(bob, "secret one", { spoiler_text: "CW" }),
        reported: yield* client.post(bob, "@ann secret two", { visibility: "direct" }),
        unreported: yield* client.post(bob, "secret three", { visibility: "private" }),
        inGroup: yield* client.post(bob, "@club secret four")
      }
      const [ofMessage, ofGroupPost] = yield* Effect.forEach(
        [posts.reported, posts.inGroup],
        ({ id }) => call(ann, "POST", "v1/reports", { account_id: bob.id, status_ids: [id] })
      )
      for (const [name, { id }] of Object.entries(posts)) {
        yield* call(mona, "DELETE", `x/admin/posts/${id}`, { reason: `secret ${name}` })
      }
      yield* olga.act(bob, "action", { type: "none", text: "Stop", reason: "secret warning" })
      const own = (yield* bob.get("/api/x/sanctions")).toReversed()
      for (const { id } of own) yield* call(bob, "POST", `x/sanctions/${id}/appeal`, { text: "Please" })

      const appeals = (yield* olga.get("/api/x/admin/appeals")).toReversed()
      assert.deepStrictEqual(appeals.map((one) => [one.posts[0]?.text, one.report_id, one.reason, one.by_username]), [
        ["CW\n\nsecret one", null, "secret open", "mona"],
        ["", ofMessage.id, "secret reported", "mona"],
        ["", null, "secret unreported", "mona"],
        ["", ofGroupPost.id, "secret inGroup", "mona"],
        [undefined, null, "secret warning", "olga"]
      ])
      for (const path of ["sanctions", "admin/appeals", `admin/accounts/${bob.id}/sanctions`]) {
        assert.notMatch(JSON.stringify(yield* bob.get(`/api/x/${path}`)), /secret|mona|report_id/, path)
      }

      const kept = Effect.andThen(sweep({ notificationDays: 30 }), sql`SELECT text FROM sanction_posts`)
      yield* call(mona, "DELETE", `x/admin/posts/${(yield* client.post(bob, "not appealed")).id}`)
      assert.lengthOf(yield* kept, 2)
      yield* sql`UPDATE sanction_posts SET created_at = now() - interval '91 days'`
      assert.deepStrictEqual(yield* kept, [{ text: "CW\n\nsecret one" }], "a waiting appeal keeps its text")
      yield* olga.act(bob, "action", { type: "suspend" })
      yield* call(olga, "DELETE", `v1/admin/accounts/${bob.id}`)
      yield* drain(sql, "account_removals")
      assert.isEmpty(yield* sql`SELECT FROM sanction_posts`)
    })
  ))

it.live("the kept text has the options of a poll, and the descriptions of attachments", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const mona = yield* Staff.member(client, yield* SqlClient.SqlClient, "mona", "moderator")
      const bob = yield* client.signUp("bob")
      const picture = (yield* added(client, bob)).id
      yield* client.ok("PUT", `/api/v1/media/${picture}`, { token: bob.token, json: { description: "A rook" } })
      for (const more of [{ poll: { options: ["Ann", "Cat"], expires_in: 600 } }, { media_ids: [picture] }]) {
        yield* client.ok("DELETE", `/api/x/admin/posts/${(yield* client.post(bob, "Who?", more)).id}`, mona)
      }
      const sanctions = yield* mona.get(`/api/x/admin/accounts/${bob.id}/sanctions`)
      assert.deepStrictEqual(sanctions.map(({ posts }) => posts[0].text), ["Who?\n\nA rook", "Who?\n\n• Ann\n• Cat"])
    })
  ))

it.live("the badges count only the appeals and reports that the reader may decide, and the bell only such appeals", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const olga = yield* Staff.member(client, sql, "olga", "owner")
      const adam = yield* Staff.member(client, sql, "adam", "admin")
      const [mona, peer] = yield* Effect.forEach(["mona", "peer"], (one) => Staff.member(client, sql, one, "moderator"))
      const [ann, bob] = yield* Effect.forEach(["ann", "bob"], client.signUp)
      for (const { id, token } of [adam, mona, peer, bob]) {
        yield* olga.act({ id, token }, "action", { type: "none" })
        const [warning] = yield* client.ok("GET", "/api/x/sanctions", { token })
        yield* client.ok("POST", `/api/x/sanctions/${warning.id}/appeal`, { token, json: { text: "Please" } })
        yield* client.ok("POST", "/api/v1/reports", { token: ann.token, json: { account_id: id } })
      }
      for (const [reader, appeals, reports] of [[olga, 4, 4], [adam, 3, 3], [mona, 1, 2]] as const) {
        assert.include(yield* reader.get("/api/x/admin/overview"), { appeals, reports })
        assert.lengthOf(yield* reader.get("/api/v1/notifications?types[]=admin.appeal"), appeals)
      }
    })
  ))
