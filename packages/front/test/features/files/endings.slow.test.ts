/** Tests that each way of deleting ends the addresses of a picture and a file, also on a front that has served them. */
import { assert, it } from "@effect/vitest"
import { removeAccount } from "@rookery/store/accounts/AccountRemoval"
import { sweepGroups } from "@rookery/store/groups/GroupSweep"
import { pdf } from "@rookery/testkit/files/Documents"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { TestClock } from "effect/testing"
import * as Apps from "../../fixtures/Apps.ts"
import { withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import { added, bytesOf, drawn, fetched, send, upload } from "../../fixtures/Pictures.ts"
import * as Staff from "../../fixtures/Staff.ts"

it.live("every way of deleting ends the addresses at once", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const sql = yield* SqlClient.SqlClient
    const owner = yield* Staff.member(client, sql, "olga", "owner")
    const app = yield* Apps.add(client, owner, "School")
    const [ann, server] = [yield* app.person("7", { username: "ann" }), { token: app.server.secret }]
    const group = yield* Groups.make(client, owner, "choir", { visibility: "public" })
    yield* group.add(ann)
    const remove = (path, by) => client.ok("DELETE", `/api/${path}`, by)
    const statuses = (urls) => Effect.forEach(urls, (url) => Effect.map(fetched(client, url), ({ status }) => status))
    const served = []
    const ends = Effect.fnUntraced(function*(way, urls, deletion) {
      assert.deepStrictEqual(yield* statuses(urls), urls.map(() => 200), way)
      yield* deletion
      if ((yield* statuses(urls)).some((status) => status !== 404)) served.push(way)
    })
    const check = Effect.fnUntraced(function*(way, more, deletion) {
      const media = [yield* added(client, ann), (yield* upload(client, ann, pdf(), {}, { filename: "a.pdf" })).body]
      const { id } = yield* client.post(ann, way, { media_ids: Groups.idsOf(media), ...more })
      yield* ends(way, [media[0].preview_url, ...media.map(({ url }) => url)], deletion(id, media))
    })

    yield* check("author", {}, (id) => remove(`v1/statuses/${id}?delete_media=true`, ann))
    yield* check(
      "afterwards",
      {},
      (id, media) =>
        Effect.forEach([`v1/statuses/${id}`, ...media.map((one) => `v1/media/${one.id}`)], (path) => remove(path, ann))
    )
    yield* check("staff", {}, (id) => remove(`x/admin/posts/${id}`, owner))
    yield* check("moderator", { group_id: group.id }, (id) => group.ok(owner, "DELETE", `/statuses/${id}`))
    const json = { statuses: [{ author: "7", external_id: "a", delete_media: true }] }
    yield* check(
      "app",
      { external_id: "a" },
      () => client.ok("POST", "/api/x/app/statuses/delete", { ...server, json })
    )
    const later = { scheduled_at: new Date(Date.now() + 3_600_000).toISOString() }
    yield* check("scheduled", later, (id) => remove(`v1/scheduled_statuses/${id}?delete_media=true`, ann))
    yield* check("after a redraft's time", later, (id) =>
      Effect.andThen(
        remove(`v1/scheduled_statuses/${id}`, ann),
        sql`UPDATE media SET expires_at = expires_at - interval '11 minutes'`
      ))
    const avatar = { name: "avatar", bytes: yield* bytesOf(drawn(40, 40).png()) }
    const { body: profile } = yield* send(client, "PATCH", "/api/v1/profile", ann.token, [avatar])
    yield* ends("avatar", [profile.avatar], remove("v1/profile/avatar", ann))

    const swept = yield* added(client, ann)
    yield* client.post(ann, "", { media_ids: [swept.id], group_id: group.id })
    yield* check("group", { group_id: group.id }, () => group.ok(owner, "DELETE"))
    yield* removeAccount(sql, BigInt(group.id))
    // The sweep leaves a group alone in its first minute.
    yield* Effect.provide(Effect.andThen(TestClock.setTime(Date.now() + 120_000), sweepGroups(sql)), TestClock.layer())
    assert.isEmpty(yield* sql`SELECT FROM media WHERE post_id IS NOT NULL`)
    if ((yield* statuses([swept.url]))[0] !== 404) served.push("the group's sweep")
    yield* check("account", {}, () => client.ok("DELETE", `${Apps.accountsPath}/7`, server))
    assert.deepStrictEqual(served, [])
  })), 60_000)

it.live("a group's suspension ends the addresses of its members' pictures and files, until it is lifted", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const owner = yield* Staff.member(client, yield* SqlClient.SqlClient, "olga", "owner")
    for (const visibility of ["public", "private"]) {
      const group = yield* Groups.make(client, owner, `${visibility}_choir`, { visibility })
      const file = (yield* upload(client, owner, pdf(), {}, { filename: "a.pdf" })).body
      const media_ids = Groups.idsOf([yield* added(client, owner), file])
      const post = yield* client.post(owner, "", { media_ids, group_id: group.id })
      const urls = post.media_attachments.flatMap(({ preview_url, url }) => [url, preview_url])
      const statuses = Effect.forEach(urls, (url) => Effect.map(fetched(client, url), ({ status }) => status))
      assert.deepStrictEqual(yield* statuses, [200, 200, 200, 200])
      yield* client.ok("POST", `/api/x/admin/accounts/${group.id}/suspend`, owner)
      assert.deepStrictEqual(yield* statuses, [404, 404, 404, 404])
      yield* client.ok("POST", `/api/x/admin/accounts/${group.id}/unsuspend`, owner)
      assert.deepStrictEqual(yield* statuses, [200, 200, 200, 200])
    }
  })))
