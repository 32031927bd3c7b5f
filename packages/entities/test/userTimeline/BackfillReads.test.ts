import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import * as BackfillReads from "../../src/userTimeline/BackfillReads.ts"

it.live("followers share one read of an author, and each gets the posts from their own floor on", () =>
  Effect.gen(function*() {
    const asked = []
    const newestOf = yield* BackfillReads.make((wanted) => {
      asked.push(wanted)
      return Effect.succeed(new Map([[1n, [30n, 20n, 10n]]]))
    })
    const found = yield* Effect.forEach([20n, 5n, 40n], (since) => newestOf([{ author: 1n, since }], 3), {
      concurrency: 3
    })
    assert.deepStrictEqual(asked, [[{ author: 1n, since: 5n }]])
    assert.deepStrictEqual(found.map((own) => own.get(1n)), [[30n, 20n], [30n, 20n, 10n], []])
  }))
