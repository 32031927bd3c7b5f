/** Tests rules, documents, the logo and colour, announcements and custom emoji. One front writes, and another reads. */
import { assert, it } from "@effect/vitest"
import { dayOf } from "@rookery/domain/community/Documents"
import { AccountId } from "@rookery/domain/ids/Ids"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { RuleStore } from "@rookery/store/community/RuleStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { randomBytes } from "node:crypto"
import sharp from "sharp"
import * as Rules from "../../../src/features/community/Rules.ts"
import { type Datacenter, withDatacenters } from "../../fixtures/DatacentersFixture.ts"
import { type Client, eventually, withFront, withFronts } from "../../fixtures/FrontFixture.ts"
import * as Moderators from "../../fixtures/Moderators.ts"
import * as Pictures from "../../fixtures/Pictures.ts"
import * as Streams from "../../fixtures/Streams.ts"

const staffOf = (client: Client, token: string) => ({
  token,
  ok: (method, path, json?) => client.ok(method, `/api/x/admin/${path}`, { token, json }),
  /** Returns the status and the error. */
  refusal: (method, path, json?) =>
    Effect.map(
      client.call(method, `/api/x/admin/${path}`, { token, json }),
      ({ body, status }) => `${status} ${body.error}`
    ),
  upload: (method, path, bytes, fields = {}) =>
    Pictures.send(client, method, `/api/x/admin/${path}`, token, [{ name: "image", bytes }], fields)
})

const makeOwner = (client: Client) =>
  Effect.gen(function*() {
    const { id, token } = yield* Moderators.make(client)
    yield* (yield* SqlClient.SqlClient)`UPDATE accounts SET role = 'owner' WHERE id = ${BigInt(id)}`
    return staffOf(client, token)
  })

const logged = Effect.gen(function*() {
  const rows = yield* (yield* SqlClient.SqlClient)`SELECT DISTINCT action FROM moderation_log`
  return rows.map(({ action }) => action)
})

const small = Pictures.bytesOf(Pictures.drawn(60, 40, 4).png())
const shortcodesOf = ({ emojis }) => emojis.map(({ shortcode }) => shortcode)
const inDays = (days: number) => dayOf(Date.now() + days * 86_400_000)

it.live("rules and documents: their order, versions and limits", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const owner = yield* makeOwner(client)
      const [one, two, three] = yield* Effect.forEach(
        ["One", " Two ", "Three"],
        (text) => owner.ok("POST", "rules", { text })
      )
      yield* owner.ok("PATCH", `rules/${three.id}`, { hint: "<why>", position: 0 })
      yield* owner.ok("DELETE", `rules/${one.id}`)
      const rules = [{ ...three, hint: "<why>" }, { ...two, text: "Two" }]
      assert.deepStrictEqual(yield* client.ok("GET", "/api/v1/instance/rules"), rules)
      for (const version of ["v1", "v2"]) {
        assert.deepStrictEqual((yield* client.ok("GET", `/api/${version}/instance`)).rules, rules)
      }
      const stored = yield* (yield* RuleStore).all
      assert.deepStrictEqual(Rules.named({ rules: () => stored }, [BigInt(one.id)]).map(Rules.entity), [one])
      assert.match(yield* owner.refusal("PATCH", `rules/${one.id}`, { text: "Back" }), /^404/)
      assert.match(yield* owner.refusal("POST", "rules", { text: " " }), /^422.*blank/)
      assert.match(yield* owner.refusal("POST", "rules", { text: "a".repeat(301) }), /^422.*too long/)
      const sql = yield* SqlClient.SqlClient
      yield* sql`INSERT INTO rules (text, hint, position) SELECT 'more', '', 9 FROM generate_series(1, 48)`
      assert.match(yield* owner.refusal("POST", "rules", { text: "Too many" }), /^422.*at most 50/)

      const terms = "/api/v1/instance/terms_of_service"
      assert.strictEqual((yield* client.call("GET", terms)).status, 404)
      const text = "# Hi\r\n\r\n<script>x</script> [a](javascript:x) ![b](https://other.example/b.png) **c**"
      const html =
        '<h2>Hi</h2>\n<p>&lt;script&gt;x&lt;/script&gt; <a>a</a> !<a href="https://other.example/b.png">b</a> <strong>c</strong></p>'
      for (const kind of ["about", "privacy"]) yield* owner.ok("POST", `documents/${kind}`, { text })
      for (const name of ["extended_description", "privacy_policy"]) {
        assert.strictEqual((yield* client.ok("GET", `/api/v1/instance/${name}`)).content, html)
      }
      const later = inDays(30)
      yield* owner.ok("POST", "documents/terms", { text: "Later", effective_date: later })
      const future = { effective_date: later, effective: false, content: "<p>Later</p>", succeeded_by: null }
      assert.deepStrictEqual(yield* client.ok("GET", terms), future)
      yield* sql`INSERT INTO documents VALUES ('terms', '2020-01-01', '', 'First', now()), ('terms', '2021-01-01', '', 'Second', now())`
      assert.lengthOf(yield* owner.ok("GET", "documents/terms"), 3)
      assert.deepStrictEqual(yield* client.ok("GET", terms), {
        effective_date: "2021-01-01",
        effective: true,
        content: "Second",
        succeeded_by: later
      })
      assert.include(yield* client.ok("GET", `${terms}/2020-01-01`), { effective: false, succeeded_by: "2021-01-01" })
      const { urls } = (yield* client.ok("GET", "/api/v2/instance")).configuration
      assert.strictEqual(urls.terms_of_service, "https://rookery.example/terms-of-service")
      const page = yield* client.call("GET", "/terms-of-service", { headers: { "accept-language": "de" } })
      for (const part of ["Gültig ab 1. Januar 2021", "Second", `href="/terms-of-service/${later}"`]) {
        assert.include(page.text, part)
      }
      for (
        const [json, error] of [
          [{ text: "Changed", effective_date: "2021-01-01" }, /earlier versions cannot change/],
          [{ text: "Never", effective_date: "2999-02-30" }, /must be a date/],
          [{ text: "a".repeat(50_001) }, /too long/],
          [{ text: '"'.repeat(50_000) }, /too large/],
          [{ text: "*a".repeat(600) }, /formatting signs/],
          [{ text: "> a\n\n".repeat(1_500) }, /more than 3000 lines/],
          [{ text: "- ".repeat(600) + "a" }, /nested too deeply/]
        ]
      ) assert.match(yield* owner.refusal("POST", "documents/terms", json), error)
      assert.lengthOf(yield* owner.ok("DELETE", `documents/terms/${later}`), 2)
      assert.sameMembers(yield* logged, ["save_rule", "delete_rule", "save_document", "delete_document"])
    })
  ))

