/** Tests scheduled posts: the API, and that each is published once, on time and with everything that belongs to it. */
import { assert, describe, it } from "@effect/vitest"
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Limits from "@rookery/domain/Limits"
import { Author } from "@rookery/protocol/Author"
import { sweepMedia } from "@rookery/store/media/MediaSweep"
import { ScheduledPostStore } from "@rookery/store/posts/ScheduledPostStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { problems } from "../../fixtures/Contract.ts"
import { type Client, eventually, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import { bytesOf, drawn, upload } from "../../fixtures/Pictures.ts"

const path = "/api/v1/scheduled_statuses"

const inMillis = (millis: number): string => new Date(Date.now() + millis).toISOString()
const day = 86_400_000

const schedule = (client: Client, { token }: Someone, status: string, scheduled_at: string, more: object = {}) =>
  client.call("POST", "/api/v1/statuses", { token, json: { status, scheduled_at, ...more } })

const postsOf = (client: Client, { id, token }: Someone) =>
  client.ok("GET", `/api/v1/accounts/${id}/statuses?limit=40`, { token })
const listOf = (client: Client, { token }: Someone, query = "") => client.ok("GET", `${path}${query}`, { token })

const texts = (statuses: ReadonlyArray<{ readonly content: string }>): Array<string> =>
  statuses.map(({ content }) => content.replaceAll(/<[^>]*>/g, ""))

const picture = (client: Client, by: Someone) =>
  Effect.flatMap(bytesOf(drawn(40, 30).png()), (png) => Effect.map(upload(client, by, png), ({ body }) => body.id))

const changes = (client: Client, ann: Someone, bob: Someone) =>
  Effect.gen(function*() {
    const [at, later] = [inMillis(day), inMillis(2 * day)]
    const parent = yield* client.post(bob, "a question")
    const more = {
      in_reply_to_id: parent.id,
      spoiler_text: "cw",
      visibility: "unlisted",
      language: "de",
      media_ids: [yield* picture(client, ann)]
    }
    const { body, text } = yield* schedule(client, ann, "an answer", at, more)
    assert.deepStrictEqual(problems("ScheduledStatus", body), [])
    assert.deepInclude(body.params, {
      text: "an answer",
      spoiler_text: "cw",
      visibility: "unlisted",
      language: "de",
      sensitive: true,
      media_ids: more.media_ids
    })
    assert.include(text, `"in_reply_to_id":${parent.id},`, "the whole number")
    assert.deepStrictEqual(
      [body.scheduled_at, body.media_attachments.map(({ id }: { id: string }) => id)],
      [at, more.media_ids]
    )
    const one = `${path}/${body.id}`
    assert.deepStrictEqual(
      [yield* client.ok("GET", one, { token: ann.token }), yield* listOf(client, ann)],
      [body, [body]]
    )
    const moved = yield* client.ok("PUT", one, { token: ann.token, json: { scheduled_at: later } })
    assert.deepStrictEqual(moved, { ...body, scheduled_at: later })
    for (const method of ["GET", "PUT", "DELETE"]) {
      assert.strictEqual((yield* client.call(method, one, { token: bob.token })).status, 404)
    }

    assert.strictEqual(
      (yield* client.call("POST", "/api/v1/statuses", {
        token: ann.token,
        json: { status: "x", media_ids: more.media_ids }
      })).status,
      422,
      "the picture is taken"
    )
    yield* (yield* SqlClient.SqlClient)`UPDATE media SET expires_at = now() WHERE expires_at IS NOT NULL`
    yield* sweepMedia
    assert.deepStrictEqual(yield* client.ok("DELETE", one, { token: ann.token }), {})
    assert.deepStrictEqual(
      [yield* listOf(client, ann), (yield* client.call("GET", one, { token: ann.token })).status],
      [[], 404]
    )
    const reused = yield* client.post(ann, "with the picture", { media_ids: more.media_ids })
    assert.strictEqual(reused.media_attachments[0].id, more.media_ids[0])
  })

const refusals = (client: Client, ann: Someone) =>
  Effect.gen(function*() {
    const soon = [
      inMillis(Limits.scheduleLeadMillis - 2_000),
      inMillis(-day),
      "tomorrow",
      "2030-02-31T12:00:00Z",
      "2030-13-01T12:00:00Z"
    ]
    for (const at of soon) assert.strictEqual((yield* schedule(client, ann, "x", at)).status, 422, at)
    assert.strictEqual((yield* schedule(client, ann, "x", inMillis(day), { in_reply_to_id: "7" })).status, 404)
    assert.strictEqual((yield* schedule(client, ann, " ", inMillis(day))).status, 422)
    assert.deepStrictEqual([yield* listOf(client, ann), (yield* postsOf(client, ann)).length], [[], 1])

    for (const [given, meant] of [
      ["2040-01-31 12:00", "2040-01-31T12:00:00.000Z"],
      ["2040-01-31T12:00:00.5+0900", "2040-01-31T03:00:00.500Z"]
    ]) {
      const { body } = yield* schedule(client, ann, "x", given!)
      assert.strictEqual(body.scheduled_at, meant)
      yield* client.ok("DELETE", `${path}/${body.id}`, { token: ann.token })
    }

    const headers = { "idempotency-key": "once" }
    const request = { token: ann.token, headers, json: { status: "once", scheduled_at: "2041-01-01T00:00:00Z" } }
    const first = yield* client.ok("POST", "/api/v1/statuses", request)
    assert.deepStrictEqual(yield* client.ok("POST", "/api/v1/statuses", request), first)
    const found = yield* Effect.forEach(
      Array.from({ length: Limits.scheduledPostsPerDayMax }),
      () => schedule(client, ann, "x", "2041-01-01T23:59:59Z"),
      { concurrency: 8 }
    )
    assert.deepStrictEqual(
      found.filter(({ status }) => status !== 200).map(({ status }) => status),
      [422],
      "one more than the limit of a day"
    )
    const other = (yield* schedule(client, ann, "x", "2041-01-02T00:00:00Z")).body
    assert.strictEqual(
      (yield* client.call("PUT", `${path}/${other.id}`, {
        token: ann.token,
        json: { scheduled_at: "2041-01-01T12:00:00Z" }
      })).status,
      422
    )
    const sql = yield* SqlClient.SqlClient
    yield* sql`
      INSERT INTO scheduled_posts (account, scheduled_at, attempt_at, draft, media, request_key)
      SELECT account, scheduled_at + n * interval '1 day', attempt_at + n * interval '1 day', draft, media, n::text FROM scheduled_posts
      CROSS JOIN generate_series(1, ${
        Limits.scheduledPostsMax - Limits.scheduledPostsPerDayMax - 2
      }::int) n WHERE id = ${BigInt(first.id)}`
    const last = yield* Effect.forEach([1, 2], (n) => schedule(client, ann, "x", `2090-01-0${n}T00:00:00Z`))
    assert.deepStrictEqual(last.map(({ status }) => status), [200, 422], "one more than the limit of an account")
    const all = (yield* listOf(client, ann, "?limit=40")).map(({ id }: { id: string }) => id)
    const [top, bottom] = [
      yield* listOf(client, ann, `?limit=3&max_id=${all[4]}`),
      yield* listOf(client, ann, `?limit=3&min_id=${all.at(-1)}`)
    ]
    assert.deepStrictEqual([top, bottom].map((page) => page.map(({ id }: { id: string }) => id)), [
      all.slice(5, 8),
      all.slice(-4, -1)
    ])
  })

describe("scheduled posts", () => {
  it.live(
    "can be read, moved and deleted by their author, within limits",
    () =>
      withFront((client) =>
        Effect.gen(function*() {
          const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
          yield* changes(client, ann, bob)
          yield* refusals(client, ann)
        })
      ),
    60_000
  )

  it.live("are published once, within a second of their time", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
        const parent = yield* client.post(bob, "gone soon")
        const media_ids = [yield* picture(client, ann)]
        const at = inMillis(4_000)
        const poll = { options: ["yes", "no"], expires_in: 300, multiple: true, hide_totals: false }
        const expected = Array.from({ length: 20 }, (_, i) => `post ${i}`)
        const made = yield* Effect.forEach(
          expected,
          (text, i) => schedule(client, ann, text, at, i === 0 ? { media_ids } : i === 1 ? { poll } : {}),
          { concurrency: 8 }
        )
        assert.deepStrictEqual(made.filter(({ status }) => status !== 200), [])
        assert.deepStrictEqual([problems("ScheduledStatus", made[1]!.body), made[1]!.body.params.poll], [[], poll])
        const cancelled = yield* schedule(client, ann, "cancelled", at)
        const orphan = yield* schedule(client, ann, "an answer to nothing", at, { in_reply_to_id: parent.id })
        yield* client.ok("DELETE", `${path}/${cancelled.body.id}`, { token: ann.token })
        yield* client.ok("DELETE", `/api/v1/statuses/${parent.id}`, { token: bob.token })
        // Simulates a runner that published this post, and died before it deleted the row.
        const draft = {
          text: "post 19",
          spoiler: "",
          sensitive: false,
          visibility: "public",
          language: null,
          replyTo: null,
          repostOf: null
        } as const
        yield* (yield* Author.client)(ann.id).Publish({ requestKey: `s:${made[19]!.body.id}`, draft })

        const left = yield* eventually(
          listOf(client, ann),
          (list) => list.length === 1 && Date.parse(list[0].scheduled_at) < Date.now() - 100
        )
        const posts = yield* postsOf(client, ann)
        assert.sameMembers(texts(posts), expected)
        assert.deepStrictEqual(
          posts.find(({ content }: { content: string }) => content === "<p>post 0</p>").media_attachments.map((
            { id }: { id: string }
          ) => id),
          media_ids
        )
        assert.sameMembers(
          posts.map(({ application }: { application: { name: string } | null }) => application?.name),
          [...Array.from({ length: 19 }, () => "test"), undefined]
        )
        const asked = posts.find(({ content }: { content: string }) => content === "<p>post 1</p>")
        assert.strictEqual(
          Date.parse(asked.poll.expires_at) - Date.parse(asked.created_at),
          300_000,
          "a poll begins when its post appears"
        )
        const delays = posts.filter(({ content }: { content: string }) => content !== "<p>post 19</p>").map((
          { id }: { id: string }
        ) => Snowflake.millisOf(BigInt(id)) - Date.parse(at))
        assert.isAtLeast(Math.min(...delays), 0)
        assert.isBelow(Math.max(...delays), 1_000)

        // The answer cannot be published. Its author finds it in the list, and can change its time or delete it.
        assert.strictEqual(left[0].id, orphan.body.id)
        yield* client.ok("PUT", `${path}/${orphan.body.id}`, {
          token: ann.token,
          json: { scheduled_at: inMillis(day) }
        })
        const scheduled = yield* ScheduledPostStore
        assert.isAbove((yield* scheduled.untilNext)!, 0)
        assert.isUndefined(yield* scheduled.find(AccountId.make(BigInt(bob.id)), BigInt(orphan.body.id)))
      }), { limits: { scheduleLeadMillis: 0 } }), 60_000)
})

