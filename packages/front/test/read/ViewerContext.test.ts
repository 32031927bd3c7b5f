import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import type { Account } from "../../src/features/auth/Identity.ts"
import * as ViewerContext from "../../src/read/ViewerContext.ts"
import { clockAt } from "../fixtures/Clock.ts"
import { eventually } from "../fixtures/FrontFixture.ts"

describe("blocks and mutes in use", () => {
  it.live("are reloaded together before they expire", () =>
    Effect.gen(function*() {
      const clock = yield* clockAt(0)
      const queries: Array<ReadonlyArray<bigint>> = []
      const relations = {
        blocksAndMutes: (viewers: ReadonlyArray<bigint>) => Effect.as(Effect.sync(() => queries.push(viewers)), [])
      }
      const cache = yield* ViewerContext.make({ relations } as unknown as Parameters<typeof ViewerContext.make>[0])
      for (const now of [0, 20_000, 25_000]) {
        clock.mockReturnValue(now)
        for (const id of [1n, 2n]) yield* cache.of({ id } as Account, () => [])
      }
      yield* eventually(Effect.sync(() => queries.length), (count) => count > 2, 5_000)
      assert.deepStrictEqual(queries, [[1n], [2n], [1n, 2n]])
    }))
})
