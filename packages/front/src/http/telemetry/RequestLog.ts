/**
 * Records requests in the access log and in traces. Both name the route and never the URL: queries carry tokens and
 * searches, and the path of a picture is all that protects it. With both off, a request only gets its id.
 */
import * as Logs from "@rookery/observe/Logs"
import * as Tracing from "@rookery/observe/Tracing"
import { Context, Effect, Exit, References } from "effect"
import type { IncomingMessage, ServerResponse } from "node:http"
import type { WebSocketServer } from "ws"
import type { Peers } from "../../admission/Peers.ts"
import type { FrontSettings } from "../../Settings.ts"
import type { ClientAddress } from "../ClientAddress.ts"
import type { Router } from "../Router.ts"
import * as RequestId from "./RequestId.ts"

export interface Options {
  readonly accessLog: FrontSettings["accessLog"]
  readonly router: Router
  readonly peers: Pick<Peers, "isDirect">
  readonly addressOf: ClientAddress
  readonly isStream: (request: IncomingMessage) => boolean
  readonly run: (effect: Effect.Effect<void>) => unknown
}

/**
 * Starts to record a request. Call it before anything answers. A request for a WebSocket has no `response`; `end` ends
 * its record.
 */
export type Begin = (request: IncomingMessage, response?: ServerResponse) => void

interface Recording {
  readonly span: Tracing.Parent | undefined
  readonly end: (status: number) => void
  account?: bigint | undefined
}

const recordings = new WeakMap<IncomingMessage, Recording>()

/** The status of a request whose client left before the answer, as in nginx. */
export const clientLeft = 499
const userAgentLengthMax = 200

/**
 * Finds the route's pattern, and the id of the post or account that the request is about. Undefined for health checks,
 * which are not recorded.
 */
const targetOf = (
  router: Router,
  { method = "", url = "/" }: IncomingMessage
): { readonly route: string; readonly id?: string | undefined } | undefined => {
  const match = router.find(method, url.split("?", 1)[0]!.replace(/(?<=.)\/$/, ""))
  if (match._tag !== "Found") return { route: "none" }
  const { pattern, rateClass } = match.route
  if (rateClass === "probe") return undefined
  return {
    route: pattern,
    id: pattern.includes("/:id") ? match.params.findLast((param) => /^\d{1,19}$/.test(param)) : undefined
  }
}

const endSpan = ({ end, span }: Tracing.RequestSpan, request: IncomingMessage, route: string, status: number): void => {
  span.attribute("http.request.method", request.method)
  span.attribute("http.route", route)
  span.attribute("http.response.status_code", status)
  span.attribute("request.id", RequestId.of(request))
  end(status >= 500 ? Exit.fail(`status ${status}`) : Exit.void)
}

export const make =
  ({ accessLog = "off", addressOf, isStream, peers, router, run }: Options): Begin => (request, response) => {
    const { headers, method } = request
    const isFromProxy = !peers.isDirect(request)
    RequestId.assign(request, isFromProxy)
    const parent = isFromProxy && Tracing.isOn() ? Tracing.parentOf(headers["traceparent"]) : undefined
    // Another datacenter would trust this header, since it trusts us.
    if (!isFromProxy) delete headers["traceparent"]
    const isSampled = Tracing.isSampled(parent)
    if (!isSampled && accessLog === "off") return

    const staysOpen = response === undefined || isStream(request)
    const target = staysOpen ? { route: "stream" } : targetOf(router, request)
    if (target === undefined) return
    const trace = isSampled && !staysOpen ? Tracing.beginRequest(`${method} ${target.route}`, parent) : undefined
    if (trace !== undefined) headers["traceparent"] = Tracing.headerOf(trace.span)
    const since = performance.now()
    // A closed socket no longer knows its address.
    const address = addressOf(request)
    const recording: Recording = {
      span: trace?.span,
      end: (status) => {
        if (trace !== undefined) endSpan(trace, request, target.route, status)
        if (accessLog === "off" || accessLog === "errors" && status < 400) return
        run(Effect.annotateLogs(Effect.logInfo(Logs.names.request), {
          method,
          ...target,
          status,
          millis: Math.round((performance.now() - since) * 10) / 10,
          address,
          account: recording.account,
          userAgent: headers["user-agent"]?.slice(0, userAgentLengthMax),
          requestId: RequestId.of(request),
          traceId: trace?.span.traceId
        }))
      }
    }
    recordings.set(request, recording)
    response?.once("close", () => end(request, response.headersSent ? response.statusCode : clientLeft))
  }

/** Ends the record of a request. Further calls do nothing. */
export const end = (request: IncomingMessage, status: number): void => {
  recordings.get(request)?.end(status)
  recordings.delete(request)
}

/** Notes who sent the request. */
export const setAccount = (request: IncomingMessage, account: bigint | undefined): void => {
  const recording = recordings.get(request)
  if (recording !== undefined) recording.account = account
}

/** Runs work for a request: its log lines get the request's id, and its spans join the request's trace. */
export const within = <A, E>(request: IncomingMessage, effect: Effect.Effect<A, E>): Effect.Effect<A, E> =>
  Effect.annotateLogs(Tracing.under(recordings.get(request)?.span, effect), "requestId", RequestId.of(request))

/** Like `within`, in a new fiber. Returns a function that interrupts it. */
export const fork = <A, E>(
  request: IncomingMessage,
  services: Context.Context<never>,
  effect: Effect.Effect<A, E>,
  onExit: (exit: Exit.Exit<A, E>) => void
): () => void => {
  const annotations = { ...Context.get(services, References.CurrentLogAnnotations), requestId: RequestId.of(request) }
  const run = Effect.runCallbackWith(Context.add(services, References.CurrentLogAnnotations, annotations))
  return run(Tracing.under(recordings.get(request)?.span, effect), { onExit })
}

/** Records the WebSockets that `server` accepts, and adds the request's id to its answers. */
export const watchUpgrades = (server: WebSocketServer): void =>
  void server.on("headers", (lines, request) => {
    lines.push(`${RequestId.header}: ${RequestId.of(request)}`)
    end(request, 101)
  })
