/**
 * Connects a front's long-lived caches with the change log and the audit. Each read of the log renews their entries: a
 * lifetime counts from that read instead of from the load. So entries expire only while the log cannot be read.
 */
import type { StoreError } from "@rookery/store/StoreError"
import { Context, type Effect } from "effect"

/** A cached entry that differs from Postgres. Its invalidation may still be on the way. */
export interface Difference {
  /** For the log. Never a secret. */
  readonly key: string
  readonly isStillCached: () => boolean
  readonly drop: () => void
}

export interface RenewedCache {
  /** The label of its metrics. */
  readonly name: string
  /** Compares up to `count` renewed entries with Postgres. The next call continues with other entries. */
  readonly compare: (
    count: number
  ) => Effect.Effect<{ readonly compared: number; readonly differences: ReadonlyArray<Difference> }, StoreError>
}

export interface Renewal {
  /** All logged changes from before this time, by `performance.now()`, have been applied. */
  renewedAt: number
  /** Whether a cache has been read since the last audit. */
  isInUse: boolean
  readonly caches: Array<RenewedCache>
}

/** No entry is renewed beyond a week, which limits the harm of a change that nothing has announced. */
export const ageMillisMax = 7 * 86_400_000

export const make = (): Renewal => ({ renewedAt: Number.NEGATIVE_INFINITY, isInUse: false, caches: [] })

/** A front provides it while it makes its caches. Elsewhere, no entry is renewed. */
export const Current = Context.Reference<Renewal | undefined>("@rookery/front/cache/Renewal", {
  defaultValue: () => undefined
})
