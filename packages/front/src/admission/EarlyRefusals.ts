/** Answers the requests that never reach a handler. They still count for the limits of their address. */
import { Effect } from "effect"
import type { IncomingMessage, ServerResponse } from "node:http"
import type { Client } from "../http/ClientAddress.ts"
import type { ApiError } from "../http/Errors.ts"
import * as Body from "../http/input/Body.ts"
import type { Route } from "../http/Route.ts"
import type { RouteMetrics } from "../http/telemetry/RouteMetrics.ts"
import type { Peers } from "./Peers.ts"
import * as Throttle from "./Throttle.ts"

interface Needs {
  readonly metrics: RouteMetrics
  readonly peers: Peers
  readonly throttle: Throttle.Throttle
}

/**
 * Delay of a 429 in milliseconds. A client in a flood sends its next request as soon as it has an answer, and each
 * costs the server as much as the client. Proxies get the answer at once, since other clients need the connection. A
 * random part spreads a burst over time.
 */
const refusalMillis = () => 500 + 250 * Math.random()

export const make = (
  { metrics, peers, throttle }: Needs,
  run: (effect: Effect.Effect<void>) => unknown,
  writeError: (request: IncomingMessage, response: ServerResponse, failure: ApiError, route: Route | undefined) => void
) => {
  const countForAddress = (client: Client, rateClass: Route["rateClass"]): void => {
    const counting = throttle.enter(Throttle.makeCounted(client, rateClass), true)
    if (counting !== Effect.void) run(Effect.ignore(counting))
  }

  const refuse = (response: ServerResponse, request: IncomingMessage, failure: ApiError, route?: Route): void => {
    Body.discard(request)
    writeError(request, response, failure, route)
    metrics.record(route?.pattern ?? "none", failure.status, 0)
  }

  /** Refuses a request over a limit. */
  const refuseByLimit = (
    response: ServerResponse,
    request: IncomingMessage,
    refusal: ApiError,
    route?: Route
  ): void => {
    const answer = () => refuse(response, request, refusal, route)
    if (peers.isDirect(request)) setTimeout(answer, refusalMillis())
    else answer()
  }

  /** Answers a request without a route. It counts for its address like any other. */
  const answerWithoutRoute = (response: ServerResponse, request: IncomingMessage, answer: () => void): void => {
    const client = peers.of(request)
    const refusal = throttle.refusalOf(client, "file", request)
    if (refusal !== undefined) return refuseByLimit(response, request, refusal)
    countForAddress(client, "file")
    answer()
  }

  return { answerWithoutRoute, countForAddress, refuse, refuseByLimit }
}
