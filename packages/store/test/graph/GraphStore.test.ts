import { assert, layer } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { GraphStore } from "../../src/graph/GraphStore.ts"
import * as Database from "../Database.ts"

layer(Database.makeLayer(), { excludeTestServices: true })("GraphStore", (it) => {
  it.effect("finds the most followed people and their shares, without groups and without a lookup for each author", () =>
    Effect.gen(function*() {
      const [store, sql] = [yield* GraphStore, yield* SqlClient.SqlClient]
      const [first, second, ...rest] = yield* Database.people(40)
      const groups = rest.splice(0, 5)
      yield* sql`UPDATE authors SET followers = 1`
      for (const [{ id }, followers] of [[first, 50], [second, 17], ...groups.map((group) => [group, 1_000])]) {
        yield* sql`UPDATE authors SET followers = ${followers} WHERE account = ${id}`
      }
      for (const { id } of groups) {
        yield* sql`INSERT INTO groups (account, private, joining) VALUES (${id}, false, 'open')`
      }
      const [popular, lookups] = yield* Database.withLookups(["groups"], store.popular(2))
      assert.deepStrictEqual(popular, [{ no: first.no, share: 0.5 }, { no: second.no, share: 0.17 }])
      assert.isBelow(lookups, 15)
      assert.deepStrictEqual(yield* store.ownPopular(1), {
        follows: 100,
        accounts: [{ id: first.id, followers: 50, follows: 100 }]
      })
    }))
})
