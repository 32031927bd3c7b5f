/** Drives the clock, the change log and the audit of the caches of a front in this process. */
import * as CacheAudit from "@rookery/front/cache/CacheAudit"
import type { Renewal } from "@rookery/front/cache/Renewal"
import * as JobStates from "@rookery/observe/JobStates"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, type Scope } from "effect"
import { eventually } from "../runner/Waiting.ts"

interface Front {
  readonly renewal: Renewal
}

/** Returns a function that moves `performance.now()` ahead by some milliseconds, until the scope closes. */
export const skippingClock: Effect.Effect<(millis: number) => void, never, Scope.Scope> = Effect.acquireRelease(
  Effect.sync(() => {
    const real = performance.now.bind(performance)
    let skipped = 0
    performance.now = () => real() + skipped
    return (millis: number) => void (skipped += millis)
  }),
  () => Effect.sync(() => Reflect.deleteProperty(performance, "now"))
)

/** Ends when the front has applied all changes that were logged before. */
export const readLog = ({ renewal }: Front): Effect.Effect<unknown> =>
  Effect.suspend(() => {
    const began = performance.now()
    for (const { due, name } of JobStates.running()) if (name === "change-log") due.openUnsafe()
    return eventually(Effect.sync(() => renewal.renewedAt), (time) => time > began)
  })

/** Audits every entry, and returns the wrong ones as "cache key". */
export const wrongEntries = Effect.fnUntraced(
  function*(front: Front, settleMillis: number = 15_000): Effect.fn.Return<Array<string>, StoreError> {
    yield* readLog(front)
    const audits = front.renewal.caches.map((cache) =>
      Effect.map(
        CacheAudit.audit(front.renewal, cache, Infinity, settleMillis),
        (keys) => keys.map((key) => `${cache.name} ${key}`)
      )
    )
    const keepReading = Effect.forever(Effect.delay(readLog(front), 200))
    return (yield* Effect.raceFirst(Effect.all(audits, { concurrency: "unbounded" }), keepReading)).flat()
  }
)
