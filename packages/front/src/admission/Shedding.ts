/** Applies load shedding to a request: refuses it when it arrives, or drops a read that is under way. */
import * as Metrics from "@rookery/observe/Metrics"
import * as ConnectionQueue from "@rookery/store/admission/ConnectionQueue"
import type { IncomingMessage, ServerResponse } from "node:http"
import { type ApiError, overloaded } from "../http/Errors.ts"
import type { Route } from "../http/Route.ts"
import type { ActiveRequests, Entry } from "./ActiveRequests.ts"
import * as ClientQueues from "./ClientQueues.ts"
import type { Overload } from "./Overload.ts"
import type { Peer } from "./Peers.ts"
import type { RouteShares } from "./RouteShares.ts"

export const isRead = ({ rateClass }: Route): boolean => rateClass === "read" || rateClass === "search"

/** Whether a request may be stopped at any point. Writes always finish. */
const isDroppable = (route: Route): boolean => route.method === "GET" && isRead(route)

/** An abandoned read may run until this age: finishing a short statement costs Postgres less than cancelling it. */
const abandonedReadMillis = 1_000

/** Counted apart from the front's own overload, since more fronts would not help. */
export const refusalByPool = ({ pattern }: Route): ApiError => {
  Metrics.poolRefused.at(pattern).value++
  return overloaded()
}

export interface Watch {
  /** Why the read was dropped: its client has gone, or it has waited too long for a connection. */
  dropped: "gone" | "late" | undefined
  /** Makes the statements of the handler count for its route. */
  readonly caller: ConnectionQueue.Caller | undefined
}

export interface Shedding {
  /** Returns an error for a request that the front or its route has no time for. */
  readonly refusalOf: (peer: Peer, route: Route, request: IncomingMessage) => ApiError | undefined
  readonly watch: (entry: Entry, route: Route, response: ServerResponse) => Watch
}

export const make = (overload: Overload, shareOf: RouteShares, active: ActiveRequests): Shedding => {
  /** Queued reads do not count as load. Otherwise one client or one slow route could make the front refuse others. */
  const running = (): number => active.slotsUsed() - ClientQueues.waiting() - ConnectionQueue.waiting()
  const admits = (peer: Peer, { access, priority, rateClass }: Route, { headers }: IncomingMessage): boolean => {
    if (!overload.mustDecide(running()) || rateClass === "probe") return true
    // Open routes do not check tokens. There a client could choose a token text that is never refused.
    return overload.admits(priority, access.kind === "open" ? peer.address : headers.authorization ?? peer.address)
  }
  return {
    refusalOf: (peer, route, request) => {
      if (admits(peer, route, request)) return shareOf(route)?.isBehind === true ? refusalByPool(route) : undefined
      Metrics.overloadRefused.at(route.priority).value++
      return overloaded()
    },
    watch: (entry, route, response) => {
      const onLate = (): void => {
        if (!active.isOpen(entry)) return
        watch.dropped ??= "late"
        entry.interrupt()
      }
      const onClose = (): void => {
        if (!active.isOpen(entry)) return
        watch.dropped ??= "gone"
        const millisLeft = Math.ceil(entry.since + abandonedReadMillis - performance.now())
        setTimeout(() => entry.interrupt(), Math.max(0, millisLeft)).unref()
      }
      if (isDroppable(route) && !response.destroyed) response.on("close", onClose)
      const consumer = shareOf(route)
      const watch: Watch = {
        dropped: undefined,
        caller: consumer && { consumer, abort: isDroppable(route) ? onLate : undefined }
      }
      return watch
    }
  }
}
