import { assert, it } from "@effect/vitest"
import { defaultLimits } from "@rookery/front/internal/Settings"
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
  const sum = sizes.postCacheBytes + sizes.accountCacheBytes + 4 * sizes.viewerCacheBytes +
    600 * sizes.tokensCached + sizes.listFeedBytes + sizes.authorPageBytes
  assert.closeTo(sum, gigabyte, 1_000)
})

it("without the setting, a small machine keeps the sizes of 0.8", () =>
  assert.deepInclude(defaultLimits, CacheSizes.byDefault(1, { total: gigabyte, heap: gigabyte })))
