import { assert, layer } from "@effect/vitest"
import { Effect } from "effect"
import { InstanceStore } from "../../src/instance/InstanceStore.ts"
import * as Database from "../Database.ts"

layer(Database.layer, { excludeTestServices: true })("InstanceStore", (it) => {
  it.effect("keeps the latest settings of all datacenters, whatever their order and their clocks", () =>
    Effect.gen(function*() {
      const store = yield* InstanceStore
      const changedAt = Date.now() + 3_600_000
      const from = (title: string, at: number) => ({ title, description: null, contactEmail: null, changedAt: at })
      for (
        const other of [from("b", changedAt), from("c", changedAt), from("a", changedAt), from("z", changedAt - 1)]
      ) {
        yield* store.adoptSettings(other)
      }
      assert.deepStrictEqual(yield* store.settings, from("c", changedAt))

      yield* store.change({ description: "Own" }, {}, { by: null, reason: "" })
      yield* store.adoptSettings(from("c", changedAt))
      assert.deepStrictEqual(yield* store.settings, { ...from("c", changedAt + 1), description: "Own" })
    }))
})
