/** Implements the port `RequestForwarder` of fronts: decides which requests to forward, and to which datacenter. */
import * as MediaJson from "@rookery/front/features/media/MediaJson"
import * as EvidenceLinks from "@rookery/front/features/moderation/reports/EvidenceLinks"
import * as EventStreams from "@rookery/front/features/streaming/EventStreams"
import { downloadPath } from "@rookery/front/features/transfer/DownloadRoutes"
import { networkOf } from "@rookery/front/http/ClientAddress"
import { tooMany } from "@rookery/front/http/Errors"
import * as Body from "@rookery/front/http/input/Body"
import type { RequestForwarder } from "@rookery/front/http/RequestForwarder"
import type { Route } from "@rookery/front/http/Route"
import { producingMillisMax } from "@rookery/front/http/StreamedBody"
import * as Waits from "@rookery/observe/slow/Waits"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { RateLimits } from "@rookery/store/admission/RateLimits"
import { Effect } from "effect"
import type { IncomingMessage } from "node:http"
import * as Topology from "../Topology.ts"
import * as Destination from "./Destination.ts"
import * as ForwardedHeaders from "./ForwardedHeaders.ts"
import type { ForwardingLimits } from "./ForwardingLimits.ts"
import * as RequestForwarding from "./RequestForwarding.ts"
import * as SecretOwner from "./SecretOwner.ts"
import * as WebSocketForwarding from "./WebSocketForwarding.ts"

const queryOf = (request: IncomingMessage): string => {
  const url = request.url ?? "/"
  const mark = url.indexOf("?")
  return mark === -1 ? "" : url.slice(mark + 1)
}

/** Returns the datacenter that stores the stream's token. The subprotocol may be the token. */
const streamOwner = (topology: Topology.Topology, request: IncomingMessage): SecretOwner.Destination =>
  Destination.ofHead(
    topology,
    request.headers,
    queryOf(request),
    request.headers["sec-websocket-protocol"]?.split(",")[0]?.trim()
  )

const isPicture = ({ pattern }: Route): boolean => pattern === MediaJson.path || pattern === EvidenceLinks.path

/**
 * Whether this datacenter can answer without knowing the caller: public content, and the log-in page. Not if the token
 * is in the query, since this datacenter would check the token.
 */
const isForAnybody = (route: Route, request: IncomingMessage): boolean =>
  (request.method === "GET" || request.method === "HEAD") && !isPicture(route) &&
  !Destination.isKeyed(route) && !Body.hasBody(request) &&
  (route.access.kind === "open" || (route.access.kind === "optional" && request.headers.authorization !== undefined))

export interface ForwarderOptions {
  readonly limits: ForwardingLimits
  readonly addressOf: (request: IncomingMessage) => string
  /**
   * Maximum unknown e-mail addresses from one network that we look up in other datacenters. The limits are the same as
   * for wrong passwords.
   */
  readonly addressesMax: number
  readonly addressesSeconds: number
}

const makeAdmit = ({ addressesMax: limit, addressesSeconds: windowSeconds }: ForwarderOptions) =>
  Effect.map(RateLimits, (rateLimits) => {
    const limiter = rateLimits.limiter({ name: "e-mail addresses elsewhere", limit, windowSeconds })
    return (address: string) => ({
      refund: Effect.suspend(() => limiter.refund(networkOf(address))),
      admit: Effect.flatMap(
        limiter.take(networkOf(address)),
        (usage) => usage.isAllowed ? Effect.void : Effect.fail(tooMany(usage.limit, usage.resetAt))
      )
    })
  })

export const make = (topology: Topology.Topology, options: ForwarderOptions) =>
  Effect.gen(function*() {
    const { addressOf, limits } = options
    const accounts = yield* AccountStore
    const admit = yield* makeAdmit(options)
    const run = Effect.runCallbackWith(yield* Effect.context<never>())
    const forwarding = RequestForwarding.make({
      topology,
      limits,
      addressOf,
      run: (effect, runOptions) => run(effect, runOptions)
    })
    const webSockets = WebSocketForwarding.make({
      limits,
      addressOf,
      by: Topology.nameOf(topology, topology.datacenters.own)
    })
    yield* Effect.addFinalizer(() => Effect.sync(() => {
      webSockets.close()
      forwarding.close()
    }))
    const directed = new WeakMap<IncomingMessage, number>()
    const directedOwner = (request: IncomingMessage) => SecretOwner.onlyRemote(topology, directed.get(request))
    const ofStream = (request: IncomingMessage) =>
      directed.has(request) ? directedOwner(request) : streamOwner(topology, request)
    const forwarder: RequestForwarder = {
      directing: {
        wasForwarded: ({ headers }) => headers[ForwardedHeaders.forwardedBy] !== undefined,
        sendTo: (request, datacenter) => {
          directed.set(request, datacenter)
          if (datacenter !== topology.datacenters.own) delete request.headers[ForwardedHeaders.forwardedBy]
        }
      },
      ownerOf: (route, request, rawQuery) =>
        directed.has(request) && !isPicture(route)
          ? directedOwner(request)
          : Destination.ofRoute(topology, route, request, rawQuery),
      forward: (owner, route, request, response, { answerAnonymously, done, writeError }) =>
        forwarding.forward(owner, request, response, {
          isStream: false,
          silentMillisMax: route.pattern === downloadPath ? producingMillisMax : undefined,
          done,
          writeError,
          onUnreachable: isForAnybody(route, request) ? answerAnonymously : undefined
        }),
      forwardByFields: (route, request, fields, body) =>
        Effect.flatMap(
          directed.has(request) ? Effect.succeed(directedOwner(request)) : Destination.ofFields(
            { accounts, topology, ...admit(addressOf(request)) },
            route,
            request.headers,
            fields
          ),
          (owner) =>
            owner === undefined
              ? Effect.succeed(undefined)
              : Waits.on("cells")(forwarding.forwardBuffered(owner, request, body))
        ),
      tryForwardStream: (request, response) => {
        const owner = ofStream(request)
        if (owner === undefined) return false
        forwarding.forward(owner, request, response, { isStream: true, done: () => {}, onUnreachable: undefined })
        return true
      },
      tryForwardUpgrade: (request, socket, head) => {
        const owner = EventStreams.isStream(request) ? ofStream(request) : undefined
        if (owner === undefined) return false
        webSockets.forward(forwarding.upstreams(owner), request, socket, head)
        return true
      },
      drain: Effect.andThen(forwarding.drain, webSockets.drain)
    }
    return forwarder
  })
