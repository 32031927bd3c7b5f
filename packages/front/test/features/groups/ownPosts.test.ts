import { assert, it } from "@effect/vitest"
import { PostStore } from "@rookery/store/posts/PostStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { withFront } from "../../fixtures/FrontFixture.ts"

it.live("a removed member finds and deletes their own posts in a private group, and reads no others (I19)", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
    const json = { username: "club", visibility: "private" }
    const path = `/api/x/groups/${(yield* client.ok("POST", "/api/x/groups", { token: ann.token, json })).id}`
    yield* client.ok("POST", `${path}/invitations`, { token: ann.token, json: { account_id: bob.id } })
    yield* client.ok("POST", `${path}/join`, bob)
    const hers = yield* client.post(ann, "@club Secret")
    const first = yield* client.post(bob, "@club One")
    const second = yield* client.post(bob, "Two", { quoted_status_id: hers.id })
    yield* client.post(bob, "Outside")
    yield* client.ok("DELETE", `${path}/members/${bob.id}`, ann)

    const own = (query: string) => client.ok("GET", `${path}/own_statuses${query}`, bob)
    const all = yield* own("")
    assert.deepStrictEqual(all.map(({ id }) => id), [second.id, first.id])
    assert.notInclude(JSON.stringify(all), "Secret")
    assert.deepStrictEqual((yield* own(`?max_id=${second.id}`)).map(({ id }) => id), [first.id])
    yield* client.ok("DELETE", `/api/v1/statuses/${second.id}`, bob)
    assert.deepStrictEqual((yield* own("?limit=1")).map(({ id }) => id), [first.id])
  })))

it.live("the list reads neither the author's other posts nor the group's", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [sql, posts] = [yield* SqlClient.SqlClient, yield* PostStore]
    const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
    const json = { username: "club", visibility: "private" }
    const group = yield* client.ok("POST", "/api/x/groups", { token: ann.token, json })
    for (const { id } of [yield* client.post(ann, "@club Inside"), yield* client.post(bob, "Outside")]) {
      yield* sql`
        INSERT INTO posts SELECT (jsonb_populate_record(p, jsonb_build_object('id', p.id + 1000000000000 + n::bigint * 1000000000))).*
        FROM posts p, generate_series(1, 500) n WHERE id = ${BigInt(id)}`
    }
    yield* sql`ANALYZE posts`
    const rowsRead = Effect.map(
      sql<{ count: number }>`SELECT sum(seq_tup_read + idx_tup_fetch)::int AS count FROM pg_stat_xact_user_tables`,
      ([{ count }]) => count
    )
    yield* sql.withTransaction(Effect.gen(function*() {
      const before = yield* rowsRead
      assert.isEmpty(yield* posts.ofAuthorInGroup(BigInt(bob.id), BigInt(group.id), { limit: 20 }))
      assert.isBelow((yield* rowsRead) - before, 20)
    }))
  })))
