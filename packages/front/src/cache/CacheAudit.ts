/** Compares samples of the long-lived caches with Postgres, so that a missing invalidation is reported and mended. */
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import * as Metrics from "@rookery/observe/Metrics"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, type Scope } from "effect"
import type { FrontLimits } from "../Settings.ts"
import type { Renewal, RenewedCache } from "./Renewal.ts"

const sampleSize = 10
const pollMillis = 100

/**
 * Compares `count` entries, and returns the keys of the wrong ones, which it drops. A difference counts only if no
 * invalidation arrives within `settleMillis`, nor with the next read of the change log.
 */
export const audit = Effect.fnUntraced(function*(
  renewal: Renewal,
  cache: RenewedCache,
  count: number,
  settleMillis: number
): Effect.fn.Return<ReadonlyArray<string>, StoreError> {
  const { compared, differences } = yield* cache.compare(count)
  const comparedAt = performance.now()
  let remaining = differences
  for (let waited = 0; waited < settleMillis && remaining.length > 0; waited += pollMillis) {
    yield* Effect.sleep(pollMillis)
    remaining = remaining.filter((one) => one.isStillCached())
  }
  const wrong = renewal.renewedAt > comparedAt ? remaining : []
  Metrics.cacheChecks.at(cache.name, "equal").value += compared - differences.length
  Metrics.cacheChecks.at(cache.name, "different").value += wrong.length
  for (const { drop, key } of wrong) {
    drop()
    yield* Effect.annotateLogs(Effect.logWarning(Logs.names.cacheDiffers), { cache: cache.name, key })
  }
  return wrong.map(({ key }) => key)
})

/** Audits one cache after the other, as often as Home is checked. Pauses while the front is idle or sheds load. */
export const start = (
  renewal: Renewal,
  isShedding: () => boolean,
  { homeCheckMillis, homeSettleMillis }: Pick<FrontLimits, "homeCheckMillis" | "homeSettleMillis">
): Effect.Effect<void, never, Scope.Scope> => {
  const { caches } = renewal
  // Prometheus sees no increase in a counter that appears with the value 1.
  for (const { name } of caches) Metrics.cacheChecks.at(name, "different")
  let rounds = 0
  const round = Effect.suspend(() =>
    !renewal.isInUse || isShedding() ? Effect.void : Effect.map(
      audit(renewal, caches[rounds++ % caches.length]!, sampleSize, homeSettleMillis),
      // Only now, since the audit of posts reads the cache of accounts.
      () => void (renewal.isInUse = false)
    )
  )
  return Jobs.start({ name: "cache-audit", everyMillis: homeCheckMillis, isDelayed: true, isQuiet: true }, round)
}
