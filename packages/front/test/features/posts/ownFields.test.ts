/** Tests an app's custom fields and ids on posts. */
import { assert, it } from "@effect/vitest"
import * as PastIds from "@rookery/domain/ids/PastIds"
import * as Sweep from "@rookery/store/db/Sweep"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { eventually, withFront } from "../../fixtures/FrontFixture.ts"
import * as Streams from "../../fixtures/Streams.ts"

/** Has unsorted keys, texts that `jsonb` refuses, markup, and keys that a status has too. */
const text = String
  .raw`{"z":[1.5,null,"null"],"a":"\u0000\ud800<b>#tag @bob é","__proto__":{},"card":null,"group":"1","n":9007199254740991}`
const custom = JSON.parse(text)
const shown = `"custom":${text}`
const inAnHour = () => new Date(Date.now() + 3_600_000).toISOString()

it.live("custom fields come back unchanged in answers, streams, edits and scheduled posts", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const { token } = yield* client.signUp("ann")
      const stream = yield* Streams.socket(client.base, "/api/v1/streaming?stream=user", { token })
      const made = yield* client.call("POST", "/api/v1/statuses", { token, json: { status: "Soup", custom } })
      assert.include(made.text, shown)
      assert.deepInclude(made.body, { content: "<p>Soup</p>", tags: [], mentions: [], card: null })
      yield* Streams.events(stream, "update", 1)
      assert.include(stream.received[0]!.payload, shown)

      const path = `/api/v1/statuses/${made.body.id}`
      assert.include((yield* client.call("PUT", path, { token, json: { status: "Stew" } })).text, shown)
      const replaced = yield* client.ok("PUT", path, { token, form: { custom: '{"b":1}' } })
      assert.deepInclude(replaced, { custom: { b: 1 }, content: "<p>Stew</p>" })
      assert.notProperty(yield* client.ok("PUT", path, { token, json: { custom: null } }), "custom")
      const history = yield* client.ok("GET", `${path}/history`, { token })
      assert.deepStrictEqual(history.map((version) => JSON.stringify(version.custom)), [
        text,
        text,
        '{"b":1}',
        undefined
      ])

      const later = { status: "Later", custom, scheduled_at: inAnHour(), external_id: "later" }
      const schedule = client.call("POST", "/api/v1/statuses", { token, json: later })
      const scheduled = yield* schedule
      assert.include(scheduled.text, shown)
      assert.strictEqual((yield* schedule).body.id, scheduled.body.id)
      yield* (yield* SqlClient.SqlClient)`UPDATE scheduled_posts SET scheduled_at = now(), attempt_at = now()`
      const published = yield* eventually(schedule, ({ body }) => body.content === "<p>Later</p>")
      assert.include(published.text, shown)
      assert.lengthOf(yield* client.ok("GET", `/api/v1/accounts/${made.body.account.id}/statuses`, { token }), 2)
    })
  ))

it.live("custom fields that could not come back unchanged are refused", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const { token } = yield* client.signUp("ann")
      const headers = { "content-type": "application/json" }
      const post = (json: string) =>
        client.call("POST", "/api/v1/statuses", { token, headers, raw: `{"status":"Soup","custom":${json}}` })
      // Each of these characters takes two bytes in the JSON, and four in the post's parts.
      const ofBytes = (bytes: number) => `{ "a": "${'\\"'.repeat(2044)}${"a".repeat(bytes - 4096)}" }`
      assert.lengthOf((yield* post(ofBytes(4096))).body.custom.a, 2044)
      for (
        const [json, cause] of [
          [ofBytes(4097), "has 4097 bytes"],
          ['{"id":[9007199254740993]}', "beyond 2^53"],
          ['{"a":1e999}', "beyond 2^53"],
          [`{"a":${"[".repeat(12)}${"]".repeat(12)}}`, "more than 12 levels"],
          ['"soup"', "must be a JSON object"],
          ["[1]", "custom"]
        ] as const
      ) {
        const { body, status } = yield* post(json)
        assert.strictEqual(status, 422, json)
        assert.include(body.error, cause)
      }
    })
  ))

it.live("an app's own id makes one post for each author, for good", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
      const parent = yield* client.post(bob, "Any soup?")
      const json = { status: "Soup", external_id: "recipe/1", in_reply_to_id: parent.id }
      const post = ({ token }: { token: string }) => client.call("POST", "/api/v1/statuses", { token, json })
      const answers = yield* Effect.all([post(ann), post(ann), post(ann)], { concurrency: 3 })
      const { id } = answers[0].body
      for (const { body } of answers) assert.deepInclude(body, { id, external_id: "recipe/1" })
      assert.notStrictEqual((yield* post(bob)).body.id, id)

      yield* sql`INSERT INTO write_keys VALUES (1, 'c:old', 1), (1, 'x:1:old', 2)`
      yield* Sweep.sweep({ notificationDays: 90 })
      assert.deepStrictEqual(yield* sql`SELECT key FROM write_keys WHERE account = 1`, [{ key: "x:1:old" }])

      yield* client.ok("DELETE", `/api/v1/statuses/${parent.id}`, bob)
      yield* client.ok("PUT", `/api/v1/statuses/${id}`, { ...ann, json: { status: "Stew", external_id: "recipe/1" } })
      assert.deepInclude((yield* post(ann)).body, { id, content: "<p>Stew</p>", external_id: "recipe/1" })
      yield* client.ok("DELETE", `/api/v1/statuses/${id}`, ann)
      assert.strictEqual((yield* post(ann)).status, 410)
      const tooLong = { ...ann, json: { status: "Soup", external_id: "a".repeat(129) } }
      assert.include((yield* client.call("POST", "/api/v1/statuses", tooLong)).body.error, "external_id")
    })
  ))

it.live("edits keep the content warning of an imported post that has custom fields in place of a text", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const ann = yield* client.signUp("ann")
      const model = yield* client.post(ann, "", { custom: { km: 5 } })
      const id = PastIds.make(0, 0)(Date.now() - 60_000)
      yield* (yield* SqlClient.SqlClient)`
        INSERT INTO posts (id, author, author_no, visibility, parts, spoiler, sensitive)
        SELECT ${id}, author, author_no, visibility, parts, 'Injury', true FROM posts WHERE id = ${BigInt(model.id)}`
      const edits = [
        ["PUT", `v1/statuses/${id}`, { activity_type: "run" }],
        ["PATCH", `x/statuses/${id}/custom`, { custom: { km: 6 } }],
        ["PUT", `v1/statuses/${id}`, { status: "", spoiler_text: "Injury", custom: { km: 7 } }]
      ] as const
      for (const [method, path, json] of edits) {
        const edited = yield* client.ok(method, `/api/${path}`, { token: ann.token, json })
        assert.include(edited, { content: model.content, spoiler_text: "Injury", sensitive: true })
      }
    })
  ))
