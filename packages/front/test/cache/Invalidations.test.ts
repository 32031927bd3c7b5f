import { assert, describe, it } from "@effect/vitest"
import { Effect, Stream } from "effect"
import * as Invalidations from "../../src/cache/Invalidations.ts"

describe("a process that ended before it announced its changes", () => {
  it.effect("makes fronts revalidate their cached posts, each time", () =>
    Effect.scoped(Effect.gen(function*() {
      let revalidated = 0
      yield* Invalidations.revalidateWhenProcessesEnd(Stream.make(1, 2), { revalidatePosts: () => void revalidated++ })
      yield* Effect.yieldNow
      yield* Effect.yieldNow
      assert.strictEqual(revalidated, 2)
    })))
})