const makeDue = Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => sql`UPDATE scheduled_posts SET scheduled_at = now(), attempt_at = now()`
)

describe("an edit of a scheduled post", () => {
  it.live(
    "changes what it names, keeps the rest, and changes nothing if it is refused",
    () =>
      withFront((client) =>
        Effect.gen(function*() {
          const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
          const [kept, dropped, added] = yield* Effect.replicateEffect(picture(client, ann), 3)
          const parent = yield* client.post(bob, "a question")
          const { body: first } = yield* schedule(client, ann, "@bob **one**", inMillis(day), {
            in_reply_to_id: parent.id,
            visibility: "direct",
            spoiler_text: "cw",
            language: "de",
            content_type: "text/markdown",
            custom: { km: 5 },
            external_id: "run-1",
            media_ids: [kept, dropped]
          })
          const one = `${path}/${first.id}`
          const edit = (json: object, by = ann) => client.call("PUT", one, { token: by.token, json })
          const second = { ...first, params: { ...first.params, text: "@bob **two**" } }
          assert.deepStrictEqual((yield* edit({ status: "@bob **two**", visibility: "" })).body, second)

          const poll = { options: ["yes", "no"], expires_in: 300, multiple: true, hide_totals: false }
          for (
            const [json, status] of [
              [{ status: "x".repeat(5_000) }, 422],
              [{ poll }, 422],
              [{ media_ids: [added, yield* picture(client, bob)] }, 422],
              [{ media_ids: [added], scheduled_at: inMillis(1_000) }, 422],
              [{ in_reply_to_id: "7" }, 404],
              [{ allowed_mentions: [] }, 422]
            ] as const
          ) {
            assert.strictEqual((yield* edit({ status: "@bob three", ...json })).status, status, JSON.stringify(json))
          }
          assert.strictEqual((yield* edit({ status: "mine now" }, bob)).status, 404)
          assert.deepStrictEqual(yield* listOf(client, ann), [second])

          const { body: asking } = yield* edit({ status: "Well?", media_ids: [], poll, spoiler_text: "" })
          assert.deepInclude(asking.params, { media_ids: null, poll, spoiler_text: "" })
          assert.deepStrictEqual((yield* edit({ status: "Well then?" })).body.params.poll, poll)
          const later = inMillis(2 * day)
          const last = { status: "@bob four", poll: null, media_ids: [added, kept], scheduled_at: later }
          assert.deepInclude((yield* edit(last)).body, { id: first.id, scheduled_at: later })
          const tries = (id: string) =>
            client.call("POST", "/api/v1/statuses", { token: ann.token, json: { media_ids: [id] } })
          const uses = yield* Effect.forEach([kept!, added!, dropped!], tries)
          assert.deepStrictEqual(uses.map(({ status }) => status), [422, 422, 200])

          yield* makeDue
          yield* eventually(listOf(client, ann), (list) => list.length === 0)
          assert.strictEqual((yield* edit({ status: "too late" })).status, 404)
          const [post, ...others] = yield* client.ok("GET", "/api/v1/timelines/direct", { token: bob.token })
          assert.deepStrictEqual(
            [texts([post, ...others]), post.media_attachments.map(({ id }: { id: string }) => id), post.in_reply_to_id],
            [["@bob four"], [added, kept], parent.id]
          )
        })
      ),
    60_000
  )

  it.live("needs no text to change another field", () =>
    withFront(Effect.fnUntraced(function*(client) {
      const ann = yield* client.signUp("ann")
      let { body: expected } = yield* schedule(client, ann, "one", inMillis(day))
      const edit = (json: object) => client.call("PUT", `${path}/${expected.id}`, { token: ann.token, json })
      for (const json of [
        { visibility: "private", quote_approval_policy: "nobody" },
        { spoiler_text: "cw", sensitive: true },
        { language: "de" },
        { custom: { km: 5 } },
        { reply_policy: "nobody" },
        { poll: { options: ["yes", "no"], expires_in: 300, multiple: true, hide_totals: false } },
        { poll: null }
      ]) {
        expected = { ...expected, params: { ...expected.params, ...json } }
        assert.deepStrictEqual((yield* edit(json)).body, expected)
      }
      assert.strictEqual((yield* edit({ visibility: "secret" })).status, 422)
      yield* makeDue
      const [post] = yield* eventually(postsOf(client, ann), (posts) => posts.length > 0)
      assert.deepInclude(post, { content: "<p>one</p>", visibility: "private" })
    })))

  it.live("keeps what another edit changes at the same moment", () =>
    withFront(Effect.fnUntraced(function*(client) {
      const ann = yield* client.signUp("ann")
      for (let round = 0; round < 5; round++) {
        const { body } = yield* schedule(client, ann, "one", inMillis(day))
        const call = (method: string, json?: object) => client.ok(method, `${path}/${body.id}`, { ...ann, json })
        const edits = [{ status: "two" }, { visibility: "private" }, { language: "de" }]
        yield* Effect.forEach(edits, (json) => call("PUT", json), { concurrency: "unbounded" })
        assert.deepInclude((yield* call("GET")).params, { text: "two", visibility: "private", language: "de" })
      }
    })))

  it.live("may repeat the post's time, however near that is", () =>
    withFront(Effect.fnUntraced(function*(client) {
      const [ann, sql] = [yield* client.signUp("ann"), yield* SqlClient.SqlClient]
      const { body: { id } } = yield* schedule(client, ann, "one", inMillis(day))
      const edit = (json: object) => client.call("PUT", `${path}/${id}`, { token: ann.token, json })
      const scheduled_at = inMillis(240_000)
      yield* sql`UPDATE scheduled_posts SET scheduled_at = ${new Date(scheduled_at)}`
      const { body, status } = yield* edit({ status: "two", scheduled_at })
      assert.deepStrictEqual([status, body.params?.text, body.scheduled_at], [200, "two", scheduled_at])
      assert.strictEqual((yield* edit({ status: "three", scheduled_at: inMillis(250_000) })).status, 422)
      // For a post that has failed, a time asks for another attempt.
      yield* sql`UPDATE scheduled_posts SET attempt_at = NULL`
      assert.strictEqual((yield* edit({ scheduled_at })).status, 422)
    })))

  it.live("is refused while the post is being published, which stays in the list", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const { body } = yield* schedule(client, ann, "one", inMillis(day))
        yield* (yield* SqlClient.SqlClient)`UPDATE scheduled_posts SET begun = true`
        for (
          const [method, json] of [
            ["PUT", { status: "two" }],
            ["PUT", { scheduled_at: inMillis(2 * day) }],
            ["DELETE", {}]
          ] as const
        ) {
          const { status } = yield* client.call(method, `${path}/${body.id}`, { token: ann.token, json })
          assert.strictEqual(status, 409)
        }
        assert.deepStrictEqual(yield* listOf(client, ann), [body])
      })
    ))
})

it.live(
  "a key makes one post, whether that is scheduled or published by now",
  () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const send = (key: string, json: object) =>
          client.ok("POST", "/api/v1/statuses", { token: ann.token, headers: { "idempotency-key": key }, json })
        const again = { status: "again", scheduled_at: inMillis(day) }
        const atOnce = yield* send("a", { status: "at once" })
        assert.strictEqual((yield* send("a", again)).id, atOnce.id)

        yield* send("b", { status: "later", scheduled_at: inMillis(day) })
        yield* makeDue
        yield* eventually(listOf(client, ann), (list) => list.length === 0)
        const repeats = [yield* send("b", again), yield* send("b", { status: "again" })]
        assert.deepStrictEqual([texts(repeats), yield* listOf(client, ann)], [["later", "later"], []])
      })
    ),
  60_000
)
