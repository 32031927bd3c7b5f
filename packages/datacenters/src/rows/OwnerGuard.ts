/** Limits how long a reader waits for an owner. An owner can hang for some time before a probe shows that. */
import { Effect } from "effect"

/** The timeout of a request to an owner. */
export const waitMillis = 1_500

/** Runs a request to an owner. Undefined if there is no answer in time. */
export const guard = <A, E>(owner: number, request: Effect.Effect<A, E>, millis = waitMillis) =>
  Effect.catch(
    Effect.timeout(request, millis),
    (error) => Effect.as(Effect.logDebug(`datacenter ${owner} does not answer a read`, error), undefined)
  )

export type OwnerGuard = typeof guard
