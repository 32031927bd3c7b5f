/** Tests that changes keep what the client did not send, and that limits count characters as people do. */
import { assert, describe, it } from "@effect/vitest"
import { longestEmoji } from "@rookery/testkit/AwkwardText"
import { Effect } from "effect"
import { createRestAPIClient } from "masto"
import { type Client, type Someone, withFront, withFronts } from "../../fixtures/FrontFixture.ts"
import { added, bytesOf, drawn, unsigned } from "../../fixtures/Pictures.ts"

const as = (client: Client, { token }: Someone) => (method: string, path: string, json?: object) =>
  client.ok(method, `/api/${path}`, { token, json })

const profilePath = "v1/accounts/update_credentials"

describe("an edit", () => {
  it.live("with a text removes the poll, warning and flag that it leaves out, and keeps language, media and quote", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const edit = ({ id }, json: object) => as(client, ann)("PUT", `v1/statuses/${id}`, json)
        const poll = { options: ["yes", "no"], expires_in: 3_600 }
        const asked = yield* client.post(ann, "tea?", {
          spoiler_text: "drinks",
          language: "de",
          poll: { ...poll, multiple: true, hide_totals: true }
        })
        const again = yield* edit(asked, { status: "tea?", spoiler_text: "drinks", poll })
        assert.deepInclude(again, { spoiler_text: "drinks", sensitive: true })
        assert.deepInclude(again.poll, {
          multiple: false,
          options: [{ title: "yes", votes_count: 0 }, { title: "no", votes_count: 0 }]
        })
        const plain = { spoiler_text: "", sensitive: false, poll: null }
        const form = { status: "tea" }
        const replaced = yield* client.ok("PUT", `/api/v1/statuses/${asked.id}`, { token: ann.token, form })
        assert.deepInclude(replaced, { ...plain, language: "de" })

        const picture = yield* added(client, ann, { description: "one" })
        const shown = yield* client.post(ann, "see", { sensitive: true, media_ids: [picture.id] })
        assert.deepInclude(yield* edit(shown, { status: "" }), { ...plain, media_attachments: [unsigned(picture)] })
        const quoting = yield* client.post(ann, "so", { quoted_status_id: asked.id, quote_approval_policy: "nobody" })
        const edited = yield* edit(quoting, { status: "thus" })
        assert.strictEqual(edited.quote.quoted_status.id, asked.id)
        assert.deepStrictEqual(edited.quote_approval, quoting.quote_approval)
      })
    ))

  it.live("keeps the text, warning, language, pictures and descriptions of a post unless they are sent", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob, cat] = [yield* client.signUp("ann"), yield* client.signUp("bob"), yield* client.signUp("cat")]
        const [one, two] = [
          yield* added(client, ann, { description: "one", focus: "0.5,0" }),
          yield* added(client, ann, { description: "two" })
        ]
        const post = yield* client.post(ann, "@bob hallo", {
          spoiler_text: "careful",
          language: "de",
          visibility: "direct",
          media_ids: [one.id, two.id]
        })
        const path = `/api/v1/statuses/${post.id}`
        const edit = (json: object) => client.ok("PUT", path, { token: ann.token, json })
        const { language, media_attachments, mentions, sensitive, spoiler_text, visibility } = post
        const changed = yield* edit({ status: "@bob servus", spoiler_text })
        assert.deepInclude(changed, { language, media_attachments, mentions, sensitive, spoiler_text, visibility })
        const { content } = changed
        assert.deepInclude(yield* edit({ spoiler_text: "" }), {
          content,
          mentions,
          spoiler_text: "",
          sensitive: true,
          language
        })
        assert.deepInclude(yield* edit({ sensitive: false, media_ids: [two.id, one.id] }), {
          content,
          sensitive: false,
          media_attachments: [two, one]
        })
        const described = yield* edit({ media_attributes: [{ id: one.id, description: "first" }] })
        assert.deepInclude(described, { content, media_attachments: [two, { ...one, description: "first" }] })
        assert.deepInclude(yield* edit({ spoiler_text: "again", language: "" }), {
          content,
          sensitive: true,
          language: null
        })
        const statusOf = (by: Someone, json: object) =>
          Effect.map(client.call("PUT", path, { token: by.token, json }), ({ status }) => status)
        assert.strictEqual(yield* statusOf(ann, { status: "", media_ids: [] }), 422)
        assert.strictEqual(yield* statusOf(bob, { language: "en" }), 404)
        assert.strictEqual(yield* statusOf(ann, { status: "@bob @cat", allowed_mentions: [bob.id] }), 422)
        assert.strictEqual((yield* client.call("GET", path, { token: cat.token })).status, 404)
      })
    ))

  it.live("keeps a poll, its end, its votes and its hidden totals, and loses nothing to a simultaneous edit", () =>
    withFronts(2, ([client, other]) =>
      Effect.gen(function*() {
        const [ann, bob] = [yield* client!.signUp("ann"), yield* client!.signUp("bob")]
        const post = yield* client!.post(ann, "tea?", {
          poll: { options: ["yes", "no"], expires_in: 3_600, multiple: true, hide_totals: true }
        })
        const poll = yield* as(client!, bob)("POST", `v1/polls/${post.id}/votes`, { choices: [0] })
        const edit = (json: object, front = client!) => as(front, ann)("PUT", `v1/statuses/${post.id}`, json)
        const { expires_at, options } = poll
        assert.deepInclude((yield* edit({ spoiler_text: "tea" })).poll, { expires_at, options, voters_count: 1 })
        assert.deepInclude((yield* edit({ poll: { expires_in: 7_200 } })).poll, {
          options,
          multiple: true,
          voters_count: 1
        })
        const end = (yield* edit({})).poll.expires_at
        assert.notStrictEqual(end, expires_at)
        const renamed = (yield* edit({ poll: { options: ["a", "b"] } })).poll
        assert.deepInclude(renamed, {
          expires_at: end,
          multiple: true,
          options: [{ title: "a", votes_count: null }, { title: "b", votes_count: null }]
        })
        yield* Effect.all([
          edit({ quote_approval_policy: "nobody" }),
          edit({ language: "de" }, other),
          edit({ spoiler_text: "drinks" })
        ], { concurrency: 3 })
        const last = yield* edit({ poll: null })
        assert.deepStrictEqual(last.quote_approval.automatic, [])
        assert.deepInclude(last, {
          content: "<p>tea?</p>",
          language: "de",
          spoiler_text: "drinks",
          poll: null
        })
      })))

  it.live("keeps the other fields of a profile, picture, filter, list, scheduled post and policy", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const call = as(client, ann)
        const check = (method: string, path: string, before: object, change: object, result = change) =>
          Effect.map(
            call(method, path, change),
            (after) => assert.deepStrictEqual(after, { ...before, ...result }, path)
          )
        const profile = {
          display_name: "Ann",
          note: "birds",
          locked: true,
          fields_attributes: [{ name: "a", value: "b" }],
          source: { language: "de" }
        }
        yield* check("PATCH", profilePath, yield* call("PATCH", profilePath, profile), { bot: true })
        const picture = yield* added(client, ann, { focus: "0.5,0" })
        yield* check("PUT", `v1/media/${picture.id}`, picture, { description: "new" })
        const filter = yield* call("POST", "v2/filters", {
          title: "Drinks",
          context: ["home"],
          filter_action: "hide",
          expires_in: 600,
          keywords_attributes: [{ keyword: "tea" }]
        })
        yield* call("PUT", `v1/filters/${filter.keywords[0].id}`, { whole_word: true })
        yield* check("PUT", `v2/filters/${filter.id}`, filter, { context: ["public"] })
        const list = yield* call("POST", "v1/lists", { title: "Near", exclusive: true, replies_policy: "none" })
        yield* check("PUT", `v1/lists/${list.id}`, list, { title: "Far" })
        const scheduled = yield* client.post(ann, "later", {
          scheduled_at: "2099-01-01T00:00:00Z",
          spoiler_text: "w",
          media_ids: [picture.id]
        })
        yield* check("PUT", `v1/scheduled_statuses/${scheduled.id}`, scheduled, {
          scheduled_at: "2099-02-01T00:00:00.000Z"
        })
        const policy = yield* call("PUT", "v2/notifications/policy", { for_new_accounts: "drop" })
        yield* check("PATCH", "v2/notifications/policy", policy, { for_not_following: "filter" })
      })
    ))
})

