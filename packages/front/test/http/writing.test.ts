/** Tests the formats of requests that write, and that a repeated request acts once. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { problems } from "../fixtures/Contract.ts"
import { withFront } from "../fixtures/FrontFixture.ts"
import * as Moderators from "../fixtures/Moderators.ts"

describe("writes", () => {
  it.live("happen once for each Idempotency-Key, and every time without one", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const bob = yield* client.signUp("bob")
        const publish = (token: string, key?: string) =>
          client.ok("POST", "/api/v1/statuses", {
            token,
            form: { status: "once" },
            ...(key === undefined ? {} : { headers: { "idempotency-key": key } })
          })
        const key = "a key, longer than most: ".repeat(40)
        const first = yield* publish(ann.token, key)
        const together = yield* Effect.forEach([1, 2, 3], () => publish(ann.token, key), { concurrency: 3 })
        assert.deepStrictEqual(together.map(({ id }) => id), [first.id, first.id, first.id])
        assert.deepStrictEqual([first, ...together].map(({ account }) => account.statuses_count), [1, 1, 1, 1])
        assert.notStrictEqual((yield* publish(bob.token, key)).id, first.id, "each person has their own keys")
        const json = { display_name: '"statuses_count":9,"moved":' }
        const { role: _, source: __, ...fresh } = yield* client.ok("PATCH", "/api/v1/accounts/update_credentials", {
          token: ann.token,
          json
        })
        const second = yield* publish(ann.token)
        assert.deepStrictEqual(
          { ...second.account, last_status_at: typeof second.account.last_status_at },
          { ...fresh, statuses_count: 2, last_status_at: "string" },
          "a post changes nothing else in the account"
        )
        assert.notStrictEqual(second.id, first.id)
        assert.strictEqual(second.account.statuses_count, 2)
        assert.lengthOf(yield* client.ok("GET", `/api/v1/accounts/${ann.id}/statuses`), 2)
      })
    ))

  it.live("accept JSON with ids beyond 2^53, forms, multipart and all kinds of booleans", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const { token } = ann
        const parent = yield* client.post(ann, "parent")
        const raw = `{"status":"re","in_reply_to_id":${parent.id},"sensitive":"1"}`
        const json = yield* client.ok("POST", "/api/v1/statuses", {
          token,
          raw,
          headers: { "content-type": "application/json" }
        })
        assert.deepStrictEqual([json.in_reply_to_id, json.sensitive], [parent.id, true])
        const form = yield* client.ok("POST", "/api/v1/statuses/", {
          token,
          form: { status: "ä + &", sensitive: "0", "media_ids[]": "" }
        })
        assert.deepStrictEqual([form.content, form.sensitive], ["<p>ä + &amp;</p>", false])
        const multipart = yield* client.ok("POST", "/api/v1/statuses", {
          token,
          multipart: { status: "line 1\r\nline 2", in_reply_to_id: parent.id, sensitive: "True" }
        })
        assert.deepStrictEqual([multipart.content, multipart.sensitive], ["<p>line 1<br />line 2</p>", true])
        const many = yield* client.ok("GET", `/api/v1/statuses?id[]=${json.id}&id[]=${form.id}&id[]=1`)
        assert.deepStrictEqual(many.map(({ id }: { id: string }) => id), [json.id, form.id])
      })
    ))

  it.live("count characters as people do: graphemes, with 23 for each URL", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        yield* client.post(ann, "👨‍👩‍👧‍👦".repeat(500))
        yield* client.post(ann, `${"x".repeat(476)} https://example.org/${"y".repeat(300)}`)
        const over = yield* client.call("POST", "/api/v1/statuses", {
          token: ann.token,
          json: { status: "👨‍👩‍👧‍👦".repeat(501) }
        })
        assert.strictEqual(over.status, 422)
      })
    ))
})

describe("a post with allowed mentions", () => {
  it.live("is refused if it mentions others, whom the answer names", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob, eve] = [yield* client.signUp("ann"), yield* client.signUp("bob"), yield* client.signUp("eve")]
        const send = (more: object) =>
          client.call("POST", "/api/v1/statuses", {
            token: ann.token,
            json: { status: "@bob @EVE @nobody @ann", ...more }
          })
        const refused = yield* send({ allowed_mentions: [bob.id] })
        assert.deepStrictEqual(
          [refused.status, refused.body.unexpected_accounts.map(({ id }: { id: string }) => id)],
          [422, [eve.id]]
        )
        assert.deepStrictEqual(problems("Account", refused.body.unexpected_accounts[0]), [])
        const form = { "status": "@bob", "allowed_mentions[]": "" }
        assert.strictEqual((yield* client.call("POST", "/api/v1/statuses", { token: ann.token, form })).status, 422)
        assert.deepStrictEqual(yield* client.ok("GET", `/api/v1/accounts/${ann.id}/statuses`), [])
        assert.deepStrictEqual(
          [(yield* send({ allowed_mentions: [bob.id, eve.id] })).status, (yield* send({})).status],
          [200, 200]
        )
      })
    ))
})

describe("a suspended account", () => {
  it.live("can no longer use its token, and nobody sees its page and posts", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const post = yield* client.post(ann, "hello")
        yield* (yield* Moderators.make(client)).suspend(ann)
        const status = (path: string, token?: string) =>
          Effect.map(client.call("GET", path, token === undefined ? {} : { token }), (reply) => reply.status)
        assert.strictEqual(yield* status("/api/v1/timelines/home", ann.token), 403)
        assert.deepInclude(yield* client.ok("GET", `/api/v1/accounts/${ann.id}`), {
          suspended: true,
          display_name: "",
          statuses_count: 0
        })
        assert.deepStrictEqual(yield* client.ok("GET", `/api/v1/accounts/${ann.id}/statuses`), [])
        assert.strictEqual(yield* status(`/api/v1/statuses/${post.id}`), 404)
      })
    ))
})
