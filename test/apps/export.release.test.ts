/** Tests that an export has an app's data, however it was made, and that an empty server gives the same file back. */
import { assert, inject, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { AppStore } from "@rookery/store/apps/AppStore"
import { step } from "@rookery/store/archive/Archive"
import * as Client from "@rookery/store/db/Client"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { parse } from "csv-parse/sync"
import { Effect, Redacted, References } from "effect"
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { gunzipSync } from "node:zlib"
import { upload } from "../cluster/Pictures.ts"
import * as Program from "../cluster/Program.ts"
import * as Deployment from "../datacenters/inProcess/Deployment.ts"
import * as Fronts from "../datacenters/inProcess/Fronts.ts"
import { query } from "../datacenters/inProcess/People.ts"
import { until } from "../datacenters/People.ts"
import * as Apps from "./AppClient.ts"
import { exportFrom, follow, importInto, like, linesOf, person, post, repost } from "./Data.ts"

const longId = "12345678901234567891"
const awkward = '=1+1; "a",\r\n```\n# b\n```\n\t@ann 鸦 '
/** More than a page of an export. */
const many = 1_010

const features = { content_type: "text/markdown", reply_policy: "followers", activity_type: "cook", feeds: ["a,b"] }

const earlier = [
  `{"type":"person","id":${longId},"username":"cat","note":"-1","locked":true,"custom":{"z":1,"a":2},"created_at":"2015-03-04"}`,
  follow(longId, "ann", { created_at: "2016-01-01 10:00:00.123456+00" }),
  post("old", longId, "2019-05-04", { text: "Archived soup", spoiler_text: "Food", sensitive: false, language: "de" }),
  post("#older", longId, "2019-05-03", { in_reply_to: "old", visibility: "private", custom: { b: [1], a: "\0" } }),
  post("note", longId, "2019-05-05", { visibility: "only_me", text: "@ann one" }),
  post("aside", "bob", "2019-05-06", { in_reply_to: "#older", text: "@ann two" }),
  ...Array.from({ length: many }, (_, n) => post(`n${n}`, longId, "2020-01-01")),
  post("run", "ann", "2021-01-01", { text: null, custom: { km: 5 }, activity_type: "run", feeds: ["club:1", 2] }),
  post("code", "ann", "2021-01-02", {
    text: "**Hi** `@bob #no`",
    content_type: "text/markdown",
    quote_approval_policy: "nobody",
    reply_policy: "nobody"
  }),
  { type: "feed_follow", follower: longId, feed: "club:1" },
  like("bob", "old", { emoji: "🎉" }),
  like("bob", "n1")
]

const setUp = Effect.gen(function*() {
  const east = (yield* Deployment.make({ postgresUrl: inject("postgresUrl"), seed: 1, datacenters: 1 })).all[0]!
  const url = yield* Fronts.serve(east)
  const client = Apps.makeClient(url)
  const olga = yield* Apps.signUp(client, "olga")
  yield* query(east, "UPDATE accounts SET admin = true, role = 'owner' WHERE username = 'olga'")
  const app = yield* Apps.add(client, olga, "recipes")
  const by = (id: string, path: string, json: object = {}, method = "POST") =>
    client.ok(method, `/api/v1/${path}`, {
      token: id === "olga" ? olga.token : `${app.server.secret}:${id}`,
      ...method !== "GET" && { json }
    })
  return { east, app, by, url }
})

const archive = (east: Deployment.Datacenter) =>
  until(
    "old posts are archived",
    Effect.repeat(east.run(step(Snowflake.floorAt(Date.now()))), {
      until: ({ did }) => ["idle", "busy", "held up"].includes(did)
    }),
    ({ did }) => did === "idle"
  )

const fill = Effect.fnUntraced(function*({ app, by, east, url }: Effect.Success<typeof setUp>) {
  const [ann, , dan] = yield* Effect.forEach(["ann", "bob", "dan"], app.person)
  const note = `https://example.org/${"a".repeat(600)}`
  yield* by("ann", "accounts/update_credentials", { display_name: "+Ann", note }, "PATCH")
  yield* importInto(east, linesOf(earlier))
  const home = by(longId, "timelines/home", {}, "GET")
  const [code] = yield* until("the import is at home", home, (posts) => posts[1]?.external_id === "run")
  assert.deepInclude(code, { mentions: [], tags: [], reply_policy: "nobody" })
  assert.deepStrictEqual(code.quote_approval.automatic, [])
  assert.include(code.content, "<strong>Hi</strong>")
  const [, old] = yield* by("bob", "favourites", {}, "GET")
  assert.deepNestedInclude(old, { "reactions[0].name": "🎉", "reactions[0].count": 1, "account.custom.z": 1 })
  const plain = yield* by("ann", "statuses", { status: awkward, ...features })
  yield* by("bob", "statuses", { custom: { km: 7 }, external_id: "walk" })
  const [mine, yours, strange, deleted] = yield* Effect.forEach(
    [["ann", "soup"], ["bob", "soup"], ["olga", "soup"], ["ann", "deleted"]],
    ([id, external_id]) => by(id!, "statuses", { status: `Soup of ${id}`, external_id })
  )
  for (const { id } of [ann.account, strange.account]) yield* by("bob", `accounts/${id}/follow`)
  for (const [n, { id }] of [plain, mine, yours, strange, deleted].entries()) {
    yield* by("bob", "statuses", { status: "Yes", in_reply_to_id: id, external_id: `reply${n}` })
    yield* by("ann", `statuses/${id}/favourite`)
  }
  yield* by("ann", `statuses/${deleted.id}`, {}, "DELETE")
  yield* by("ann", `statuses/${mine.id}`, { status: "Edited" }, "PUT")
  yield* by("bob", `statuses/${plain.id}/reblog`)
  yield* by("bob", "statuses", { status: "Secret", visibility: "direct" })
  yield* by("bob", "statuses", { status: "Which?", poll: { options: ["a", "b"], expires_in: 3600 } })
  const picture = yield* upload(url, `${app.server.secret}:bob`)
  yield* by("bob", "statuses", { media_ids: [picture.id] })
  yield* by("dan", "statuses", { status: "Spam" })
  yield* by("olga", `admin/accounts/${dan.account.id}/action`, { type: "suspend" })
  yield* archive(east)
  assert.isNotEmpty(yield* query(east, "SELECT FROM posts WHERE content = 2 AND parts ->> 'externalId' = 'old'"))
  return plain
})

/** Imports into an empty server with the command. Returns a function that exports from there. */
const emptyServerWith = Effect.fnUntraced(function*(content: string) {
  const url = yield* TestCluster.database(inject("postgresUrl"))
  yield* Effect.flatMap(AppStore.make, (apps) => apps.add("recipes", { by: null, reason: "" })).pipe(
    Effect.provide(Client.operatorLayer({ url: Redacted.make(url), applicationName: "test" }))
  )
  const run = (...args: Array<string>) =>
    Effect.tap(
      Program.run("rookery", [...args, "--app", "recipes"], { DATABASE_URL: url }),
      ({ code, output }) => Effect.sync(() => assert.strictEqual(code, 0, output))
    )
  const path = join(yield* Program.folder, "data")
  writeFileSync(path, content)
  assert.match((yield* run("import", path)).output, /reading .*100 %[^]*likes: 5 imported/)
  return (...args: Array<string>) => run("export", ...args)
})

it.live(
  "an export has what was imported and what the API made, and is the same after an import",
  () =>
    Effect.gen(function*() {
      const server = yield* setUp
      const { by, east } = server
      const plain = yield* fill(server)
      const { leftOut, text, written } = yield* exportFrom(east, "jsonl")
      assert.deepStrictEqual(written, {
        person: 3,
        group: 0,
        follow: 2,
        member: 0,
        ban: 0,
        feed_follow: 1,
        post: many + 16,
        like: 5,
        repost: 1,
        block: 0,
        mute: 0
      })
      assert.deepInclude(Object.fromEntries(leftOut), {
        "suspended people, with all that is theirs": 1,
        "follows that refer to something that is not in the file": 1,
        "links of replies to posts that are not in the file": 2,
        "direct messages": 1,
        "pictures, since --pictures names no folder for them": 1,
        "posts that have only attachments": 1,
        "polls": 1
      })
      assert.notMatch(text, /Secret|Spam|olga/)
      const lines = text.trimEnd().split("\n").map((line) => JSON.parse(line))
      const named = (id: string) => lines.find((line) => line.id === id)
      assert.deepInclude(named(longId), { note: "-1", locked: true, created_at: "2015-03-04T00:00:00.000Z" })
      assert.deepInclude(named("old"), {
        text: "Archived soup",
        spoiler_text: "Food",
        sensitive: false,
        language: "de"
      })
      assert.deepInclude(named("#older"), { visibility: "private", custom: { b: [1], a: "\0" } })
      assert.deepInclude(named("note"), { visibility: "only_me", text: "@ann one" })
      assert.deepInclude(named("aside"), { visibility: "comment", in_reply_to: "#older" })
      assert.deepInclude(named(`rookery:${plain.id}`), {
        author: "ann",
        text: awkward,
        created_at: plain.created_at,
        ...features
      })
      assert.deepInclude(named("run"), { custom: { km: 5 }, feeds: ["club:1", "2"] })
      assert.deepInclude(lines, { type: "feed_follow", follower: longId, feed: "club:1" })
      assert.deepInclude(lines, like("bob", "old", { post_author: longId, emoji: "🎉" }))
      assert.deepInclude(named(longId), { custom: { z: 1, a: 2 } })
      assert.deepInclude(named("soup"), { text: "Edited" })
      assert.deepInclude(named("reply0"), { in_reply_to: `rookery:${plain.id}` })
      assert.deepInclude(named("reply2"), { in_reply_to: "soup", in_reply_to_author: "bob" })
      assert.deepInclude(lines, follow(longId, "ann", { created_at: "2016-01-01T10:00:00.123Z" }))
      assert.deepInclude(lines, like("ann", "soup", { post_author: "bob" }))

      const csv = (yield* exportFrom(east, "csv")).text
      for (const cell of parse(csv, { bom: true }).flat()) assert.notMatch(cell, /^\s*[=+@-]/)
      const again = yield* importInto(east, csv)
      assert.deepStrictEqual([again.people, again.follows, again.posts, again.likes].map((one) => one.written), [
        0,
        0,
        0,
        0
      ])

      // Each format must keep all that the other has.
      const fromCsv = yield* (yield* emptyServerWith(csv))()
      assert.strictEqual(fromCsv.stdout, text)
      assert.match(fromCsv.output, /writing .*100 %[^]*people: 3 exported/)
      const path = join(yield* Program.folder, "data.csv.gz")
      yield* (yield* emptyServerWith(text))(path)
      assert.strictEqual(gunzipSync(readFileSync(path)).toString(), csv)

      // What happens while an export reads is not in it.
      yield* query(east, "INSERT INTO app_placements (app, spreads) SELECT id, false FROM apps")
      const slowCell = () => Effect.as(by("ann", "statuses", { status: "Late" }), [])
      assert.strictEqual((yield* exportFrom(east, "jsonl", slowCell)).text, text)
    }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")),
  400_000
)

const people = ["eva", "jo", "kim"]

const thread = [
  ...people.map((id) => person(id)),
  follow("jo", "eva"),
  follow("kim", "eva"),
  ...["kept", "deleted"].flatMap((root) => [
    post(root, "eva", "2020-01-01", { visibility: "private" }),
    post(`${root}/jo`, "jo", "2020-01-02", { in_reply_to: root }),
    post(`${root}/kim`, "kim", "2020-01-03", { in_reply_to: `${root}/jo`, visibility: "comment" })
  ]),
  post("soup", "eva", "2020-01-04", { feeds: ["news"] }),
  post("stew", "eva", "2020-01-04"),
  ...["soup", "stew"].map((id) => repost("jo", id, "2020-01-05")),
  like("jo", "soup"),
  like("jo", "deleted/kim")
]

const idsIn = (east: Deployment.Datacenter) =>
  Effect.map(
    query(
      east,
      "SELECT parts ->> 'externalId' AS name, id::text FROM posts WHERE deleted_at IS NULL AND repost_of IS NULL"
    ),
    (rows) => Object.fromEntries(rows.map(({ id, name }) => [name, id]))
  )

/** By the app's id of each post. */
const readersIn = Effect.fnUntraced(function*({ by, east }: Effect.Success<typeof setUp>) {
  const wanted = Object.values(yield* idsIn(east)).map((id) => `id[]=${String(id)}`).join("&")
  const readers = {}
  for (const name of people) {
    for (const { external_id } of yield* by(name, `statuses?${wanted}`, {}, "GET")) {
      ;(readers[external_id] ??= []).push(name)
    }
  }
  return readers
})

it.live(
  "comments and narrowed posts, also archived ones, keep their readers, likes and reposts in an export",
  () =>
    Effect.gen(function*() {
      const [first, second] = [yield* setUp, yield* setUp]
      yield* importInto(first.east, linesOf(thread))
      yield* archive(first.east)
      const ids = yield* idsIn(first.east)
      assert.isNotEmpty(yield* query(first.east, `SELECT FROM posts WHERE content = 2 AND id = ${ids.soup}`))
      assert.deepStrictEqual((yield* readersIn(first))["deleted/kim"], people)
      const narrow = (id, visibility = "only_me") =>
        first.by("eva", `../x/statuses/${id}/audience`, { visibility }, "PUT")
      const soup = yield* narrow(ids.soup)
      assert.include(soup, { audience: "only_me", content: "<p>soup</p>" })
      assert.notProperty(soup, "feeds")
      yield* narrow(ids.kept)
      yield* narrow(ids.stew, "private")
      yield* first.by("eva", `statuses/${ids.deleted}`, {}, "DELETE")
      const readers = {
        "kept": ["eva"],
        "kept/jo": ["eva", "jo"],
        "kept/kim": ["eva", "kim"],
        "deleted/jo": ["jo"],
        "deleted/kim": ["kim"],
        "soup": ["eva"],
        "stew": people
      }
      assert.deepStrictEqual(yield* readersIn(first), readers)

      assert.strictEqual(
        (yield* importInto(second.east, (yield* exportFrom(first.east, "jsonl")).text)).likes.written,
        2
      )
      // The parent of this one is stored already.
      const late = post("late", "kim", "2020-01-05", { in_reply_to: "deleted/jo", visibility: "comment" })
      yield* importInto(second.east, linesOf([late]))
      assert.deepStrictEqual(yield* readersIn(second), { ...readers, late: ["kim"] })

      for (const { by, east } of [first, second]) {
        const { soup, stew } = yield* idsIn(east)
        for (const id of [soup, stew]) {
          assert.include(yield* by("eva", `statuses/${id}`, {}, "GET"), { reblogs_count: 1 })
        }
        const jo = yield* by("jo", "accounts/verify_credentials", {}, "GET")
        const shownTo = (name) =>
          Effect.map(
            by(name, `accounts/${jo.id}/statuses`, {}, "GET"),
            (all) => all.flatMap(({ reblog }) => reblog?.external_id ?? []).toSorted()
          )
        assert.deepStrictEqual(yield* Effect.forEach(["eva", "kim", "olga"], shownTo), [["soup", "stew"], ["stew"], []])
      }
    }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")),
  120_000
)

it.live(
  "an import writes no comments and nothing for only me while a datacenter of 0.11 runs",
  () =>
    Effect.gen(function*() {
      const { east } = yield* setUp
      yield* query(east, "INSERT INTO gossip_datacenters (number, name, own, homes) VALUES (9, 'old', false, '{}')")
      yield* query(east, "INSERT INTO datacenter_levels VALUES (9, 7)")
      const lines = linesOf([...thread, post("note", "eva", "2020-01-01", { visibility: "only_me" })])
      const { message } = yield* Effect.flip(importInto(east, lines))
      assert.match(message, /comment is available once the server's upgrade is finished[^]*only_me is available/)
      yield* importInto(east, lines, { skipBadLines: true })
      const replies = yield* query(east, "SELECT visibility FROM posts WHERE reply_to IS NOT NULL OR visibility = 3")
      assert.deepStrictEqual(replies, [{ visibility: 2 }, { visibility: 2 }])
    }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")),
  120_000
)
