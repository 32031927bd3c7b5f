/**
 * Lets people read their own writes on any front (I6). Writers pass a barrier after their invalidation, and each
 * request with a token passes one here, before the request uses any cache.
 */
import * as Barrier from "@rookery/bus/Barrier"
import type { Bus } from "@rookery/bus/Bus"
import { Effect } from "effect"
import type { Throttle } from "../admission/Throttle.ts"
import { hasToken } from "../http/Authorize.ts"

export interface OwnWrites {
  /** Puts the barrier before the lookup of a request's token. */
  readonly addTo: (throttle: Throttle) => Throttle
  /** Whether the latest request has passed the barrier. It never waits. */
  readonly isCurrent: Effect.Effect<boolean>
}

export const make = (bus: Pick<Bus["Service"], "ping">): OwnWrites => {
  const barrier = Barrier.shared(bus)
  if (!Barrier.isNeeded(bus)) return { addTo: (throttle) => throttle, isCurrent: barrier }
  let isCurrent = true
  return {
    addTo: (throttle) => ({
      ...throttle,
      identify: (counted, access, headers, fields) =>
        access.kind === "open" || !hasToken(headers, fields)
          ? throttle.identify(counted, access, headers, fields)
          : Effect.flatMap(barrier, (isPassed) => {
            isCurrent = isPassed
            return throttle.identify(counted, access, headers, fields)
          })
    }),
    isCurrent: Effect.sync(() => isCurrent)
  }
}
