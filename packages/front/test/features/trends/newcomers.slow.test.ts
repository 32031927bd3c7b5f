/** With spam protection, newcomers alone make no trend, suggestion or Top reply. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { withFront } from "../../fixtures/FrontFixture.ts"
import { idsOf } from "../../fixtures/Groups.ts"
import { computeTrends, limits } from "../../fixtures/SearchAndTrends.ts"
import * as Staff from "../../fixtures/Staff.ts"
import * as Wave from "../../fixtures/Wave.ts"

const setUp = Effect.fnUntraced(function*(client) {
  const sql = yield* SqlClient.SqlClient
  const owner = yield* Staff.member(client, sql, "olga", "owner")
  const protect = (isOn) =>
    client.ok("PATCH", "/api/x/admin/settings", { token: owner.token, json: { spam_protection: isOn } })
  yield* protect(true)
  const tags = Effect.andThen(
    computeTrends,
    Effect.map(owner.get("/api/v1/trends/tags"), (all) => all.map(({ name }) => name))
  )
  return { sql, owner, protect, tags }
})

it.live("a wave gains no place, and takes none from members", () =>
  withFront((client) => Effect.gen(function*() {
    const { owner, protect, sql, tags } = yield* setUp(client)
    const members = yield* Wave.make(4, "birds")
    yield* sql`UPDATE sign_ups SET created_at = now() - interval '7 days'`
    const [root, boosted] = yield* members.post()
    const wave = yield* Wave.make(220)
    const [adverts, spam] = [yield* wave.post(), yield* wave.post(root)]
    const [own, pushed, liked, loved] = yield* members.post(root)
    yield* Effect.all([members.like([root, loved]), members.like([liked], 1), members.like([spam[7], adverts[7]], 2)])
    yield* Effect.all([wave.like([...adverts, ...spam], 8), wave.like([boosted, pushed, liked])])
    yield* Effect.all([members.follow(members.ids.slice(0, 2)), wave.follow([members.ids[0], ...wave.ids], 8)])
    for (const path of [`accounts/${members.ids[0]}`, "tags/spam"]) {
      yield* client.ok("POST", `/api/v1/${path}/follow`, { token: owner.token })
    }
    const top = (id) =>
      Effect.map(
        owner.get(`/api/v1/statuses/${id}/context?order=top&page_size=5`),
        ({ descendants }) => idsOf(descendants)
      )
    assert.deepStrictEqual({
      tags: yield* tags,
      posts: idsOf(yield* owner.get("/api/v1/trends/statuses")),
      links: yield* sql`SELECT host FROM trending_links`,
      top: yield* top(root),
      suggested: idsOf(yield* owner.get("/api/v1/suggestions"))
    }, {
      tags: ["birds"],
      posts: [root, adverts[7]],
      links: [{ host: "birds" }],
      top: [own, loved, spam[7], liked, spam[0]],
      suggested: [members.ids[1]]
    })

    const [followed, , answer] = yield* members.post(adverts[0])
    yield* wave.like([answer], 1)
    assert.deepStrictEqual((yield* top(adverts[0])).slice(0, 2), [followed, answer], "a newcomer's own thread")

    yield* protect(false)
    assert.deepStrictEqual([yield* tags, (yield* top(root)).slice(1, 3)], [["spam", "birds"], [liked, pushed]])
  }), { limits }))

it.live("a class and a launch have trends, but a wave on a young server with members has none", () =>
  withFront((client) => Effect.gen(function*() {
    const { owner, sql, tags } = yield* setUp(client)
    const arrive = (size, name) => Effect.flatMap(Wave.make(size, name), ({ post }) => post())
    const setAge = (days) =>
      sql`UPDATE sign_ups SET created_at = now() - ${days}::int * interval '1 day' WHERE account = ${BigInt(owner.id)}`
    const vouch = (isOn) => sql`UPDATE sign_ups SET vouched = ${isOn} WHERE username LIKE 'class1%'`
    yield* arrive(30, "class")
    for (const change of [setAge(7), setAge(0), vouch(true), vouch(false)]) {
      yield* Effect.andThen(change, computeTrends)
      assert.deepStrictEqual(yield* sql`SELECT accounts FROM trending_tags`, [{ accounts: 30 }])
    }
    yield* arrive(60, "crowd")
    assert.deepStrictEqual(yield* tags, ["crowd", "class"])
    yield* vouch(true)
    assert.deepStrictEqual(yield* tags, ["class"])
  }), { limits }))
