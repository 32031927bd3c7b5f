/**
 * Keeps a new datacenter from serving before it has the owner's options. Without their rows it would use the defaults, and
 * show a members-only server to visitors or accept sign-ups that need approval.
 */
import type { StoreError } from "@rookery/store/StoreError"
import { type Context, Effect, Semaphore } from "effect"
import type { IncomingMessage } from "node:http"
import { unavailable } from "../http/Errors.ts"
import type { Route } from "../http/Route.ts"
import type { Router } from "../http/Router.ts"

/**
 * `known`: the options are in this database, which stays so. `unneeded`: the service may have no options yet, and there is
 * nothing to show. `missing`: no other datacenter has sent them.
 */
export type OptionsState = "known" | "unneeded" | "missing"

/** Port: copies the options if this datacenter lacks them. */
export type FetchOptions = Effect.Effect<OptionsState, StoreError>

/** How long requests share a failed attempt, in milliseconds. */
const retryMillis = 1_000

const notJoined = unavailable("This datacenter is joining the service: try again shortly", retryMillis / 1_000)

export interface FirstOptions {
  /**
   * Makes the server's `prepare`: an attempt to get the options, for which a request waits before anything else. Blocked
   * networks and forwarding depend on the options too. Probes do not wait, and the guard reports a failure.
   */
  readonly prepareWith: (router: Router) => (request: IncomingMessage) => Promise<unknown> | undefined
  /** Makes a route answer 503 while the options are missing. */
  readonly guard: (route: Route) => Route
}

/** `reload` loads the tables that the front keeps in memory. */
export const make = (
  fetch: FetchOptions,
  reload: Effect.Effect<void, StoreError>,
  services: Context.Context<never>
): FirstOptions => {
  let isKnown = false
  let missingUntil = 0
  let shared: Promise<unknown> | undefined
  const attempt = Effect.gen(function*() {
    if (isKnown) return
    if (performance.now() < missingUntil) return yield* notJoined
    const state = yield* fetch
    if (state === "known") yield* Effect.map(reload, () => void (isKnown = true))
    if (state !== "missing") return
    missingUntil = performance.now() + retryMillis
    return yield* notJoined
  }).pipe(Semaphore.makeUnsafe(1).withPermit)
  const ensureKnown = Effect.suspend(() => isKnown ? Effect.void : attempt)
  return {
    prepareWith: (router) => ({ method, url }) => {
      if (isKnown) return undefined
      const match = router.find(method!, url!.split("?", 1)[0]!)
      if (match._tag === "Found" && match.route.rateClass === "probe") return undefined
      return shared ??= Effect.runPromiseExitWith(services)(attempt).finally(() => shared = undefined)
    },
    // The options decide whether a route needs a token, and that is checked before its handler runs.
    guard: (route) =>
      route.rateClass === "probe" ? route : {
        ...route,
        guard: (headers) => route.guard ? Effect.andThen(ensureKnown, route.guard(headers)) : ensureKnown
      }
  }
}
