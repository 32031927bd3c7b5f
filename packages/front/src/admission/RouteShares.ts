/** Gives each route that is not `core` its share of Postgres' connections (`ConnectionQueue.ts`). */
import * as ConnectionQueue from "@rookery/store/admission/ConnectionQueue"
import type { Route } from "../http/Route.ts"
import type { FrontLimits } from "../Settings.ts"

/** Returns undefined for a route that waits like the server's own work. */
export type RouteShares = (route: Route) => ConnectionQueue.Consumer | undefined

/** A wait for a connection may be so many times as long as one for the event loop: a second by default. */
const waitTimes = 50

const ranks = { normal: 1, extra: 2 }

/**
 * While load shedding is off, no route has a share. While the front `isSlowed` by its warm-up or by a garbage collection,
 * no wait is too long.
 */
export const make = (
  { connectionWaitMillisMax, requestWaitMillisMax }: FrontLimits,
  isSlowed: () => boolean = () => false
): RouteShares => {
  if (!Number.isFinite(requestWaitMillisMax)) return () => undefined
  const waitMillisMax = (): number =>
    isSlowed() ? Infinity : connectionWaitMillisMax ?? waitTimes * requestWaitMillisMax
  const shares = new Map<Route, ConnectionQueue.Consumer>()
  return (route) => {
    const { priority, rateClass } = route
    if (priority === "core" || rateClass === "probe") return undefined
    if (!shares.has(route)) shares.set(route, ConnectionQueue.route(ranks[priority], waitMillisMax))
    return shares.get(route)
  }
}
