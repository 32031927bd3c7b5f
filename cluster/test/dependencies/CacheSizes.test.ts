import { assert, inject, it } from "@effect/vitest"
import { defaultLimits } from "@rookery/front/Settings"
import upgrade from "@rookery/store/db/migrations/0151_cache_sizes"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as CacheSizes from "../../src/dependencies/CacheSizes.ts"

const gigabyte = 2 ** 30

it.each([[1, 0.5, 0.25, 64], [1, 4, 2, 512], [4, 4, 2, 128], [1, 64, 4, 1_024]])(
  "%i fronts with %d GB and a heap of %d GB cache %i MB each",
  (fronts, total, heap, megabytes) =>
    assert.strictEqual(
      CacheSizes.defaultMegabytes(fronts, { total: total * gigabyte, heap: heap * gigabyte }),
      megabytes
    )
)

it("the caches add up to the setting", () => {
  const sizes = CacheSizes.of(1_024)
  const sum = sizes.postCacheBytes + sizes.accountCacheBytes + 5.5 * sizes.viewerCacheBytes +
    600 * sizes.tokensCached + sizes.listFeedBytes + sizes.authorPageBytes
  assert.closeTo(sum, gigabyte, 1_000)
})

it("without the setting, a small machine keeps the sizes of 0.8", () =>
  assert.deepInclude(defaultLimits, CacheSizes.byDefault(1, { total: gigabyte, heap: gigabyte })))

it.live("only a new server without the setting sizes its caches by the memory", () =>
  Effect.flatMap(TestCluster.borrow(inject("postgresUrl")), ({ pool }) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const memory = { total: 64 * gigabyte, heap: 4 * gigabyte }
      const postBytes = (cacheMegabytesMax?) =>
        Effect.map(
          CacheSizes.withDefault({ limits: defaultLimits }, { cacheMegabytesMax }, 1, memory),
          ({ limits }) => limits.postCacheBytes
        )
      yield* sql`INSERT INTO accounts (id, shard, username, username_key) VALUES (1, 1, 'ann', 'ann')`
      assert.deepStrictEqual([yield* postBytes(), yield* postBytes(256)], [gigabyte / 2, defaultLimits.postCacheBytes])
      yield* upgrade
      assert.strictEqual(yield* postBytes(), defaultLimits.postCacheBytes)
    }).pipe(Effect.provide(pool))))

it("a size over half of the heap is a problem", () => {
  const memory = { total: 8 * gigabyte, heap: 2 * gigabyte }
  for (const size of [undefined, 1_024]) assert.isUndefined(CacheSizes.problemOf(size, memory))
  assert.include(CacheSizes.problemOf(1_025, memory), "2048 MB")
})
