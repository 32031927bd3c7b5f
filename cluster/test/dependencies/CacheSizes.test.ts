import { assert, it } from "@effect/vitest"
import { defaultLimits } from "@rookery/front/Settings"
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

const sumOf = (sizes) =>
  sizes.postCacheBytes + sizes.accountCacheBytes + 6 * sizes.viewerCacheBytes + 600 * sizes.tokensCached +
  sizes.listFeedBytes + sizes.authorPageBytes

it("the caches add up to the setting", () => assert.closeTo(sumOf(CacheSizes.of(1_024)), gigabyte, 1_000))

it.each([2, 4, 8])("%i fronts divide only people's own data, and fit into the machine", (fronts) => {
  const memory = { total: 64 * gigabyte, heap: 32 * gigabyte }
  const [one, each] = [CacheSizes.byDefault(1, memory), CacheSizes.byDefault(fronts, memory)]
  assert.closeTo(each.viewerCacheBytes * fronts, one.viewerCacheBytes, 8)
  assert.strictEqual(each.postCacheBytes, one.postCacheBytes * Math.min(1, 4 / fronts))
  assert.isBelow(fronts * sumOf(each), 0.36 * memory.total)
})

it("without the setting, a small machine gets the smallest sizes", () =>
  assert.deepInclude(defaultLimits, CacheSizes.byDefault(1, { total: gigabyte, heap: gigabyte })))

it("without the setting, a server sizes its caches by the memory", () => {
  const memory = { total: 64 * gigabyte, heap: 4 * gigabyte }
  const postBytes = (cacheMegabytesMax?) =>
    CacheSizes.withDefault({ limits: defaultLimits }, { cacheMegabytesMax }, 1, memory).limits.postCacheBytes
  assert.deepStrictEqual([postBytes(), postBytes(256)], [gigabyte / 2, defaultLimits.postCacheBytes])
})

it("a size over half of the heap is a problem", () => {
  const memory = { total: 8 * gigabyte, heap: 2 * gigabyte }
  for (const size of [undefined, 1_024]) assert.isUndefined(CacheSizes.problemOf(size, memory))
  assert.include(CacheSizes.problemOf(1_025, memory), "2048 MB")
})
