/** Limits how long a reader waits for an owner. A link can be down for some time before that is known. */
import { DatacenterUnreachable } from "@rookery/front/internal/features/auth/Registry"
import { Effect } from "effect"
import { type Linked, nameOf } from "../Topology.ts"

/** The timeout of a request to an owner. */
export const waitMillis = 1_500
/** After a failed request, the owner gets no requests for this long. */
export const backoffMillis = 1_000

/** Runs a request to an owner. Undefined if there is no answer in time. */
export type OwnerGuard = <A, E>(owner: number, request: Effect.Effect<A, E>) => Effect.Effect<A | undefined>

/** For rare or slow requests: after a failure, the owner gets no request for a second. Pages use `OwnerBreaker.ts`. */
export const make = (topology: Linked, millis = waitMillis): OwnerGuard => {
  const backoffUntil = new Map<number, number>()
  return (owner, request) =>
    Effect.suspend(() =>
      (backoffUntil.get(owner) ?? 0) > performance.now() ? Effect.undefined : request.pipe(
        Effect.timeout(millis),
        Effect.catch((error) => {
          // An earlier release that lacks one kind of request says so at once, and still answers the others.
          const isUnknown = error instanceof DatacenterUnreachable && error.reason === "nobody"
          if (!isUnknown) backoffUntil.set(owner, performance.now() + backoffMillis)
          return Effect.as(Effect.logDebug(`${nameOf(topology, owner)} does not answer a read`, error), undefined)
        })
      )
    )
}
