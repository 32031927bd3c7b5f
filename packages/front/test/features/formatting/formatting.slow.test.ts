/** Formatted posts over HTTP: who gets them, what reads them, and the owner's settings. */
import { assert, it } from "@effect/vitest"
import addTags from "@rookery/migrations/released/0122_formatted_tags"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as PostLines from "../../../src/features/mail/activity/PostLines.ts"
import * as PlainText from "../../../src/features/posts/PlainText.ts"
import { problems } from "../../fixtures/Contract.ts"
import { eventually, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import * as SearchAndTrends from "../../fixtures/SearchAndTrends.ts"
import { makeOwner } from "../../fixtures/SignUps.ts"

const statuses = "/api/v1/statuses"
const markdown = { content_type: "text/markdown" }
const names = (list) => list.map((one) => one.acct ?? one.name)

it.live("every reader takes the words without their marks, and an edit keeps the format", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const sql = yield* SqlClient.SqlClient
      const [ann, bob] = yield* Effect.forEach(["ann", "bob", "cat"], client.signUp)
      const write = (json: object, id?: string) =>
        client.ok(id ? "PUT" : "POST", id ? `${statuses}/${id}` : statuses, { ...ann, json })
      const tagsOf = (id: string) =>
        Effect.map(sql`SELECT tag FROM post_tags WHERE post_id = ${BigInt(id)}`, (rows) => rows.map(({ tag }) => tag))
      const target = yield* client.post(bob, "Linked")
      const status = `_@bob_ un**believ**able _#Elm_ \`@cat #oak\`\n\n1. [see](${target.url})\n2. <b>`
      const post = yield* write({ status, ...markdown })
      assert.deepStrictEqual(
        [
          post.content_type,
          names(post.mentions),
          names(post.tags),
          yield* tagsOf(post.id),
          problems("Status", { ...post, card: null })
        ],
        ["text/markdown", ["bob"], ["elm"], ["elm"], []]
      )
      assert.strictEqual(post.card.url, target.url)
      const lines = ["@bob unbelievable #Elm @cat #oak", "", `1. see (${new URL(target.url).host})`, "2. <b>"]
      assert.strictEqual(PlainText.ofHtml(post.content), lines.join("\n"), "in a push message")
      const mailed = PostLines.of(post.content)
      assert.deepStrictEqual(mailed.map(({ runs }) => runs.map(({ text }) => text).join("")), lines)
      assert.strictEqual(mailed[2]!.runs[1]!.link, target.url)
      assert.include((yield* client.post(bob, post.url)).card.description, "@bob unbelievable #Elm")

      yield* SearchAndTrends.index
      const found = yield* client.ok("GET", "/api/v2/search?type=statuses&q=unbelievable", bob)
      assert.deepStrictEqual([found.statuses.map(({ id }) => id), yield* tagsOf(post.id)], [[post.id], ["elm"]])
      const keywords_attributes = [{ keyword: "unbelievable", whole_word: true }]
      yield* client.ok("POST", "/api/v2/filters", {
        ...bob,
        json: { title: "No", context: ["thread", "public"], keywords_attributes }
      })
      assert.lengthOf((yield* client.ok("GET", `${statuses}/${post.id}`, bob)).filtered, 1)

      assert.deepInclude(yield* client.ok("GET", `${statuses}/${post.id}/source`, ann), { text: status, ...markdown })
      assert.include((yield* write({ status: "*a* `#oak` _#ash_" }, post.id)).content, "<em>a</em> <code>#oak</code>")
      assert.deepStrictEqual(yield* tagsOf(post.id), ["ash"])
      assert.notProperty(yield* write({ content_type: "text/plain" }, post.id), "content_type")
      assert.deepStrictEqual(yield* tagsOf(post.id), ["oak"])
      const history = yield* client.ok("GET", `${statuses}/${post.id}/history`, bob)
      assert.deepStrictEqual(history.map(({ content }) => content.includes("<em>")), [true, true, false])

      const trip = yield* write({ status: "_~~not~~ in the #garden_", ...markdown })
      assert.strictEqual(PostLines.of(trip.content)[0]!.runs[0]!.text, "~~not~~ in the ")
      assert.strictEqual((yield* client.post(bob, trip.url)).card.description, "~~not~~ in the #garden")
      yield* SearchAndTrends.index
      // As release 0.5 stored it.
      yield* sql`UPDATE post_tags SET tag = 'garden_' WHERE tag = 'garden'`
      yield* addTags
      yield* eventually(Effect.andThen(SearchAndTrends.index, tagsOf(trip.id)), ({ length }) => length === 2)
      for (const tag of ["garden", "garden_"]) {
        assert.lengthOf(yield* client.ok("GET", `/api/v1/timelines/tag/${tag}`, bob), 1, tag)
      }

      for (const content_type of [undefined, "text/html", "text/plain"]) {
        assert.strictEqual((yield* write({ status: "*a*", content_type })).content, "<p>*a*</p>")
      }
      const scheduled_at = new Date(Date.now() + 3_600_000).toISOString()
      const later = yield* write({ status: "*later*", scheduled_at, content_type: "Text/Markdown; charset=utf-8" })
      assert.deepInclude(later.params, markdown)
      yield* sql`UPDATE scheduled_posts SET attempt_at = now()`
      yield* eventually(
        client.ok("GET", `/api/v1/accounts/${ann.id}/statuses`, ann),
        ([newest]) => newest.content === "<p><em>later</em></p>"
      )
      const deep = yield* client.call("POST", statuses, { ...ann, json: { status: ">".repeat(99), ...markdown } })
      assert.deepStrictEqual(
        [deep.status, deep.body.error],
        [422, "Validation failed: Text has a line that is nested too deeply"]
      )
    }),
    { limits: SearchAndTrends.limits, settings: { linkPreviews: true } }
  ))