it.live("custom emoji reach cached posts, polls and accounts on another front, and leave them again", () =>
  withFronts(2, ([first, second]) =>
    Effect.gen(function*() {
      const owner = yield* makeOwner(first)
      const ann = yield* first.signUp("ann")
      const { token } = ann
      yield* first.ok("PATCH", "/api/v1/accounts/update_credentials", { token, json: { display_name: "Ann :wave:" } })
      const plain = yield* first.post(ann, "你好:rook: :unknown: :rook:")
      const poll = yield* first.post(ann, "Which?", { poll: { options: [":wave:", "no"], expires_in: 600 } })
      const read = (path: string) => second.ok("GET", `/api/v1/${path}`, { token })
      const shown = Effect.gen(function*() {
        const [one, other] = [yield* read(`statuses/${plain.id}`), yield* read(`statuses/${poll.id}`)]
        const [version] = yield* read(`statuses/${plain.id}/history`)
        return [one, one.account, other.poll, yield* read(`polls/${poll.id}`), version].map(shortcodesOf).join("|")
      })
      assert.strictEqual(yield* shown, "||||")

      const rook = (yield* owner.upload("POST", "emoji", yield* small, { shortcode: "rook", category: "Birds" })).body
      const frames = Pictures.apng([
        { grey: 0, left: 0, size: 8, disposal: 0 },
        { grey: 255, left: 0, size: 8, disposal: 0 }
      ])
      const wave =
        (yield* owner.upload("POST", "emoji", frames, { shortcode: "wave", visible_in_picker: "false" })).body
      yield* eventually(shown, (all) => all === "rook|wave|wave|wave|rook")
      assert.deepStrictEqual(yield* read("custom_emojis"), [{ ...rook, category: "Birds" }])
      const pagesAt = (url) => Effect.flatMap(Pictures.fetched(second, url), ({ bytes }) => Pictures.metadataOf(bytes))
      assert.deepStrictEqual([(yield* pagesAt(wave.url)).pages, (yield* pagesAt(wave.static_url)).pages ?? 1], [2, 1])
      yield* second.ok("POST", `/api/v1/statuses/${plain.id}/favourite`, { token })
      const repost = yield* second.ok("POST", `/api/v1/statuses/${plain.id}/reblog`, { token })
      assert.deepStrictEqual([repost.emojis, repost.reblog.emojis, repost.reblog.favourited], [[], [rook], true])

      const refusal = (bytes, shortcode) =>
        Effect.map(owner.upload("POST", "emoji", bytes, { shortcode }), ({ body }) => body.error)
      assert.match(yield* refusal(yield* small, "rook"), /already been taken/)
      assert.match(yield* refusal(yield* small, "a b"), /Shortcode must be/)
      assert.match(yield* refusal(Buffer.from('<svg xmlns="http://www.w3.org/2000/svg"/>'), "svg"), /Image:/)
      assert.match(yield* owner.refusal("POST", "emoji", { shortcode: "none" }), /Image is missing/)
      assert.include(yield* owner.ok("PATCH", "emoji/rook", { category: "" }), {
        category: null,
        visible_in_picker: true
      })

      yield* owner.ok("PATCH", "settings", { members_only: true })
      const [signed] = yield* eventually(read("custom_emojis"), ([{ url }]) => url !== rook.url)
      assert.strictEqual((yield* Pictures.fetched(second, rook.url)).status, 404)
      assert.strictEqual((yield* Pictures.fetched(second, signed.url)).status, 200)

      for (const shortcode of ["rook", "wave"]) yield* owner.ok("DELETE", `emoji/${shortcode}`)
      yield* eventually(shown, (all) => all === "||||")
      assert.strictEqual((yield* Pictures.fetched(second, signed.url)).status, 404)
      assert.sameMembers(yield* logged, ["save_emoji", "delete_emoji", "change_settings"])
    })))

