/** Tests that an app needs no table of our ids, and its activities. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Apps from "../../fixtures/Apps.ts"
import { type Client, eventually, withFront } from "../../fixtures/FrontFixture.ts"
import * as Staff from "../../fixtures/Staff.ts"
import * as Streams from "../../fixtures/Streams.ts"

const many = "/api/x/app/statuses"
const pathOf = (reference: string) => `/api/v1/statuses/${encodeURIComponent(reference)}`

const setUp = Effect.fnUntraced(function*(client: Client) {
  const sql = yield* SqlClient.SqlClient
  const owner = yield* Staff.member(client, sql, "olga", "owner")
  const app = yield* Apps.add(client, owner, "Runs")
  const post = ({ token }: { token: string }, json: object) => client.ok("POST", "/api/v1/statuses", { token, json })
  const [ann, bob] = [yield* app.person("user:1"), yield* app.person("2")]
  return { sql, owner, app, post, ann, bob, server: { token: app.server.secret } }
})

it.live("an app's ids work wherever ours do, and for many posts at once", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { ann, app, bob, owner, post, server } = yield* setUp(client)
    const run = yield* post(ann, { status: "Ran", external_id: "run/1:a" })
    const twin = yield* post(bob, { status: "Secret", external_id: "run/1:a", visibility: "direct" })
    const reference = "ext:user%3A1:run/1:a"
    assert.strictEqual((yield* client.ok("GET", pathOf(reference), server)).id, run.id)
    assert.isTrue((yield* client.ok("POST", `${pathOf(reference)}/favourite`, bob)).favourited)
    const reply = yield* post(bob, { status: "Fast", in_reply_to_id: reference, quoted_status_id: reference })
    assert.deepNestedInclude(reply, { "in_reply_to_id": run.id, "quote.quoted_status.id": run.id })
    assert.strictEqual((yield* client.ok("GET", `${pathOf(reference)}/context`, bob)).descendants[0].id, reply.id)
    assert.isTrue((yield* client.ok("POST", "/api/v1/accounts/ext:user:1/follow", bob)).following)
    const why = `/api/x/timelines/home/explain?status_id=${encodeURIComponent(reference)}`
    assert.strictEqual((yield* client.ok("GET", why, ann)).shown, true)
    const longest = "走".repeat(128)
    yield* post(owner, { status: "By a member", external_id: longest })

    const other = yield* Apps.add(client, owner, "Other")
    const stranger = yield* other.person("2")
    const signed = { token: yield* Apps.sign(app.signing, "2") }
    for (
      const [method, path, who, status] of [
        ["GET", pathOf("ext::run/1:a"), signed, 200],
        ["GET", pathOf("ext:2:run/1:a"), signed, 200],
        ["GET", pathOf(`ext::${longest}`), owner, 200],
        ["GET", pathOf(reference), signed, 403],
        ["GET", pathOf(reference), {}, 403],
        ["GET", "/api/v1/accounts/ext:user:1", signed, 403],
        ["GET", "/api/v1/accounts/ext:user:1", stranger, 404],
        ["GET", pathOf(reference), stranger, 404],
        ["GET", pathOf("ext:2:run/1:a"), ann, 404],
        ["GET", pathOf("ext::run/1:a"), server, 404],
        ["DELETE", pathOf(reference), bob, 404],
        ["GET", pathOf("ext:run"), bob, 422],
        ["GET", pathOf("ext:%:run"), bob, 422],
        ["GET", `${many}?id[]=run`, server, 422],
        ["GET", `${many}?${"external_id[]=a&".repeat(101)}`, server, 422],
        ["GET", many, bob, 403]
      ] as const
    ) assert.strictEqual((yield* client.call(method, path, who)).status, status, `${method} ${path}`)

    const found = (query: string, who = server) =>
      Effect.map(
        client.ok("GET", `${many}?${query}`, who),
        (all) => all.map(({ author, status }) => [author, status.id])
      )
    const foreign = yield* post(stranger, { status: "Other", external_id: "run/1:a" })
    assert.deepStrictEqual(yield* found("external_id[]=run/1:a&external_id[]=no"), [["user:1", run.id], ["2", twin.id]])
    assert.deepStrictEqual(yield* found(`id[]=${reply.id}&id[]=${foreign.id}&id[]=ext:2:run/1:a&id[]=${twin.id}`), [
      ["2", reply.id],
      ["2", twin.id]
    ])
    assert.deepStrictEqual(yield* found(`id[]=${run.id}`, { token: other.server.secret }), [])

    const names = [{ author: "user:1", external_id: "run/1:a" }, { author: "2", external_id: "run/1:a" }]
    const change = (method: string, path: string, statuses: ReadonlyArray<object>) =>
      client.call(method, many + path, { ...server, json: { statuses } })
    const edited = yield* change("PUT", "", [{ ...names[0], status: "Walked" }, { ...names[1], author: 2, status: "" }])
    assert.deepNestedInclude(edited.body[0], { ...names[0], "code": 200, "status.content": "<p>Walked</p>" })
    assert.deepStrictEqual(edited.body[1], { ...names[1], code: 422, error: "Validation failed: Text can't be blank" })
    for (const wrong of [{ ...names[1], activity_type: "no good" }, names[0]!]) {
      const { body, status } = yield* change("PUT", "", [{ ...names[0], status: "Crawled" }, wrong])
      assert.strictEqual(status, 422)
      assert.match(body.error, /^Validation failed: statuses\.1\b/)
    }
    assert.strictEqual((yield* client.ok("GET", pathOf(run.id), ann)).content, "<p>Walked</p>")
    const poll = { options: ["Yes", "No"], expires_in: 3_600 }
    yield* post(ann, { status: "Again?", poll, external_id: "ask" })
    const asked = {
      status: "**Again?**",
      poll,
      content_type: "text/markdown",
      reply_policy: "nobody",
      feeds: ["polls"]
    }
    assert.deepNestedInclude((yield* change("PUT", "", [{ author: "user:1", external_id: "ask", ...asked }])).body[0], {
      "status.content": "<p><strong>Again?</strong></p>",
      "status.poll.options[1].title": "No",
      "status.reply_policy": "nobody",
      "status.feeds": ["polls"]
    })
    const merged = yield* change("PATCH", "/custom", [
      { ...names[0], custom: { km: 5 } },
      { ...names[1], custom: { id: 2 ** 60 } },
      { author: "nobody", external_id: "run/1:a", custom: {} }
    ])
    assert.deepStrictEqual(merged.body.map(({ code }) => code), [200, 422, 404])
    assert.deepStrictEqual(merged.body[0].status.custom, { km: 5 })
    for (const refused of [[names[0]!, names[0]!], [{ external_id: "run/1:a" }], Array(101).fill(names[0])]) {
      assert.strictEqual((yield* change("POST", "/delete", refused)).status, 422)
    }
    assert.strictEqual(yield* owner.appoint(bob, "moderator"), 200)
    assert.deepStrictEqual((yield* change("POST", "/delete", names)).body.map(({ code }) => code), [200, 403])
    assert.deepStrictEqual(yield* found("external_id=run/1:a"), [])
  })))

it.live("an activity needs no text, and merges into its custom fields all apply without being edits", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { ann, bob, post } = yield* setUp(client)
    yield* client.ok("POST", `/api/v1/accounts/${ann.id}/follow`, bob)
    const stream = yield* Streams.socket(client.base, "/api/v1/streaming?stream=user", bob)
    const run = yield* post(ann, { custom: { km: 5, route: { from: "A", to: "B" } }, activity_type: "run" })
    assert.deepInclude(run, { content: "", activity_type: "run" })
    yield* Streams.events(stream, "update", 1)
    assert.strictEqual((yield* post(ann, { custom: { a: 1 }, spoiler_text: "Hills" })).content, "<p>Hills</p>")
    for (const json of [{ custom: {} }, { activity_type: "run" }, { status: "Ran", activity_type: "a run" }]) {
      assert.strictEqual((yield* client.call("POST", "/api/v1/statuses", { ...ann, json })).status, 422)
    }
    const repost = yield* client.ok("POST", `${pathOf(run.id)}/reblog`, bob)

    const merge = (custom: unknown, who = ann, id = run.id) =>
      client.call("PATCH", `/api/x/statuses/${id}/custom`, { ...who, json: { custom } })
    const keys = Array.from({ length: 30 }, (_, n) => `k${n}`)
    yield* Effect.forEach(keys, (key) => merge({ [key]: true }), { concurrency: 10 })
    const { body } = yield* merge('{"km":null,"route":{"to":"C"},"__proto__":[null]}')
    assert.sameMembers(Object.keys(body.custom), ["route", "__proto__", ...keys])
    assert.deepNestedInclude(body, { "custom.route": { from: "A", to: "C" }, "edited_at": null })
    yield* eventually(
      Effect.succeed(stream.received),
      (all) => all.some(({ event, payload }) => event === "status.update" && payload.includes('"to":"C"'))
    )
    assert.lengthOf(yield* client.ok("GET", `${pathOf(run.id)}/history`, ann), 1)
    assert.isEmpty(yield* client.ok("GET", "/api/v1/notifications", bob))
    assert.include((yield* merge({ long: "a".repeat(4_000) })).body.error, "may have 4096")
    assert.strictEqual((yield* merge({ a: 1 }, bob)).status, 404)
    assert.strictEqual((yield* merge({ a: 1 }, bob, repost.id)).status, 404)
    assert.strictEqual((yield* merge([1])).status, 422)
    const lone = yield* post(ann, { custom: { km: 1 } })
    assert.include((yield* merge({ km: null }, ann, lone.id)).body.error, "needs a custom field")

    const edit = (json: object) => client.call("PUT", pathOf(run.id), { ...ann, json })
    assert.deepInclude((yield* edit({ activity_type: "walk" })).body, { activity_type: "walk", custom: body.custom })
    assert.include((yield* edit({ custom: null })).body.error, "can't be blank")
    assert.notProperty((yield* edit({ status: "", activity_type: null })).body, "activity_type")
  })))

it.live("timelines are filtered by activity type, and paging visits each post once", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { ann, bob, post } = yield* setUp(client)
    yield* client.ok("POST", `/api/v1/accounts/${ann.id}/follow`, bob)
    const list = yield* client.ok("POST", "/api/v1/lists", { ...bob, json: { title: "Sport" } })
    yield* client.ok("POST", `/api/v1/lists/${list.id}/accounts`, { ...bob, json: { account_ids: [ann.id] } })
    const wanted: Array<string> = []
    for (const type of ["run", "swim", null, "ride", null, null, "run", "swim", "swim", "ride", null]) {
      const { id } = yield* post(ann, { status: "#sport", activity_type: type, custom: { activity_type: "run" } })
      if (type === "run" || type === "ride") wanted.unshift(id)
    }
    const profile = `accounts/${ann.id}/statuses`
    const idsOf = (path: string) =>
      Effect.map(client.ok("GET", `/api/v1/${path}`, bob), (page) => page.map(({ id }) => id))
    for (
      const path of [...["home", `list/${list.id}`, "public", "tag/sport"].map((one) => `timelines/${one}`), profile]
    ) {
      const query = `${path}?limit=3&activity_type[]=run&activity_type[]=ride`
      const first = yield* eventually(idsOf(query), (ids) => ids[0] === wanted[0])
      assert.deepStrictEqual([...first, ...yield* idsOf(`${query}&max_id=${first[2]}`)], wanted, path)
      assert.deepStrictEqual(yield* idsOf(`${query}&min_id=0`), wanted.slice(1), path)
      assert.isEmpty(yield* idsOf(`${path}?activity_type=Run`))
    }
    const repost = yield* client.ok("POST", `${pathOf(wanted[0]!)}/reblog`, bob)
    assert.deepStrictEqual(yield* idsOf(`accounts/${bob.id}/statuses?activity_type=ride`), [repost.id])
    for (const id of wanted.slice(0, 2)) yield* client.ok("POST", `${pathOf(id)}/pin`, ann)
    assert.deepStrictEqual(yield* idsOf(`${profile}?pinned=true&activity_type=run`), [wanted[1]])
    assert.strictEqual((yield* client.call("GET", "/api/v1/timelines/home?activity_type=a+b", bob)).status, 422)
  })))

it.live("only its app sets an account's custom fields, and whoever sees the profile reads them", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { app, bob, owner, post, server } = yield* setUp(client)
    const custom = { team: "Red\0", statuses_count: 7 }
    const cleo = yield* app.person("3", { custom })
    const fields_attributes = [{ name: "Town", value: "Ely" }]
    yield* client.ok("PATCH", "/api/v1/accounts/update_credentials", {
      ...cleo,
      json: { fields_attributes, custom: {} }
    })
    const { account, id } = yield* post(cleo, { status: "Hello" })
    assert.deepInclude(account, { custom, statuses_count: 1 })
    yield* client.ok("POST", "/api/v1/reports", { ...bob, json: { account_id: cleo.id } })

    const merge = (custom: unknown, who = server) =>
      client.call("PATCH", `${Apps.accountsPath}/3/custom`, { ...who, json: { custom } })
    yield* Effect.all([merge({ a: 1 }), merge({ b: 2 }), merge({ team: null })], { concurrency: 3 })
    const shown = (yield* client.ok("GET", pathOf(id))).account
    assert.deepStrictEqual([shown.custom, shown.fields[0].value], [{ statuses_count: 7, a: 1, b: 2 }, "Ely"])
    assert.include((yield* merge({ long: "a".repeat(4_080) })).body.error, "may have 4096")
    assert.strictEqual((yield* merge({ a: 2 }, { token: yield* Apps.sign(app.signing, "3") })).status, 403)
    assert.notProperty((yield* merge({ a: null, b: null, statuses_count: null })).body.account, "custom")
    yield* merge({ a: 1 })
    assert.strictEqual(yield* owner.act(cleo, "action", { type: "suspend" }), 200)
    assert.notProperty(yield* client.ok("GET", `/api/v1/accounts/${cleo.id}`), "custom")
  })))

it.live("an app's ids name accounts in fields and lists", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { ann, app, bob, owner, server } = yield* setUp(client)
    const report = yield* client.ok("POST", "/api/v1/reports", { ...ann, json: { account_id: "ext:2" } })
    assert.strictEqual(report.target_account.id, bob.id)
    const path = `/api/v1/accounts/relationships?id[]=ext:2&id[]=${owner.id}`
    assert.sameMembers((yield* client.ok("GET", path, ann)).map(({ id }) => id), [bob.id, owner.id])
    yield* client.ok("POST", `/api/v1/accounts/${bob.id}/follow`, ann)
    const list = yield* client.ok("POST", "/api/v1/lists", { ...ann, json: { title: "Runners" } })
    yield* client.ok("POST", `/api/v1/lists/${list.id}/accounts`, { ...ann, json: { account_ids: ["ext:2"] } })
    assert.strictEqual((yield* client.ok("GET", `/api/v1/lists/${list.id}/accounts`, ann))[0].id, bob.id)
    for (
      const [query, who, status] of [
        ["id[]=ext:2", server, 200],
        ["id[]=ext:nobody", server, 404],
        ["id[]=ext:2&".repeat(101), server, 422],
        ["id[]=ext:2", { token: yield* Apps.sign(app.signing, "2") }, 403]
      ] as const
    ) assert.strictEqual((yield* client.call("GET", `/api/v1/accounts?${query}`, who)).status, status, query)
  })))

it.live("creating an account again refuses a datacenter that does not have it", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const { server } = yield* setUp(client)
    const json = { external_id: "2", datacenter: "west" }
    assert.strictEqual((yield* client.call("POST", Apps.accountsPath, { ...server, json })).status, 422)
  })))
