import { assert, describe, it } from "@effect/vitest"
import { LocalNo } from "@rookery/domain/ids/Ids"
import type { AccountRow, AccountStore } from "@rookery/store/accounts/AccountStore"
import { Deferred, Effect, Fiber } from "effect"
import * as Renewal from "../../src/cache/Renewal.ts"
import * as RenderedAccounts from "../../src/read/RenderedAccounts.ts"
import { clockAt } from "../fixtures/Clock.ts"
import { eventually, settingsOf } from "../fixtures/FrontFixture.ts"
import { rowOf } from "../fixtures/RemotePost.ts"

const accountOf = (no: number): AccountRow => ({ ...rowOf(LocalNo.make(no)), id: BigInt(no) * 10n as AccountRow["id"] })

const make = (before: Effect.Effect<void> = Effect.void, accountCacheBytes = 64_000_000) =>
  Effect.gen(function*() {
    const loaded: Array<number> = []
    const byNos = (nos: ReadonlyArray<number>) =>
      Effect.map(before, () => {
        loaded.push(...nos)
        return nos.map(accountOf)
      })
    const settings = settingsOf({ limits: { accountCacheBytes } })
    const cache = yield* RenderedAccounts.make(
      { byNos } as unknown as AccountStore["Service"],
      settings,
      settings.limits
    )
    return { cache, loaded }
  })

describe("accounts in use", () => {
  it.live("are reloaded before they expire", () =>
    Effect.gen(function*() {
      const clock = yield* clockAt(0)
      const { cache, loaded } = yield* make()
      for (const now of [0, 20_000, 25_000]) {
        clock.mockReturnValue(now)
        yield* cache.all([1, 2])
      }
      yield* eventually(Effect.sync(() => loaded.length), (count) => count > 2, 5_000)
      assert.deepStrictEqual(loaded, [1, 2, 1, 2])
    }))
})

describe("a remote account", () => {
  it.live("takes new counters in place, and is renewed while its owner reports them", () =>
    Effect.gen(function*() {
      const clock = yield* clockAt(0)
      const state = { loads: 0, isCovered: true }
      const byNos = (nos) => Effect.sync(() => (state.loads++, nos.map((no) => ({ ...accountOf(no), remote: true }))))
      const settings = settingsOf({})
      const renewal = Renewal.make()
      const cache = yield* Effect.provideService(
        RenderedAccounts.make({ byNos }, settings, settings.limits, { areCurrent: () => state.isCovered }),
        Renewal.Current,
        renewal
      )
      const followersAndLoadsAt = (now) => {
        clock.mockReturnValue(renewal.renewedAt = now)
        return Effect.map(cache.all([1]), ([{ json }]) => [JSON.parse(json).followers_count, state.loads])
      }
      const [stored] = yield* followersAndLoadsAt(0)
      cache.setTotals({ id: accountOf(1).id, followers: 77, following: 0, statuses: 0, lastStatusAt: null })
      assert.deepStrictEqual(yield* followersAndLoadsAt(300_000), [77, 1])
      state.isCovered = false
      assert.deepStrictEqual(yield* followersAndLoadsAt(300_000), [stored, 2])
    }))
})

describe("a changed account", () => {
  it.effect("is loaded again, and no other account is", () =>
    Effect.gen(function*() {
      const { cache, loaded } = yield* make()
      const all = Array.from({ length: 3_000 }, (_, n) => n + 1)
      yield* cache.all(all)
      cache.invalidateId(70n)
      cache.invalidateId(999_999n)
      yield* cache.all(all)
      assert.deepStrictEqual(loaded.slice(all.length), [7])
    }))

  it.effect("is not cached if it changed during its load; others of the same load are", () =>
    Effect.gen(function*() {
      const started = yield* Deferred.make<void>()
      const gate = yield* Deferred.make<void>()
      const { cache, loaded } = yield* make(Effect.andThen(Deferred.succeed(started, undefined), Deferred.await(gate)))
      const reading = yield* Effect.forkChild(cache.all([1, 2]))
      yield* Deferred.await(started)
      cache.invalidateId(10n)
      yield* Deferred.succeed(gate, undefined)
      assert.lengthOf(yield* Fiber.join(reading), 2)
      yield* cache.all([1, 2])
      assert.deepStrictEqual(loaded, [1, 2, 1])
    }))
})

describe("accounts from somebody else's query", () => {
  it.effect("are cached unless they changed during it, and a later change finds them by id", () =>
    Effect.gen(function*() {
      const { cache, loaded } = yield* make()
      yield* cache.fillAccountsDuring((offer) =>
        Effect.sync(() => {
          cache.invalidateId(10n)
          offer([1, 2, 3].map(accountOf))
          cache.invalidateId(20n)
        })
      )
      yield* cache.all([1, 2, 3])
      assert.deepStrictEqual(loaded, [1, 2])
    }))
})

describe("more accounts than fit", () => {
  it.effect("keep their entries in the index by id, so that none misses an invalidation", () =>
    Effect.gen(function*() {
      const { cache } = yield* make(Effect.void, 330_000)
      for (let from = 1; from < 10_000; from += 50) {
        const nos = Array.from({ length: 50 }, (_, n) => from + n)
        yield* cache.all(nos)
        assert.deepStrictEqual((yield* cache.all(nos)).map(({ row }) => row), nos.map(accountOf))
      }
      assert.closeTo(cache.size(), 550, 450)
      for (let no = 1; no <= 10_000; no++) cache.invalidateId(accountOf(no).id)
      assert.strictEqual(cache.size(), 0)
    }))
})
