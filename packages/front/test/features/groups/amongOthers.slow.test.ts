/** In other features, a group's post is a post, and a group is no person. */
import { assert, it } from "@effect/vitest"
import { InsightStore } from "@rookery/store/insights/InsightStore"
import { activityOf } from "@rookery/store/instance/Activity"
import { InstanceStore } from "@rookery/store/instance/InstanceStore"
import * as CountCheck from "@rookery/testkit/CountCheck"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as ForYou from "../../fixtures/ForYou.ts"
import { eventually, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import * as Staff from "../../fixtures/Staff.ts"
import * as Streams from "../../fixtures/Streams.ts"

const { homeOf, idsOf } = Groups
const open = { visibility: "public" }

it.live("For you has a member's groups, and offers strangers only the public posts of listed groups", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const { ada, fan, mia, owner } = yield* ForYou.people(30, "owner", "ada", "mia", "fan")
      const secret = yield* Groups.make(client, owner, "secret")
      const chess = yield* Groups.make(client, owner, "chess", open)
      const hidden = yield* Groups.make(client, owner, "hidden", { ...open, discoverable: false })
      yield* secret.add(ada, mia)
      yield* Effect.forEach([chess, hidden], (group) => group.ok(mia, "POST", "/join"))
      for (const { id } of [owner, ada]) yield* client.ok("POST", `/api/v1/accounts/${id}/follow`, fan)
      const posts = yield* Effect.forEach(
        ["@secret one", "@chess two", "@hidden three"],
        (text) => client.post(owner, text)
      )
      const [inSecret, inChess, inHidden] = posts
      for (const { id } of posts) yield* client.ok("POST", `/api/v1/statuses/${id}/favourite`, ada)
      yield* eventually(homeOf(client, mia), (ids) => ids.length === 3)
      const explain = (reader, { id }) => client.call("GET", `${ForYou.path}/explain?status_id=${id}`, reader)

      yield* client.ok("PUT", `${ForYou.path}/controls`, { ...mia, json: { strangers: 0 } })
      const { body } = yield* ForYou.firstPage(client, mia)
      assert.sameDeepMembers(
        body.map(({ for_you, id }) => [id, for_you.source]),
        posts.map(({ id }) => [id, "followed_account"])
      )
      assert.deepStrictEqual(idsOf((yield* ForYou.firstPage(client, fan)).body), [inChess.id])
      assert.strictEqual((yield* explain(fan, inSecret)).status, 404)
      assert.strictEqual((yield* explain(fan, inHidden)).body.reason, "not_offered")
      yield* client.ok("POST", `/api/v1/accounts/${chess.id}/mute`, fan)
      assert.strictEqual((yield* explain(fan, inChess)).body.reason, "hidden")

      yield* chess.ok(mia, "PATCH", "/membership", { home: false })
      assert.strictEqual((yield* explain(mia, inChess)).body.reason, "group_not_in_home")
      yield* secret.ok(owner, "DELETE", `/members/${mia.id}`)
      const again = yield* client.ok("GET", `${ForYou.path}?earlier=true`, mia)
      assert.deepStrictEqual(idsOf(again), [inHidden.id])
    }),
    ForYou.options
  ))

it.live("a followed hashtag brings a public group's post home, once for everybody", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [owner, member, fan, stranger, muter] = yield* Effect.forEach(
      ["olga", "member", "fan", "stranger", "muter"],
      client.signUp
    )
    const chess = yield* Groups.make(client, owner, "chess", open)
    yield* Groups.make(client, owner, "secret")
    yield* chess.ok(member, "POST", "/join")
    yield* client.ok("POST", `/api/v1/accounts/${owner.id}/follow`, fan)
    yield* client.ok("POST", `/api/v1/accounts/${chess.id}/mute`, muter)
    const readers = [member, fan, stranger]
    for (const one of [...readers, muter]) yield* client.ok("POST", "/api/v1/tags/rooks/follow", one)
    const streams = yield* Effect.forEach(
      readers,
      (one) => Effect.andThen(homeOf(client, one), Streams.socket(client.base, "/api/v1/streaming?stream=user", one))
    )
    yield* client.post(owner, "@secret #rooks")
    yield* client.post(owner, "@chess #rooks", { visibility: "unlisted" })
    yield* Streams.events(streams[0], "update", 1)
    const tagged = yield* client.post(owner, "@chess #rooks")
    yield* Effect.forEach(streams, (stream, i) => Streams.events(stream, "update", i === 0 ? 2 : 1))
    const last = yield* client.post(owner, "#rooks")
    for (const [i, reader] of readers.entries()) {
      const forMembers = reader === member ? 1 : 0
      yield* Streams.events(streams[i], "update", 2 + forMembers)
      assert.deepStrictEqual(Streams.updatesAfter(streams[i], "").slice(forMembers), [tagged.id, last.id])
      assert.deepStrictEqual((yield* homeOf(client, reader)).toReversed().slice(forMembers), [tagged.id, last.id])
    }
    assert.deepStrictEqual(yield* homeOf(client, muter), [last.id])
  })))

