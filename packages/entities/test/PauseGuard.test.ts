import { assert, describe, it } from "@effect/vitest"
import { type ShardAccess, state } from "@rookery/observe/ClusterHealth"
import { Effect } from "effect"
import * as PauseGuard from "../src/PauseGuard.ts"

describe("PauseGuard", () => {
  it.effect("distrusts the locks from the first call after a pause until they are confirmed", () =>
    Effect.gen(function*() {
      let now = 1_000
      let pauses = 0
      state.locksConfirmedAt = -Infinity
      const guard = yield* PauseGuard.make({
        pauseMaxMillis: 500,
        confirmMillis: 2_000,
        now: () => now,
        access: () => "all",
        onLocksLost: () => assert.fail("the locks were not lost"),
        onPause: () => pauses++
      })
      now += 400
      assert.isTrue(guard.trusted())
      now += 501
      assert.isFalse(guard.trusted(), "before any timer could run")
      assert.strictEqual(pauses, 1)
      for (let waited = 0; waited < 1_900; waited += 100) {
        now += 100
        assert.isFalse(guard.trusted())
      }
      now += 101
      assert.isTrue(guard.trusted())
      assert.strictEqual(pauses, 1)

      yield* Effect.addFinalizer(() => Effect.sync(() => void (state.locksConfirmedAt = -Infinity)))
      state.locksConfirmedAt = now + 100
      now += 900
      assert.isFalse(guard.trusted(), "a refresh from before the pause proves nothing")
      state.locksConfirmedAt = now
      assert.isTrue(guard.trusted())
    }))

  it.effect("allows only reads while Postgres is unavailable, and nothing once it is back", () =>
    Effect.gen(function*() {
      let access: ShardAccess = "read"
      let losses = 0
      const guard = yield* PauseGuard.make({
        pauseMaxMillis: 1,
        confirmMillis: 1,
        now: () => 0,
        onPause: () => {},
        access: () => access,
        onLocksLost: () => losses++
      })
      assert.deepStrictEqual([guard.mayRead(), guard.trusted()], [true, false])
      access = "none"
      assert.deepStrictEqual([guard.mayRead(), guard.trusted(), losses], [false, false, 1])
    }))
})