describe("a missing value from masto.js", () => {
  it.live("is not given, but the word stays a text where somebody wrote it", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const masto = createRestAPIClient({ url: client.base, accessToken: ann.token })
        const update = (change: object) => Effect.promise(() => masto.v1.accounts.updateCredentials(change))
        const before = yield* update({
          displayName: "Ann",
          note: "birds",
          fieldsAttributes: [{ name: "a", value: "b" }],
          attributionDomains: ["example.org"],
          source: { language: "de" }
        })
        assert.deepInclude(before.source, { attributionDomains: ["example.org"] })
        for (const missing of [undefined, null]) {
          for (const name of ["fieldsAttributes", "locked", "source", "avatar", "header", "attributionDomains"]) {
            assert.deepStrictEqual(
              yield* update({ [name]: missing, displayName: missing, note: "birds" }),
              before,
              name
            )
          }
          assert.deepStrictEqual(yield* update({ source: { language: missing } }), before)
          const file = new Blob([new Uint8Array(yield* bytesOf(drawn(8, 8).png()))])
          const upload: object = { description: missing, focus: missing, thumbnail: missing }
          assert.isNull((yield* Effect.promise(() => masto.v1.media.create({ file, ...upload }))).description)
        }
        assert.deepInclude(yield* update({ displayName: "undefined", note: "null" }), {
          displayName: "undefined",
          note: "<p>null</p>"
        })
        const form = { status: "null", in_reply_to_id: "undefined", visibility: "undefined", poll: "undefined" }
        assert.strictEqual(
          (yield* client.ok("POST", "/api/v1/statuses", { token: ann.token, form })).content,
          "<p>null</p>"
        )
      })
    ))
})

