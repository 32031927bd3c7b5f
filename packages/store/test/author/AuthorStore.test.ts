import { assert, layer } from "@effect/vitest"
import { Effect } from "effect"
import { AuthorStore } from "../../src/author/AuthorStore.ts"
import { OutboxStore } from "../../src/outbox/OutboxStore.ts"
import * as Database from "../Database.ts"

layer(Database.layer, { excludeTestServices: true })("AuthorStore", (it) => {
  it.effect("changes the mode only at the expected version, with a new epoch and an outbox task for a transition", () =>
    Effect.gen(function*() {
      const authors = yield* AuthorStore
      const outbox = yield* OutboxStore
      const [ann] = yield* Database.people(1)
      const both = yield* authors.setMode(ann!.id, 1, { mode: "both", heading: "pull", override: "auto" })
      assert.deepInclude(both?.row, { mode: "both", heading: "pull", override: "auto", epoch: 1, version: 2 })
      assert.deepStrictEqual((yield* outbox.claimByIds([both!.outboxId!], 1_000))[0]?.task, {
        _tag: "Transition",
        epoch: 1
      })
      assert.isUndefined(yield* authors.setMode(ann!.id, 1, { mode: "pull", heading: "pull", override: "auto" }))
      const pull = yield* authors.setMode(ann!.id, 2, { mode: "pull", heading: "pull", override: "pull" })
      assert.deepStrictEqual([pull?.row.epoch, pull?.outboxId], [2, undefined])
      assert.deepStrictEqual(yield* authors.load(ann!.id), pull?.row)
      assert.deepStrictEqual(yield* authors.notInPushMode, [{
        author: ann!.id,
        authorNo: ann!.no,
        mode: "pull",
        epoch: 2
      }])
    }))
})
