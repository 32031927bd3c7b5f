/** A field that a route documents is applied or refused, also beside other fields and other requests. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { type Client, type Someone, withFront } from "../fixtures/FrontFixture.ts"
import * as Groups from "../fixtures/Groups.ts"
import { added } from "../fixtures/Pictures.ts"
import * as Staff from "../fixtures/Staff.ts"

const as = (client: Client, { token }: Someone) => ({
  ok: (method: string, path: string, json?: object) => client.ok(method, `/api/${path}`, { token, json }),
  /** Returns the status and the error. */
  refusal: (method: string, path: string, json?: object) =>
    Effect.map(client.call(method, `/api/${path}`, { token, json }), ({ body, status }) => `${status} ${body.error}`)
})

/** The caller is the server's owner. */
const asOwner = (use: (me: ReturnType<typeof as>, client: Client, ann: Someone) => Generator<never, void>) => () =>
  withFront(Effect.fnUntraced(function*(client) {
    const ann = yield* Staff.member(client, yield* SqlClient.SqlClient, "ann", "owner")
    yield* use(as(client, ann), client, ann)
  }))

const tomorrow = () => new Date(Date.now() + 86_400_000).toISOString()
const poll = { options: ["yes", "no"], expires_in: 3_600 }

describe("a write", () => {
  it.live(
    "of a scheduled post changes its attachments' details, and single fields of its poll",
    asOwner(function*(me, client, ann) {
      const { id } = yield* added(client, ann)
      const schedule = (more: object) =>
        Effect.map(
          me.ok("POST", "v1/statuses", { status: "Hi", scheduled_at: tomorrow(), ...more }),
          (post) => `v1/scheduled_statuses/${post.id}`
        )
      const pictured = yield* schedule({ media_ids: [id] })
      for (const more of [{}, { status: "Ho" }]) {
        const description = JSON.stringify(more)
        const edited = yield* me.ok("PUT", pictured, { ...more, media_attributes: [{ id, description }] })
        assert.strictEqual(edited.media_attachments[0].description, description)
      }
      const refused = { scheduled_at: "2020-01-01T00:00:00Z", media_attributes: [{ id, description: "Lost" }] }
      assert.match(yield* me.refusal("PUT", pictured, refused), /^422/)
      assert.notStrictEqual((yield* me.ok("GET", pictured)).media_attachments[0].description, "Lost")

      const asked = yield* schedule({ poll })
      const pollAfter = (json: object) => Effect.map(me.ok("PUT", asked, json), ({ params }) => params.poll)
      assert.deepInclude(yield* pollAfter({ poll: { multiple: true } }), { ...poll, multiple: true })
      assert.deepInclude(yield* pollAfter({ poll: { expires_in: 600 } }), { ...poll, expires_in: 600, multiple: true })
      assert.deepInclude(yield* pollAfter({ poll: { hide_totals: true, expires_in: "" } }), { expires_in: 600 })
      assert.deepInclude(yield* pollAfter({ poll }), { multiple: false, hide_totals: false })
      for (const empty of [{ options: [] }, {}, { expires_in: "" }]) {
        assert.isNull(yield* pollAfter({ poll: empty }))
        yield* pollAfter({ poll })
      }
      assert.isNull(yield* pollAfter({ poll: { multiple: false }, media_ids: [(yield* added(client, ann)).id] }))
    })
  )

  it.live(
    "of a post refuses what it cannot change, and takes the present values back",
    asOwner(function*(me, client, ann) {
      const [club, other] = [yield* Groups.make(client, ann, "club"), yield* Groups.make(client, ann, "other")]
      const picture = yield* added(client, ann)
      for (const [path, more] of [["statuses", {}], ["scheduled_statuses", { scheduled_at: tomorrow() }]] as const) {
        const own = { external_id: path, group_id: club.id }
        const at = `v1/${path}/${(yield* me.ok("POST", "v1/statuses", { status: "Hi", ...own, ...more })).id}`
        assert.match(yield* me.refusal("PUT", at, { external_id: "new" }), /^422 .*external id/)
        if (path === "statuses") assert.match(yield* me.refusal("PUT", at, { group_id: other.id }), /^422 .*group/)
        const media_attributes = [{ id: picture.id, description: "A stray" }]
        assert.match(yield* me.refusal("PUT", at, { media_attributes }), /^422 .*no attachment/)
        yield* me.ok("PUT", at, { status: "Ho", ...own, media_ids: [], media_attributes })
        yield* me.ok("PUT", at, { status: "Ha", external_id: "", language: "" })
      }
      const later = yield* me.ok("POST", "v1/statuses", { status: "@club Hi", scheduled_at: tomorrow() })
      const [path, message] = [`v1/scheduled_statuses/${later.id}`, { status: "For me", visibility: "direct" }]
      for (const edit of [message, { visibility: "direct", group_id: "" }, { ...message, group_id: club.id }]) {
        assert.match(yield* me.refusal("PUT", path, edit), /^422 .*empty group_id/)
      }
      assert.include((yield* me.ok("PUT", path, { ...message, group_id: "" })).params, { visibility: "direct" })
      const asked = yield* client.post(ann, "Tea?", { poll })
      const short = { ...poll, expires_in: 0 }
      const edit = (json: object) => me.refusal("PUT", `v1/statuses/${asked.id}`, json)
      assert.match(yield* edit({ poll: { ...short, multiple: true } }), /^422 .*too soon/)
      assert.match(yield* edit({ poll: { ...short, multiple: false } }), /^200/)
    })
  )

  it.live(
    "takes a language in the spellings of phones, and refuses other words",
    asOwner(function*(me, client, ann) {
      for (const language of ["de_AT", "de-AT-u-mu-celsius"]) {
        assert.strictEqual((yield* client.post(ann, "Hallo", { language })).language, "de")
      }
      assert.match(yield* me.refusal("POST", "v1/statuses", { status: "Hallo", language: "German" }), /^422 .*language/)
    })
  )

  it.live(
    "of a profile refuses a crop or a picture that comes without a file",
    asOwner(function*(me, client, ann) {
      for (const path of ["v1/profile", `x/groups/${(yield* Groups.make(client, ann, "club")).id}`]) {
        assert.match(yield* me.refusal("PATCH", path, { avatar_crop: "0,0,1,1" }), /^422 .*needs the file/)
        assert.match(yield* me.refusal("PATCH", path, { header: "data:image/png;base64,AAAA" }), /^422 .*a file/)
        yield* me.ok("PATCH", path, { avatar: "https://example.org/a.png", avatar_crop: "" })
      }
    })
  )

  it.live(
    "of the page about the server refuses a later day",
    asOwner(function*(me) {
      const publish = (effective_date: string) =>
        me.refusal("POST", "x/admin/documents/about", { text: "Hi", effective_date })
      assert.match(yield* publish("2999-01-01"), /^422 .*at once/)
      assert.match(yield* publish("2020-01-01"), /^200/)
    })
  )

  it.live(
    "of a filter in version 1 keeps an action that this version cannot name",
    asOwner(function*(me) {
      const json = { title: "Tea", context: ["home"], filter_action: "blur", keywords_attributes: [{ keyword: "tea" }] }
      const { id, keywords } = yield* me.ok("POST", "v2/filters", json)
      for (const [irreversible, action] of [[false, "blur"], [true, "hide"], [false, "warn"]]) {
        yield* me.ok("PUT", `v1/filters/${keywords[0].id}`, { irreversible })
        assert.strictEqual((yield* me.ok("GET", `v2/filters/${id}`)).filter_action, action)
      }
    })
  )
})