it.live("announcements start and end, take reactions, and reach the streams of another front", () =>
  withFronts(2, ([first, second]) =>
    Effect.gen(function*() {
      const owner = yield* makeOwner(first)
      const [ann, bob] = [yield* first.signUp("ann"), yield* first.signUp("bob")]
      const stream = yield* Streams.socket(second.base, "/api/v1/streaming?stream=user", { token: ann.token })
      const listOf = ({ token }) => first.ok("GET", "/api/v1/announcements", { token })
      const later = yield* owner.ok("POST", "announcements", { text: "Later", starts_at: `${inDays(2)}T00:00Z` })
      const { id } = yield* owner.ok("POST", "announcements", { text: "<b> #party" })
      const [event] = yield* Streams.events(stream, "announcement", 1)
      assert.match(JSON.parse(event.payload).content, /^<p>&lt;b&gt; <a href="https:\/\/rookery.example\/tags\/party"/)
      assert.deepStrictEqual(yield* first.ok("GET", "/api/v1/announcements"), [])

      const react = ({ token }, name, method = "PUT", to = id) =>
        Effect.map(
          first.call(method, `/api/v1/announcements/${to}/reactions/${encodeURIComponent(name)}`, { token }),
          ({ status }) => status
        )
      for (const [by, name] of [[ann, "❤"], [ann, "❤️"], [bob, "❤️"]]) assert.strictEqual(yield* react(by, name), 200)
      const counted = JSON.stringify({ name: "❤️", count: 2, announcement_id: id })
      yield* eventually(Streams.events(stream, "announcement.reaction", 1), (all) => all.at(-1).payload === counted)
      assert.deepStrictEqual([yield* react(ann, "hello"), yield* react(ann, "👍", "PUT", later.id)], [422, 404])
      for (const name of ["1", "👍👍", "👍\u0301"]) assert.strictEqual(yield* react(ann, name), 422, name)
      for (const name of ["🍎", "🇯🇵", "#️⃣", "👍🏽", "👩‍🚀", "🍉", "🍇"]) yield* react(bob, name)
      assert.deepStrictEqual(
        [yield* react(ann, "👍"), yield* react(ann, "🍎"), yield* react(ann, "❤", "DELETE")],
        [422, 200, 200]
      )
      yield* first.ok("POST", `/api/v1/announcements/${id}/dismiss`, { token: ann.token })
      assert.deepStrictEqual((yield* listOf(bob)).map(({ read }) => read), [false])
      const [{ reactions, read }] = yield* listOf(ann)
      assert.deepStrictEqual(
        [read, ...reactions.slice(0, 2)],
        [true, { name: "❤️", count: 1, me: false }, { name: "🍎", count: 2, me: true }]
      )
      const isReadAfter = (change) =>
        Effect.map(Effect.andThen(owner.ok("PATCH", `announcements/${id}`, change), listOf(ann)), ([one]) => one.read)
      assert.isTrue(yield* isReadAfter({ ends_at: `${inDays(9)}T00:00Z` }))
      assert.isFalse(yield* isReadAfter({ text: "It is on Friday now" }))
      yield* first.ok("POST", `/api/v1/announcements/${id}/dismiss`, { token: ann.token })
      assert.isTrue((yield* listOf(ann))[0].read)
      yield* (yield* AccountStore).remove(AccountId.make(BigInt(bob.id)))
      yield* eventually(listOf(ann), ([one]) => one.reactions.length === 1)

      assert.match(
        yield* owner.refusal("PATCH", `announcements/${later.id}`, { ends_at: `${inDays(1)}T00:00Z` }),
        /after the start/
      )
      // Nothing is written at the moment of this end and this start.
      const soon = new Date(Date.now() + 1_500).toISOString()
      yield* owner.ok("PATCH", `announcements/${id}`, { ends_at: soon })
      yield* owner.ok("PATCH", `announcements/${later.id}`, { starts_at: soon })
      assert.strictEqual((yield* Streams.events(stream, "announcement.delete", 1))[0].payload, id)
      yield* eventually(
        Streams.events(stream, "announcement", 2),
        (all) => JSON.parse(all.at(-1).payload).id === later.id
      )
      yield* owner.ok("DELETE", `announcements/${later.id}`)
      assert.deepStrictEqual(yield* listOf(ann), [])
      assert.deepStrictEqual((yield* owner.ok("GET", "announcements"))[0].reactions, [{
        name: "🍎",
        count: 1,
        me: false
      }])
      assert.sameMembers(yield* logged, ["save_announcement", "delete_announcement"])
    }).pipe(Effect.scoped)))