it.live("no marks widen a post (I20), whether the owner has formatting on or off", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const owner = yield* makeOwner(client, yield* SqlClient.SqlClient)
    const [mia] = yield* Effect.forEach(["mia", "bob", "cat"], client.signUp)
    const open = yield* client.post(mia, "**@class** was plain")
    yield* Groups.make(client, mia, "class")
    const call = (json: object, id?: string) =>
      client.call(id ? "PUT" : "POST", id ? `${statuses}/${id}` : statuses, { ...mia, json })
    const send = (json: object, id?: string) =>
      Effect.map(call(json, id), ({ body, status }) => status === 200 ? body.group?.acct ?? body.visibility : status)
    for (
      const [expected, status, visibility] of [
        ["class", "**@class** secret"],
        ["class", "_@class_ secret", "private"],
        [422, "**@class secret"],
        [422, "`@class` secret"],
        [422, "- @class secret", "private"],
        [422, "*@bob* *@class* secret"],
        ["direct", "> @class said\n\n@bob look", "direct"],
        ["public", "Join **@class**"]
      ] as const
    ) assert.strictEqual(yield* send({ status, visibility, ...markdown }), expected, status)

    for (const status of ["**@class** secret", "- [x] @class secret", "<b>@class</b> secret"]) {
      assert.strictEqual(yield* send({ status }), 422, status)
    }
    const direct = { visibility: "direct", ...markdown }
    assert.strictEqual(yield* send({ status: "my _id, @bob_ look", ...direct }), "direct")
    yield* client.signUp("bob_")
    assert.include((yield* call({ status: "my _id, @bob_ look", ...direct })).body.error, "whether this is for @bob_.")
    assert.deepStrictEqual(names((yield* call({ status: "_only for you, @bob_", ...direct })).body.mentions), ["bob"])
    const many = Array.from({ length: 51 }, (_, n) => `@p${n}`).join(" ")
    assert.include((yield* call({ status: many, ...direct })).body.error, "more than 50 people")

    assert.strictEqual(yield* send(markdown, open.id), 422)
    const { body: message } = yield* call({ status: "@bob see ` @cat `", visibility: "direct", ...markdown })
    const edits = [{ status: "@bob do see ` @cat `" }, { status: "@bob see ` @cat `", content_type: "text/plain" }]
    for (const json of edits) assert.deepStrictEqual(names((yield* call(json, message.id)).body.mentions), ["bob"])

    // Apps that know neither groups nor formats edit and redraft with the text that they are given.
    const group_id = (yield* call({ status: "@class a" })).body.group.id
    for (const status of ["**@class** secret", "```\nsecret\n```", "2. secret", "# secret"]) {
      const { body: post } = yield* call({ status, group_id, ...markdown })
      const { text } = yield* client.ok("GET", `${statuses}/${post.id}/source`, mia)
      assert.strictEqual((yield* call({ status: text }, post.id)).body.content, post.content)
      const deleted = yield* client.ok("DELETE", `${statuses}/${post.id}`, mia)
      assert.strictEqual(yield* send({ status: deleted.text }), "class")
      const { body: again } = yield* call({ status: deleted.text, content_type: deleted.content_type })
      assert.include(again.content, post.content.replace(/^<p>/, ""))
    }

    const types = Effect.map(
      client.ok("GET", "/api/v2/instance"),
      (one) => one.configuration.statuses.supported_mime_types
    )
    assert.deepStrictEqual(yield* types, ["text/plain", "text/markdown"])
    const { body: earlier } = yield* call({ status: "*a*", ...markdown })
    yield* owner.options({ formatting: false })
    assert.deepStrictEqual(yield* types, ["text/plain"])
    assert.strictEqual((yield* call({ status: "*a*", ...markdown })).body.content, "<p>*a*</p>")
    assert.strictEqual((yield* call({ status: "*b*" }, earlier.id)).body.content, "<p><em>b</em></p>")
    assert.strictEqual(yield* send({ status: "**@class** secret", ...markdown }), 422)
    assert.strictEqual(yield* send({ status: "_only for you, @bob_", ...direct }), 422)
    assert.strictEqual(yield* send({ status: "@class *secret*", ...markdown }), "class")

    assert.isTrue((yield* owner.as("PATCH", "/api/x/admin/settings", { formatting: true })).body.formatting)
  })))