it.live(
  "simultaneous edits of different fields all hold",
  asOwner(function*(me, client) {
    const bob = yield* client.signUp("bob")
    const rules = yield* Effect.forEach(["One", "Two"], (text) => me.ok("POST", "x/admin/rules", { text }))
    const together = Effect.fnUntraced(function*(path: string, edits: ReadonlyArray<object>) {
      const answers = yield* Effect.forEach(edits, (json) => me.ok("PATCH", path, json), { concurrency: "unbounded" })
      return answers[0]
    })
    for (let round = 0; round < 8; round++) {
      const times = { starts_at: "2990-01-01T00:00:00.000Z", ends_at: "2999-01-01T00:00:00.000Z" }
      const announcement = yield* me.ok("POST", "x/admin/announcements", { text: "Old" })
      const edits = Object.entries({ text: "New", ...times }).map(([name, value]) => ({ [name]: value }))
      yield* together(`x/admin/announcements/${announcement.id}`, edits)
      assert.deepInclude((yield* me.ok("GET", "x/admin/announcements"))[0], { text: "New", ...times })

      const block = yield* me.ok("POST", "v1/admin/ip_blocks", { ip: `192.0.2.${round}`, severity: "sign_up_block" })
      const path = `v1/admin/ip_blocks/${block.id}`
      yield* together(path, [{ comment: "Spam" }, { severity: "no_access" }])
      assert.deepInclude(yield* me.ok("GET", path), { comment: "Spam", severity: "no_access" })

      const report = yield* me.ok("POST", "v1/reports", { account_id: bob.id, rule_ids: [rules[0].id] })
      yield* together(`v1/admin/reports/${report.id}`, [{ rule_ids: [rules[1].id] }, { category: "violation" }])
      assert.deepStrictEqual(Groups.idsOf((yield* me.ok("GET", `v1/admin/reports/${report.id}`)).rules), [rules[1].id])
    }
  })
)