it.live("another datacenter gets everything, also the pictures", () =>
  withDatacenters(({ all }) =>
    Effect.gen(function*() {
      const [east, { client: west }] = all as [Datacenter, Datacenter]
      const { token } = yield* east.client.signUpWith("ann", "read write admin:write")
      yield* east.sql`UPDATE accounts SET admin = true, role = 'owner'`
      const owner = staffOf(east.client, token)
      const bob = yield* west.signUp("bob")
      const post = yield* west.post(bob, ":rook:")
      // Noise is the worst case for the size of a row.
      const noise = yield* Pictures.bytesOf(
        sharp(randomBytes(4 * 512 * 512), { raw: { width: 512, height: 512, channels: 4 } }).removeAlpha().png()
      )
      assert.strictEqual((yield* owner.upload("PUT", "logo", noise)).status, 200)
      yield* owner.upload("POST", "emoji", noise, { shortcode: "rook" })
      assert.match(yield* owner.refusal("PATCH", "settings", { accent_color: "red; }" }), /^422.*accent_color/)
      yield* owner.ok("PATCH", "settings", { accent_color: "#1A5F37" })
      yield* owner.ok("POST", "rules", { text: "Be kind" })
      yield* owner.ok("POST", "documents/privacy", { text: "Private" })
      const { id } = yield* owner.ok("POST", "announcements", { text: "Hello" })

      const { icon, thumbnail } = yield* eventually(
        west.ok("GET", "/api/v2/instance"),
        (one) => one.icon.length > 0 && one.rules.length > 0 && one.configuration.urls.privacy_policy !== null
      )
      const { emojis } = yield* eventually(
        west.ok("GET", `/api/v1/statuses/${post.id}`),
        (one) => one.emojis.length > 0
      )
      const sizeAt = (url) =>
        eventually(Pictures.fetched(west, west.base + new URL(url).pathname), ({ status }) => status === 200).pipe(
          Effect.flatMap(({ bytes }) => Pictures.metadataOf(bytes)),
          Effect.map(({ height, width }) => `${width}x${height}`)
        )
      assert.deepStrictEqual(
        yield* Effect.forEach(
          [icon[0].src, icon[1].src, thumbnail.url, emojis[0].url, `${west.base}/favicon.ico`],
          sizeAt
        ),
        [icon[0].size, icon[1].size, "1200x630", "128x128", "192x192"]
      )
      const style = yield* eventually(
        west.call("GET", "/theme.css"),
        ({ text }) => text.includes("--accent: #1a5f37")
      )
      assert.include(style.text, new URL(icon[0].src).pathname)

      yield* eventually(
        west.call("PUT", `/api/v1/announcements/${id}/reactions/rook`, { token: bob.token }),
        ({ status }) => status === 200
      )
      const [{ reactions }] = yield* eventually(
        east.client.ok("GET", "/api/v1/announcements", { token }),
        ([one]) => one.reactions.length > 0
      )
      assert.include(reactions[0], { name: "rook", count: 1, me: false })
      assert.match(reactions[0].static_url, /\/emoji\//)
      yield* owner.ok("DELETE", "logo")
      yield* eventually(west.call("GET", "/favicon.ico"), ({ text }) => text.startsWith("<svg xmlns"))
    })
  ))