it.live("the owner sets the length of posts, unless the environment does", () =>
  Effect.forEach([false, true], (isPostLengthFixed) =>
    withFront(
      Effect.fnUntraced(function*(client) {
        const owner = yield* makeOwner(client, yield* SqlClient.SqlClient)
        const save = (post_characters_max: number) =>
          owner.as("PATCH", "/api/x/admin/settings", { post_characters_max })
        const send = (status: string) =>
          Effect.map(client.call("POST", statuses, { token: owner.token, json: { status } }), (reply) => reply.status)
        assert.deepStrictEqual([yield* send("a".repeat(501)), (yield* save(10_001)).status], [422, 422])
        const { body } = yield* save(10_000)
        const { max_characters } = (yield* client.ok("GET", "/api/v1/instance")).configuration.statuses
        assert.strictEqual(max_characters, isPostLengthFixed ? 500 : 10_000)
        if (isPostLengthFixed) return assert.include(body.error, "POST_TEXT_MAX")
        // The first is larger than the default limit of a request's body.
        assert.deepStrictEqual([yield* send("👩🏽‍❤️‍💋‍👨🏿".repeat(10_000)), yield* send("a".repeat(10_001))], [200, 422])
        assert.include((yield* save(99)).body.error, "from 100 to 10000")
        assert.strictEqual((yield* save(100)).body.post_characters_max, 100)
        assert.strictEqual((yield* save(0)).body.post_characters_max, 500)
      }),
      { settings: { isPostLengthFixed } }
    )))
