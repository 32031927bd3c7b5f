/** Tests a `LoadingCache` whose values do not fit into its first level. */
import { assert, describe, inject, it } from "@effect/vitest"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import * as CacheEntries from "../../src/cache/CacheEntries.ts"
import * as LoadingCache from "../../src/cache/LoadingCache.ts"
import * as PackedValues from "../../src/cache/PackedValues.ts"
import * as Renewal from "../../src/cache/Renewal.ts"
import { clockAt } from "../fixtures/Clock.ts"

const seed = inject("oracleSeed")

const range = (count: number) => Array.from({ length: count }, (_, i) => BigInt(i))

/** The first level holds about 20 values. */
const makeCache = Effect.fnUntraced(function*(count: number, options = {}) {
  const rows = new Map(range(count).map((id) => [id, { text: `row ${id}` }]))
  const counts = { loaded: 0, unpacked: 0 }
  const cache = yield* LoadingCache.make({
    bytesMax: 660_000,
    sizeOf: () => 13_000,
    packed: { ...PackedValues.plain(0.01), fromData: (data) => (counts.unpacked++, data) },
    millis: 60_000,
    missingMillis: () => 60_000,
    batchMax: 10_000,
    loadsMax: 1,
    load: (ids) =>
      Effect.promise(async () => {
        counts.loaded += ids.length
        return new Map(ids.filter((id) => rows.has(id)).map((id) => [id, structuredClone(rows.get(id))]))
      }),
    ...options
  })
  yield* cache.all(range(count))
  counts.loaded = 0
  return { cache, counts, rows }
})

describe("a cache of packed values", () => {
  it.live("holds more values than would fit as objects, within the same limit", () =>
    Effect.gen(function*() {
      const { cache, counts, rows } = yield* makeCache(4_000)
      assert.deepStrictEqual(yield* cache.all(range(4_000)), [...rows.values()])
      assert.strictEqual(counts.loaded, 0)
      yield* cache.all(range(30_000).map((id) => (rows.set(id, { text: "more" }), id)))
      assert.isAtMost(cache.bytes(), 660_000)
    }))

  it.live("unpacks nothing for values in frequent use, also after a change or a scan of all others", () =>
    Effect.gen(function*() {
      const { cache, counts } = yield* makeCache(1_000)
      for (let read = 0; read < 3; read++) yield* cache.all([900n, 901n])
      cache.change(900n, () => ({ text: "changed" }))
      yield* cache.all(range(900))
      counts.unpacked = 0
      assert.deepStrictEqual(yield* cache.all([900n, 901n]), [{ text: "changed" }, { text: "row 901" }])
      assert.deepStrictEqual(counts, { loaded: 0, unpacked: 0 })
    }))

  it.live("unpacks nothing while all values fit as objects", () =>
    Effect.gen(function*() {
      const { cache, counts } = yield* makeCache(15)
      yield* cache.all(range(15))
      assert.deepStrictEqual(counts, { loaded: 0, unpacked: 0 })
    }))

  it.live(`answers as the store does, after any invalidation (seed ${seed})`, () =>
    Effect.gen(function*() {
      const random = Seeded.make(seed)
      const { cache, rows } = yield* makeCache(300)
      const anyId = () => BigInt(random.int(random.pick([10, 300])))
      // The library cannot pack the second text, and the third is too long for a record.
      const anyRow = (step) => ({ text: random.pick(["", "\ufeffé".repeat(60), "x".repeat(20_000), "é"]) + step })
      for (let step = 0; step < 3_000; step++) {
        const [id, row] = [anyId(), anyRow(step)]
        const action = random.weighted({ invalidate: 0.4, change: 0.4, delete: 0.18, clear: 0.01, unpacked: 0.01 })
        if (action === "delete") rows.delete(id)
        else if (action !== "unpacked") rows.set(id, row)
        if (action === "change") cache.change(id, () => row)
        else if (action === "clear") cache.clear()
        else if (action === "unpacked") cache.clearUnpacked()
        else cache.invalidate(id)
        const ids = [id, anyId(), anyId(), id]
        assert.deepStrictEqual(yield* cache.all(ids), ids.map((one) => rows.get(one)), `step ${step}: ${action}`)
      }
    }))

  it.live("lets them expire, also after a change, and reloads them after `revalidate`", () =>
    Effect.gen(function*() {
      const clock = yield* clockAt(0)
      const { cache, counts } = yield* makeCache(100, { millis: 600_000 })
      clock.mockReturnValue(599_000)
      cache.change(99n, () => ({ text: "changed" }))
      clock.mockReturnValue(600_000)
      assert.deepStrictEqual(yield* cache.all([99n]), [{ text: "row 99" }])
      yield* cache.all(range(100))
      assert.strictEqual(counts.loaded, 100)
      cache.revalidate()
      clock.mockReturnValue(700_000)
      yield* cache.all(range(100))
      assert.strictEqual(counts.loaded, 200)
    }))

  it.live("returns typed arrays that later records do not overwrite", () =>
    Effect.gen(function*() {
      const arraysOf = (n) => [Buffer.of(n), Uint8Array.of(n), Uint32Array.of(n), BigInt64Array.of(BigInt(n))]
      const { cache } = yield* makeCache(1, { load: () => Effect.succeed(new Map([[0n, arraysOf(1)]])) })
      const [before] = yield* cache.all([0n])
      cache.change(0n, () => arraysOf(2))
      const numbersOf = (arrays) => arrays.map(([n]) => Number(n))
      assert.deepStrictEqual([before, ...yield* cache.all([0n])].map(numbersOf), [[1, 1, 1, 1], [2, 2, 2, 2]])
    }).pipe(Effect.provideService(CacheEntries.UnpackedBytesMax, 0)))

  it.live("caches a large value in a small cache too", () =>
    Effect.gen(function*() {
      const { cache, counts, rows } = yield* makeCache(0, { bytesMax: 100_000 })
      rows.set(1n, { text: "x".repeat(13_000) })
      for (let read = 0; read < 2; read++) yield* cache.all([1n])
      assert.strictEqual(counts.loaded, 1)
    }))

  it.live("visits each value once", () =>
    Effect.gen(function*() {
      const { cache, rows } = yield* makeCache(100)
      const visited = []
      cache.forEach((value) => void visited.push(value))
      assert.sameDeepMembers(visited, [...rows.values()])
    }))

  it.live("is under the audit, which notices a later invalidation", () =>
    Effect.gen(function*() {
      const renewal = Renewal.make()
      const made = makeCache(100, { renewed: { name: "rows" } })
      const { cache, rows } = yield* Effect.provideService(made, Renewal.Current, renewal)
      for (const id of [97n, 98n, 99n]) rows.set(id, { text: "unannounced" })
      const results = yield* Effect.forEach(renewal.caches, (level) => level.compare(Infinity))
      const differences = results.flatMap((result) => result.differences)
      assert.deepStrictEqual(differences.map(({ key }) => key), ["97", "98", "99"])
      cache.invalidate(98n)
      cache.change(99n, () => ({ text: "unannounced" }))
      assert.deepStrictEqual(differences.map((one) => one.isStillCached()), [true, false, false])
      differences[0].drop()
      assert.deepStrictEqual(yield* cache.all([97n]), [{ text: "unannounced" }])
    }))
})