it.live("a group's account counts and filters the posts that it shows", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const [owner, ann] = yield* Effect.forEach(["olga", "ann"], client.signUp)
      const [chess, go, secret] = yield* Effect.forEach(
        [["chess", open], ["go", open], ["secret", {}]],
        ([name, more]) => Effect.tap(Groups.make(client, owner, name, more), (group) => group.add(ann))
      )
      const countsOf = ({ id }) =>
        Effect.map(client.ok("GET", `/api/v1/accounts/${id}`), (one) => [one.statuses_count, one.last_status_at])
      const taggedIn = ({ id }, viewer) =>
        Effect.map(client.ok("GET", `/api/v1/accounts/${id}/statuses?tagged=rooks`, viewer), idsOf)
      assert.deepStrictEqual(yield* countsOf(chess), [0, null])
      const many = yield* Effect.forEach(
        Array.from({ length: 12 }, (_, i) => i),
        (i) => client.post(i % 3 === 0 ? ann : owner, `@${i % 2 === 0 ? "chess" : "go"} move ${i}`),
        { concurrency: 12 }
      )
      const [tagged, inSecret] = [yield* client.post(ann, "@chess #rooks"), yield* client.post(ann, "@secret #rooks")]
      yield* client.ok("DELETE", `/api/v1/statuses/${many[0].id}`, ann)
      yield* client.ok("PUT", `/api/v1/statuses/${many[1].id}`, { ...owner, json: { status: "@go again" } })
      const today = tagged.created_at.slice(0, 10)
      yield* eventually(
        Effect.forEach([chess, go], countsOf),
        (all) => all.every(([n, day]) => n === 6 && day === today)
      )
      assert.deepStrictEqual(yield* countsOf(secret), [0, null])
      assert.deepStrictEqual([...yield* CountCheck.differences], [])
      assert.deepStrictEqual(
        [yield* taggedIn(chess), yield* taggedIn(go), yield* taggedIn(secret, owner), yield* taggedIn(secret)],
        [[tagged.id], [], [inSecret.id], []]
      )

      // A private group's post is no message.
      const quote = yield* client.post(owner, "Look", { quoted_status_id: inSecret.id })
      yield* client.ok("PUT", `/api/v1/statuses/${inSecret.id}`, { ...ann, json: { status: "@secret #pawns" } })
      const told = yield* client.ok("GET", "/api/v1/notifications?types[]=quoted_update", owner)
      assert.deepStrictEqual(told.map(({ status }) => status.id), [quote.id])
      assert.include(
        (yield* client.call("POST", `/api/v1/statuses/${inSecret.id}/pin`, ann)).body.error,
        "private group"
      )
    }),
    { limits: { accountMillis: 0 } }
  ))

it.live("figures, lists and suggestions of people leave groups out", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const sql = yield* SqlClient.SqlClient
    const owner = yield* Staff.member(client, sql, "olga", "owner")
    const chess = yield* Groups.make(client, owner, "chess", open)
    const isTold = Effect.map(InstanceStore.use((store) => store.progress(BigInt(owner.id))), (one) => one.hasInvited)
    assert.isFalse(yield* isTold)
    const [ann, ben] = yield* Effect.forEach(["ann", "ben"], client.signUp)
    assert.isTrue(yield* isTold)
    yield* chess.ok(ann, "POST", "/join")
    yield* client.ok("POST", `/api/v1/accounts/${ann.id}/follow`, ben)
    yield* client.ok("POST", `/api/v1/accounts/${owner.id}/follow`, ann)
    const people = [ben.id, ann.id, owner.id]

    const insights = yield* InsightStore.make
    const time = { from: Date.now() - 86_400_000, to: Date.now() + 86_400_000, tag: "" }
    for (const name of ["members", "new_users"]) {
      assert.strictEqual((yield* insights.count({ ...time, name })).get("total"), 3, name)
    }
    assert.strictEqual((yield* activityOf(sql)).reduce((sum, week) => sum + week.registrations, 0), 3)
    for (const path of ["/api/v1/directory?order=new", "/api/v2/admin/accounts", "/api/x/admin/accounts"]) {
      assert.deepStrictEqual(
        idsOf((yield* client.ok("GET", path, owner)).map((one) => one.account ?? one)),
        people,
        path
      )
    }
    assert.deepStrictEqual(idsOf(yield* client.ok("GET", "/api/v2/admin/accounts?username=che", owner)), [chess.id])
    assert.deepStrictEqual(idsOf(yield* client.ok("GET", "/api/v1/suggestions", ben)), [owner.id])
    const role = yield* client.call("PUT", `/api/x/admin/accounts/${chess.id}/role`, {
      ...owner,
      json: { role: "owner" }
    })
    assert.deepStrictEqual([role.status, role.body.error.includes("A group")], [422, true])
  })))

it.live("the directory of groups finds names as the search for people does", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const owner = yield* client.signUp("olga")
    const names = ["Café Zürich", "Chess Club Leeds", "Шахматы Москвы", "東京将棋会"]
    for (const [i, name] of names.entries()) {
      yield* Groups.make(client, owner, `g${i}`, { ...open, display_name: name, note: i === 1 ? "Für Türme" : "" })
    }
    yield* Groups.make(client, owner, "unlisted", { display_name: "Cafe" })
    const wanted = { cafe: 0, "ZURICH café": 0, "leeds chess": 1, "fur turme": 1, "@G1": 1, "ШАХМАТЫ": 2, "将棋": 3 }
    for (const [q, at] of [...Object.entries(wanted), ["leeds cafe"], ["%"], ["' & !"]]) {
      const found = yield* client.ok("GET", `${Groups.path}?q=${encodeURIComponent(q)}`)
      assert.deepStrictEqual(found.map((one) => one.display_name), at === undefined ? [] : [names[at]], q)
    }
  })))
