/**
 * A front's circuit breakers for reads, one for each owner (a datacenter that owns remote posts and accounts). A
 * breaker opens at the first request that times out or is refused. Reads then skip the owner and use local rows and
 * cached contents, until a background probe succeeds.
 */
import { DatacenterUnreachable } from "@rookery/front/internal/features/auth/Registry"
import * as Jobs from "@rookery/observe/internal/Jobs"
import { Cause, Effect, Latch } from "effect"
import * as DatacenterCalls from "../links/DatacenterCalls.ts"
import * as ReadRequests from "../messages/requests/ReadRequests.ts"
import { forEachOther, type Linked, nameOf } from "../Topology.ts"
import { backoffMillis, type OwnerGuard, waitMillis } from "./OwnerGuard.ts"

export interface OwnerBreaker {
  readonly guard: OwnerGuard
  /** Whether the owner's breaker is open, or its link is down. */
  readonly isUnavailable: (owner: number) => boolean
}

/** The pause between two probes, in milliseconds. It is short, so that reads resume together with replication. */
const probeMillis = 200

/**
 * These failures delay no reader, and so do not open the breaker. `down`: the link is disconnected. `nobody`: no
 * process handles this kind of request, as in an earlier release that still answers other kinds.
 */
const failedWithoutWaiting = (error: unknown): boolean =>
  error instanceof DatacenterUnreachable && (error.reason === "nobody" || error.reason === "down")

/** Probes until the scope closes. */
export const start = Effect.fnUntraced(function*(topology: Linked) {
  /** When each open breaker was opened, by `performance.now()`. */
  const openedAt = new Map<number, number>()
  const probesDue = new Map<number, Latch.Latch>()
  /** A timeout releases the owner's latch, which ends the other requests that wait for this owner. */
  const timeouts = new Map<number, Latch.Latch>()
  const timeoutOf = (owner: number): Latch.Latch => {
    if (!timeouts.has(owner)) timeouts.set(owner, Latch.makeUnsafe(false))
    return timeouts.get(owner)!
  }

  /** The owner answers from its database, so a Postgres that hangs keeps the breaker open. */
  const probe = Effect.fnUntraced(function*(owner: number) {
    const since = openedAt.get(owner)
    if (since === undefined) return undefined
    if (performance.now() - since < backoffMillis) return Jobs.after(probeMillis)
    const isAnswered = yield* Effect.match(
      DatacenterCalls.ask(topology, owner, ReadRequests.accounts, { ids: [] }, waitMillis),
      { onSuccess: () => true, onFailure: ({ reason }) => reason === "nobody" }
    )
    if (!isAnswered) return Jobs.after(probeMillis)
    openedAt.delete(owner)
    return undefined
  })
  yield* forEachOther(topology, (owner) => {
    const due = Latch.makeUnsafe(false)
    probesDue.set(owner, due)
    return Jobs.start({ name: `owner-probe:${nameOf(topology, owner)}`, everyMillis: Infinity, due }, probe(owner))
  })

  const onFailure = Effect.fnUntraced(function*(owner: number, error: unknown) {
    if (!failedWithoutWaiting(error) && !openedAt.has(owner)) {
      openedAt.set(owner, performance.now())
      probesDue.get(owner)?.openUnsafe()
    }
    if (Cause.isTimeoutError(error)) yield* timeoutOf(owner).release
    yield* Effect.logDebug(`${nameOf(topology, owner)} does not answer a read`, error)
    return undefined
  })
  const send: OwnerGuard = (owner, request) =>
    request.pipe(
      Effect.raceFirst(Effect.as(timeoutOf(owner).await, undefined)),
      Effect.timeout(waitMillis),
      Effect.catch((error) => onFailure(owner, error))
    )
  const breaker: OwnerBreaker = {
    guard: (owner, request) => Effect.suspend(() => openedAt.has(owner) ? Effect.undefined : send(owner, request)),
    isUnavailable: (owner) => openedAt.has(owner) || !topology.links.state(nameOf(topology, owner)).connected
  }
  return breaker
})
