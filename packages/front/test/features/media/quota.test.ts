/** The owner sees who uses the space, and limits it. */
import { assert, it } from "@effect/vitest"
import * as MediaSizes from "@rookery/store/media/MediaSizes"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { eventually, withFront } from "../../fixtures/FrontFixture.ts"
import * as Staff from "../../fixtures/Staff.ts"

const file = new File(["word ".repeat(60_000)], "notes.txt")

it.live("a quota holds for uploads at the same time, and counts those of an earlier release", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const owner = yield* Staff.member(client, sql, "olga", "owner")
      const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
      const upload = ({ token }) => client.call("POST", "/api/v2/media", { token, multipart: { file } })
      const storage = owner.get("/api/x/admin/storage")
      const ids = (replies) => replies.filter(({ status }) => status === 200).map(({ body }) => body.id)

      const post = yield* client.post(ann, "Notes", { media_ids: ids(yield* Effect.replicateEffect(upload(ann), 4)) })
      const before = yield* storage
      assert.deepInclude(before.accounts[0], { id: ann.id, username: "ann", uploads: 4, bytes: before.media_bytes })
      assert.closeTo(before.media_bytes, 4 * file.size, 40_000)
      yield* sql`UPDATE media SET bytes = NULL`
      assert.include(yield* storage, { media_bytes: 0, unmeasured: 4 })
      yield* MediaSizes.measureSome
      assert.include(yield* storage, { media_bytes: before.media_bytes, unmeasured: 0 })

      yield* client.ok("PATCH", "/api/x/admin/settings", { token: owner.token, json: { quota_megabytes: 1 } })
      const refused = yield* upload(ann)
      assert.strictEqual(refused.status, 422)
      assert.include(refused.body.error, "exceed your storage quota of 1 MB")
      assert.lengthOf(ids(yield* Effect.replicateEffect(upload(bob), 6, { concurrency: 6 })), 3)

      // Attachments of a deleted post stay for a day, so they count towards twice the quota.
      yield* client.ok("DELETE", `/api/v1/statuses/${post.id}`, { token: ann.token })
      yield* eventually(sql`SELECT FROM media WHERE post_id IS NOT NULL`, ({ length }) => length === 0)
      assert.lengthOf(ids(yield* Effect.replicateEffect(upload(ann), 4)), 2)
      assert.deepStrictEqual((yield* storage).accounts.map(({ username }) => username), ["ann", "bob"])
    })
  ))