describe("a limit in characters", () => {
  it.live("holds as many of the longest emoji, and not one more", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
        const picture = yield* added(client, ann)
        const filter = { "context[]": "home", title: "t" }
        const texts: ReadonlyArray<readonly [max: number, method: string, path: string, field: string, more?: object]> =
          [
            [500, "POST", "v1/statuses", "status"],
            [499, "POST", "v1/statuses", "spoiler_text", { status: "x" }],
            [500, "POST", "v1/statuses", "status", { scheduled_at: "2099-01-01T00:00:00Z" }],
            [50, "POST", "v1/statuses", "poll[options][]", { status: "x", "poll[expires_in]": "600" }],
            [1_500, "PUT", `v1/media/${picture.id}`, "description"],
            [30, "PATCH", profilePath, "display_name"],
            [500, "PATCH", profilePath, "note"],
            [255, "PATCH", profilePath, "fields_attributes[0][name]"],
            [255, "PATCH", profilePath, "fields_attributes[0][value]", { "fields_attributes[0][name]": "a" }],
            [1_500, "PATCH", "v1/profile", "avatar_description"],
            [2_000, "POST", `v1/accounts/${bob.id}/note`, "comment"],
            [1_000, "POST", "v1/reports", "comment", { account_id: bob.id }],
            [60, "POST", "v1/apps", "client_name", { redirect_uris: "urn:ietf:wg:oauth:2.0:oob" }],
            [256, "POST", "v1/lists", "title"],
            [256, "POST", "v2/filters", "title", { "context[]": "home" }],
            [512, "POST", "v2/filters", "keywords_attributes[0][keyword]", filter]
          ]
        for (const [max, method, path, field, more = {}] of texts) {
          // A url-encoded form is the largest body for these texts.
          const send = (count: number) =>
            client.call(method, `/api/${path}`, {
              token: ann.token,
              form: [[field, "other"], ...Object.entries(more), [field, longestEmoji.repeat(count)]]
            })
          const [over, full] = [yield* send(max + 1), yield* send(max)]
          assert.deepStrictEqual([over.status, full.status], [422, 200], `${path} ${field}: ${full.text.slice(0, 200)}`)
          assert.isTrue(full.text.includes(longestEmoji.repeat(max)), `${path} ${field}`)
        }
        const tagged = yield* client.post(ann, `${longestEmoji.repeat(491)} #a #b #c`)
        assert.strictEqual((yield* client.ok("GET", `/api/v1/statuses/${tagged.id}`)).content, tagged.content)
        const endless = { status: "👩‍".repeat(3_000) }
        assert.strictEqual(
          (yield* client.call("POST", "/api/v1/statuses", { token: ann.token, json: endless })).status,
          422
        )
      })
    ))
})