describe("the filters of a read", () => {
  it.live(
    "apply to pinned posts",
    asOwner(function*(me, client, ann) {
      const question = yield* client.post(yield* client.signUp("bob"), "Why?")
      const pins = Groups.idsOf([
        yield* client.post(ann, "#tea"),
        yield* client.post(ann, "See", { media_ids: [(yield* added(client, ann)).id] }),
        yield* client.post(ann, "Because", { in_reply_to_id: question.id })
      ])
      for (const id of pins) yield* me.ok("POST", `v1/statuses/${id}/pin`)
      const [tagged, pictured, reply] = pins
      for (
        const [query, expected] of [
          ["only_media=false&tagged=", pins],
          ["tagged=Tea", [tagged]],
          ["only_media=true", [pictured]],
          ["exclude_replies=true", [tagged, pictured]],
          [`since_id=${pictured}`, [reply]],
          [`min_id=${pictured}`, [reply]]
        ] as const
      ) {
        const found = yield* me.ok("GET", `v1/accounts/${ann.id}/statuses?pinned=true&${query}`)
        assert.sameMembers(Groups.idsOf(found), expected, query)
      }
    })
  )

  it.live(
    "apply to an account that the staff names",
    asOwner(function*(me, _, ann) {
      const count = (query: string) =>
        Effect.map(me.ok("GET", `x/admin/accounts?username=ann&${query}`), (all) => all.length)
      const queries = ["suspended=false", "suspended=true", "unconfirmed=true", `max_id=${ann.id}`]
      assert.deepStrictEqual(yield* Effect.forEach(queries, count), [1, 0, 0, 0])
    })
  )

  it.live(
    "apply to the search for a URL, and `following` needs a token",
    asOwner(function*(me, client) {
      const { url } = yield* me.ok("GET", "v1/accounts/verify_credentials")
      const count = (query: string) =>
        Effect.map(me.ok("GET", `v2/search?q=${url}&${query}`), (all) => all.accounts.length)
      assert.deepStrictEqual(
        yield* Effect.forEach(["type=accounts", "type=statuses", "type=accounts&offset=1"], count),
        [1, 0, 0]
      )
      assert.strictEqual((yield* client.call("GET", "/api/v2/search?q=ann&following=true")).status, 401)
    })
  )
})
