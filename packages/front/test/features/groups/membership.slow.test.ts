/** Outsiders never learn who is in a private group (I19). */
import { assert, it } from "@effect/vitest"
import { checkCounters } from "@rookery/store/db/CounterRepair"
import { Effect, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { eventually, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"

it.live("no list, count or answer of the graph shows a private membership", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [teacher, mia, fan] = yield* Effect.forEach(["teacher", "mia", "fan"], client.signUp)
    const chess = yield* Groups.make(client, teacher, "chess", { visibility: "public" })
    const group = yield* Groups.make(client, teacher, "class", { joining: "approval" })
    yield* Effect.all([chess.add(mia), group.add(mia)])
    for (const { id } of [chess, group]) yield* client.ok("POST", `/api/v1/accounts/${id}/endorse`, mia)
    yield* client.ok("POST", `/api/v1/accounts/${mia.id}/follow`, fan)

    const seenBy = Effect.fnUntraced(function*(viewer?: Someone) {
      const read = (path: string) => client.ok("GET", `/api/v1/accounts/${path}`, viewer)
      const ids = Groups.idsOf(yield* read(`${mia.id}/following`))
      for (const path of [mia.id, "lookup?acct=mia"]) {
        assert.strictEqual((yield* read(path)).following_count, ids.length)
      }
      assert.deepStrictEqual(Groups.idsOf(yield* read(`${mia.id}/endorsements`)), ids)
      assert.deepStrictEqual(Groups.idsOf(yield* read(`${mia.id}/following?limit=1`)), ids.slice(0, 1))
      return ids
    })
    for (const viewer of [undefined, fan, teacher]) assert.deepStrictEqual(yield* seenBy(viewer), [chess.id])
    assert.deepStrictEqual(yield* seenBy(mia), [group.id, chess.id])
    assert.strictEqual((yield* client.ok("GET", "/api/v1/accounts/verify_credentials", mia)).following_count, 2)
    assert.strictEqual((yield* client.post(mia, "Hello")).account.following_count, 1)

    const read = (path: string) => client.ok("GET", `/api/${path}`, fan)
    const suggested = Effect.map(read("x/suggestions"), (all) => all.map(({ account }) => account.id))
    yield* client.ok("POST", `/api/v1/accounts/${teacher.id}/follow`, mia)
    assert.deepStrictEqual(yield* eventually(suggested, (ids) => ids.includes(teacher.id)), [teacher.id])
    yield* client.ok("POST", `/api/v1/accounts/${teacher.id}/unfollow`, mia)
    assert.deepStrictEqual(yield* read(`v1/accounts/${group.id}/followers`), [])
    assert.deepStrictEqual((yield* read(`v1/accounts/familiar_followers?id=${group.id}`))[0].accounts, [])
    for (const { id } of [mia, fan]) assert.deepStrictEqual(yield* read(`x/accounts/${id}/path?to=${group.id}`), [])
    const common = yield* read(`x/accounts/${mia.id}/common?with=${teacher.id}`)
    assert.deepStrictEqual([common.count, Groups.idsOf(common.accounts)], [1, [chess.id]])
    assert.strictEqual((yield* group.call(fan, "GET", "/members")).status, 403)

    // In another datacenter, the row of a group may come after a follow.
    const sql = yield* SqlClient.SqlClient
    yield* sql`DELETE FROM groups WHERE private`
    yield* sql`UPDATE readers SET private_groups = 0`
    yield* sql`INSERT INTO groups VALUES (${BigInt(group.id)}, true, 'approval')`
    assert.deepStrictEqual(yield* seenBy(fan), [chess.id])

    yield* group.ok(mia, "POST", "/leave")
    for (const viewer of [fan, mia]) assert.deepStrictEqual(yield* seenBy(viewer), [chess.id])
    yield* group.add(mia)
    yield* group.ok(teacher, "DELETE")
    yield* eventually(sql`SELECT FROM retired_usernames`, (rows) => rows.length === 1)
    for (const viewer of [fan, mia]) assert.deepStrictEqual(yield* seenBy(viewer), [chess.id])
    const steps = yield* Stream.runCollect(checkCounters({ repair: false }))
    assert.deepStrictEqual(steps.flatMap(({ wrong }) => wrong), [])
  })))
