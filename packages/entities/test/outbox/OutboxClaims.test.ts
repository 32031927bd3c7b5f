import { assert, it } from "@effect/vitest"
import { OutboxStore } from "@rookery/store/outbox/OutboxStore"
import { Effect } from "effect"
import { TestClock } from "effect/testing"
import * as OutboxClaims from "../../src/outbox/OutboxClaims.ts"
import { defaults } from "../../src/Settings.ts"

it.effect("the rows of half a second share one deletion, and a runner that stops leaves none", () =>
  Effect.gen(function*() {
    const deletions: Array<ReadonlyArray<bigint>> = []
    const complete = (ids) => Effect.sync(() => ids.length > 0 && deletions.push(ids))
    yield* Effect.gen(function*() {
      const claims = yield* OutboxClaims.make(defaults)
      for (let id = 1n; id <= 9n; id++) {
        claims.finishOutboxRowLater(id)
        yield* TestClock.adjust(130)
      }
      assert.deepStrictEqual(deletions.splice(0), [[1n, 2n, 3n, 4n], [5n, 6n, 7n, 8n]])
      yield* claims.deleteFinishedOutboxRows
      yield* TestClock.adjust(1_000)
      claims.finishOutboxRowLater(10n)
      yield* claims.handOverOutboxRows
      claims.finishOutboxRowLater(11n)
    }).pipe(Effect.scoped, Effect.provideService(OutboxStore, { complete }))
    assert.deepStrictEqual(deletions, [[9n], [10n], [11n]])
  }))
