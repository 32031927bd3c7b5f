/** Tests how tokens are loaded and cached, for many requests at once and when a token is dropped. */
import { assert, describe, it } from "@effect/vitest"
import { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import type { TokenInUse } from "@rookery/store/auth/OAuthStore"
import { Deferred, Effect, Fiber } from "effect"
import * as Renewal from "../../../src/cache/Renewal.ts"
import * as Secrets from "../../../src/features/auth/Secrets.ts"
import * as Tokens from "../../../src/features/auth/Tokens.ts"
import { clockAt } from "../../fixtures/Clock.ts"
import { outageOf } from "../../fixtures/Outage.ts"

/** Accounts from 100 on are gone. */
const token = (tokenHash: string, account: bigint | null, usedAt: number | null = Date.now()): TokenInUse => ({
  tokenHash,
  usedAt,
  appId: 1n,
  account: account === null ? null : AccountId.make(account),
  owner: account === null || account >= 100n
    ? null
    : { no: LocalNo.make(Number(account)), shard: 1, username: "ann", isSuspended: false },
  scopes: "read",
  createdAt: 0
})

const makeStore = (known: ReadonlyArray<TokenInUse>, before: Effect.Effect<void> = Effect.void) => {
  const batchSizes: Array<number> = []
  const marked: Array<string> = []
  const markUsed = (hashes: ReadonlyArray<string>) => Effect.sync(() => void marked.push(...hashes))
  const store = {
    markUsed,
    markUsedLater: markUsed,
    tokens: (hashes: ReadonlyArray<string>) =>
      Effect.andThen(
        before,
        Effect.sync(() => {
          batchSizes.push(hashes.length)
          return known.filter(({ tokenHash }) => hashes.includes(tokenHash))
        })
      )
  }
  return { batchSizes, marked, store }
}

/** Holds queries until the test opens it. `reached` waits for the first one. */
const makeGate = () => {
  const [started, open] = [Deferred.makeUnsafe<void>(), Deferred.makeUnsafe<void>()]
  return {
    pass: Effect.andThen(Deferred.succeed(started, undefined), Deferred.await(open)),
    reached: Deferred.await(started),
    open: Deferred.succeed(open, undefined)
  }
}

describe("tokens", () => {
  it.live("of people are marked as used when the last mark is from before today, in UTC", () =>
    Effect.gen(function*() {
      const { marked, store } = makeStore([
        token("new", 1n, null),
        token("old", 2n, new Date().setUTCHours(0, 0, 0, 0) - 1),
        // Ahead of now, in case midnight passes during the test.
        token("today", 3n, Date.now() + 60_000),
        token("program", null, null)
      ])
      const tokens = yield* Tokens.make(store, 100, 60_000)
      yield* Effect.forEach(["new", "old", "today", "program"], tokens.resolveHash)
      assert.deepStrictEqual(marked, ["new", "old"])
    }))

  it.live("of many requests are loaded together, and each gets its own account or none", () =>
    Effect.gen(function*() {
      const known = [
        ...Array.from({ length: 50 }, (_, i) => token(`t${i}`, BigInt(i + 1))),
        token("program", null),
        token("gone", 200n)
      ]
      const { batchSizes, store } = makeStore(known)
      const tokens = yield* Tokens.make(store, 100, 60_000)
      const hashes = [...known.map(({ tokenHash }) => tokenHash), "unknown"]
      const found = yield* Effect.forEach(hashes, tokens.resolveHash, { concurrency: "unbounded" })
      assert.deepStrictEqual(found.map((identity) => identity?.account?.id), [
        ...known.slice(0, 50).map(({ account }) => account!),
        undefined,
        undefined,
        undefined
      ])
      assert.deepStrictEqual([found[50]?.tokenHash, found[51], found[52]], ["program", undefined, undefined])
      assert.deepStrictEqual(batchSizes, [53])
      yield* tokens.resolveHash("t7")
      assert.deepStrictEqual(batchSizes, [53])
    }))

  it.live("of a changed account are loaded again, even if a load had already started; other tokens are not", () =>
    Effect.gen(function*() {
      const gate = makeGate()
      const { batchSizes, store } = makeStore([token("a", 1n), token("b", 2n)], gate.pass)
      const tokens = yield* Tokens.make(store, 100, 60_000)
      const reading = yield* Effect.forkChild(
        Effect.all([tokens.resolveHash("a"), tokens.resolveHash("b")], { concurrency: 2 })
      )
      yield* gate.reached
      tokens.dropAccount(1n)
      yield* gate.open
      yield* Fiber.join(reading)
      for (const hash of ["b", "a", "a"]) yield* tokens.resolveHash(hash)
      assert.deepStrictEqual(batchSizes, [2, 1])
      tokens.dropAccount(2n)
      for (const hash of ["a", "b"]) yield* tokens.resolveHash(hash)
      assert.deepStrictEqual(batchSizes, [2, 1, 1])
    }))

  it.live("are loaded again after a clear, but still count as known for the limit on wrong tokens", () =>
    Effect.gen(function*() {
      const tokens = yield* Tokens.make(makeStore([token(Secrets.digest("a"), 1n)]).store, 100, 60_000)
      yield* tokens.resolve("a")
      tokens.clear()
      assert.deepStrictEqual([tokens.peek("a"), tokens.wasGood("a")], [undefined, true])
    }))

  it.live("are all loaded again after more changes than the cache remembers", () =>
    Effect.gen(function*() {
      const { batchSizes, store } = makeStore([token("a", 1n)])
      const tokens = yield* Tokens.make(store, 100, 60_000)
      yield* tokens.resolveHash("a")
      tokens.dropAccount(1n)
      for (let other = 1_000n; other < 12_000n; other++) tokens.dropAccount(other)
      yield* tokens.resolveHash("a")
      assert.deepStrictEqual(batchSizes, [1, 1])
    }))

  it.live("outlive their cache entry while Postgres is unavailable, unless their account has changed since", () =>
    Effect.gen(function*() {
      const { batchSizes, store } = makeStore([token("a", 1n), token("b", 2n), token("c", 3n)])
      const tokens = yield* Tokens.make(store, 100, 1)
      const isLoaded = (hash: string) => Effect.map(tokens.resolveHash(hash), () => batchSizes.splice(0).length > 0)
      yield* Effect.forEach(["a", "b", "c"], isLoaded)
      tokens.dropAccount(3n)
      tokens.dropAccount(2n)
      yield* Effect.sleep(5)
      tokens.dropAccount(4n)
      yield* outageOf("Postgres")
      assert.deepStrictEqual(yield* Effect.forEach(["a", "b"], isLoaded), [false, true])
      // The cache forgets the oldest change, that of "c", when it has too many.
      for (let other = 1_000n; other < 10_998n; other++) tokens.dropAccount(other)
      assert.isTrue(yield* isLoaded("c"))
    }))

  it.live("that expired a moment ago are loaded as returning, unless a new one shares their query", () =>
    Effect.gen(function*() {
      const clock = yield* clockAt(1)
      const { store } = makeStore([token("one", 1n), token("other", 2n)])
      const returning: Array<boolean | undefined> = []
      const tokens = yield* Tokens.make(store, 100, 30_000, undefined, (hashes, areReturning) => {
        returning.push(areReturning)
        return store.tokens(hashes)
      })
      const steps = [[1, ["one"]], [40_000, ["one"]], [80_000, ["one", "other"]], [210_000, ["one"]]] as const
      for (const [now, hashes] of steps) {
        clock.mockReturnValue(now)
        yield* Effect.forEach(hashes, tokens.resolveHash, { concurrency: 2 })
      }
      assert.deepStrictEqual(returning, [false, true, false, false])
    }))

  it.live("in use are loaded again before they expire, and a revoked one is then forgotten", () =>
    Effect.gen(function*() {
      const clock = yield* clockAt(1)
      const rows = [token("used", 1n), token("idle", 2n), token("revoked", 3n)]
      const { batchSizes, store } = makeStore(rows)
      const tokens = yield* Tokens.make(store, 100, 60_000)
      yield* Effect.forEach(["used", "idle", "revoked"], tokens.resolveHash, { concurrency: 3 })
      rows.pop()
      for (const [now, hash] of [[40_000, "used"], [45_000, "revoked"]] as const) {
        clock.mockReturnValue(now)
        assert.isDefined(yield* tokens.resolveHash(hash))
      }
      assert.deepStrictEqual(batchSizes.splice(0), [3, 2])
      assert.isUndefined(yield* tokens.resolveHash("revoked"))
      clock.mockReturnValue(61_000)
      const isLoaded = (hash: string) => Effect.map(tokens.resolveHash(hash), () => batchSizes.splice(0).length > 0)
      assert.deepStrictEqual(yield* Effect.forEach(["revoked", "used", "idle"], isLoaded), [true, false, true])
    }))

  it.live("of a large server are all cached, and each invalidation reaches the packed ones", () =>
    Effect.gen(function*() {
      const rows = new Map(
        Array.from({ length: 10_000 }, (_, n) => [`t${n}`, { ...token(`t${n}`, 1n), account: BigInt(n + 1) }])
      )
      rows.set("t9999", {
        ...rows.get("t9999"),
        scopes: "read write",
        redirectUris: ["mastodon-android-auth://callback"]
      })
      const loaded: Array<string> = []
      const load = (hashes) =>
        Effect.sync(() => (loaded.push(...hashes), hashes.flatMap((hash) => rows.get(hash) ?? [])))
      const tokens = yield* Tokens.make({ ...makeStore([]).store, tokens: load }, 10_000, 600_000)
      const resolveAll = Effect.forEach([...rows.keys()], tokens.resolveHash, { concurrency: 256 })
      const first = yield* resolveAll
      assert.isNotEmpty(first.at(-1).quirks)
      loaded.length = 0
      assert.deepStrictEqual(yield* resolveAll, first)
      assert.isEmpty(loaded)

      rows.delete("t9000")
      tokens.dropToken("t9000")
      tokens.dropAccount(9_002n)
      assert.isUndefined(yield* tokens.resolveHash("t9000"))
      yield* tokens.resolveHash("t9001")
      tokens.clear()
      yield* tokens.resolveHash("t9002")
      assert.deepStrictEqual(loaded, ["t9000", "t9001", "t9002"])
    }))

  it.live("pass the audit when they are packed, whichever optional keys their identities have", () =>
    Effect.gen(function*() {
      const renewal = Renewal.make()
      const identityOf = (tokenHash) => ({ tokenHash, appId: 0n, scopes: new Set(), suspended: false, isLimited: true })
      const query = (hashes) => Effect.succeed(hashes.map(identityOf))
      const cache = yield* Effect.provideService(Tokens.makeCached(query, 10_000, 600_000), Renewal.Current, renewal)
      yield* Effect.forEach(Array.from({ length: 5_000 }, (_, n) => `1:${n}`), cache.resolveHash, { concurrency: 256 })
      assert.deepStrictEqual(yield* renewal.caches[0].compare(Infinity), { compared: 5_000, differences: [] })
    }))

  it.live("that are dropped while they load are not cached", () =>
    Effect.gen(function*() {
      const gate = makeGate()
      const { batchSizes, store } = makeStore([token("t", 1n)], gate.pass)
      const tokens = yield* Tokens.make(store, 100, 60_000)
      const reading = yield* Effect.forkChild(tokens.resolveHash("t"))
      yield* gate.reached
      tokens.dropToken("t")
      yield* gate.open
      assert.isDefined(yield* Fiber.join(reading))
      yield* tokens.resolveHash("t")
      assert.deepStrictEqual(batchSizes, [1, 1])
    }))
})
