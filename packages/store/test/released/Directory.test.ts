import { assert, layer } from "@effect/vitest"
import { directory } from "@rookery/store/postgres/directory"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { AccountStore } from "../../src/accounts/AccountStore.ts"
import * as Database from "../Database.ts"

layer(Database.layer, { excludeTestServices: true })("postgres/directory", (it) => {
  it.effect("takes the arguments of 0.3 and returns ids, or the query of 0.4 and returns entries", () =>
    Effect.gen(function*() {
      const [sql, accounts] = [yield* SqlClient.SqlClient, yield* AccountStore]
      const [ada, bob, cy] = yield* Database.people(3)
      for (const { id } of [ada, bob, cy]) yield* accounts.update(id, { discoverable: true })
      yield* Database.post(ada)
      assert.deepStrictEqual(yield* directory(sql, "new", true, 2), [cy.id, bob.id])
      assert.deepStrictEqual(yield* directory(sql, "active", false, 2), [ada.id, cy.id])
      assert.deepStrictEqual(yield* directory(sql, { order: "new", isLocal: true, limit: 1 }), [{ id: cy.id, at: 0 }])
    }))
})
