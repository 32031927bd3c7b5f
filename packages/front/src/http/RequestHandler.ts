/** Handles each request from Node: routing, body, token, handler, answer, errors and metrics. */
import * as Waits from "@rookery/observe/slow/Waits"
import * as ConnectionQueue from "@rookery/store/admission/ConnectionQueue"
import type { StoreError } from "@rookery/store/StoreError"
import { Context, Effect, Exit } from "effect"
import type { IncomingMessage, ServerResponse } from "node:http"
import * as ActiveRequests from "../admission/ActiveRequests.ts"
import * as ClientQueues from "../admission/ClientQueues.ts"
import * as EarlyRefusals from "../admission/EarlyRefusals.ts"
import type { Overload } from "../admission/Overload.ts"
import type { Peer, Peers } from "../admission/Peers.ts"
import * as RestartedReads from "../admission/RestartedReads.ts"
import * as RouteShares from "../admission/RouteShares.ts"
import * as Shedding from "../admission/Shedding.ts"
import * as Throttle from "../admission/Throttle.ts"
import type { Identity } from "../features/auth/Identity.ts"
import * as WithoutDatabase from "../read/WithoutDatabase.ts"
import type { FrontLimits } from "../Settings.ts"
import type { Answer } from "./Answer.ts"
import { hasToken } from "./Authorize.ts"
import type { ClientAddress } from "./ClientAddress.ts"
import * as Compression from "./Compression.ts"
import { ApiError, notFound, requestTooSlow, timedOut, tooManyAtOnce, unavailable } from "./Errors.ts"
import * as Failures from "./Failures.ts"
import * as Body from "./input/Body.ts"
import * as Fields from "./input/Fields.ts"
import * as Upload from "./input/Upload.ts"
import { refundedHeader, type RequestForwarder, withoutRefunded } from "./RequestForwarder.ts"
import type { Route } from "./Route.ts"
import type { Router } from "./Router.ts"
import * as RequestLog from "./telemetry/RequestLog.ts"
import type { RouteMetrics } from "./telemetry/RouteMetrics.ts"
import * as SlowRequests from "./telemetry/SlowRequests.ts"
import * as Writer from "./Writer.ts"

export interface RequestHandlerOptions {
  readonly forwarder: RequestForwarder
  readonly router: Router
  readonly throttle: Throttle.Throttle
  readonly addressOf: ClientAddress
  readonly peers: Peers
  readonly metrics: RouteMetrics
  readonly uploads: Upload.Uploads
  readonly limits: FrontLimits
  readonly overload: Overload
  /** By default the handler makes its own. */
  readonly shareOf?: RouteShares.RouteShares
  /** Whether answers of the API are compressed for clients that accept it. They are unless it is false. */
  readonly compresses?: boolean | undefined
  /** The time from which a request is logged as slow. A second by default. */
  readonly slowMillis?: number | undefined
  /** Returns the page that a browser gets instead of this error, if there is one. */
  readonly errorPage?: (request: IncomingMessage, failure: ApiError, route?: Route) => Answer | undefined
}

export interface RequestHandler {
  readonly onRequest: (request: IncomingMessage, response: ServerResponse) => void
  /**
   * Ends requests that take too long. It answers at once, even if the handler cannot be interrupted. Called by a timer.
   */
  readonly sweep: () => void
  /** Returns the page for a request that must not reach its route, if it comes from a browser. */
  readonly errorPage?: (request: IncomingMessage, failure: ApiError) => Answer | undefined
  /** Number of requests that are being answered. */
  readonly inFlight: () => number
}

/** Returns the names of files that the request may contain; undefined if its body is read like any other. */
const fileNamesOf = (route: Route, request: IncomingMessage) => Upload.isMultipart(request) ? route.files : undefined

const rateClassOf = ({ rateClass, rateException }: Route, { url }: IncomingMessage): Route["rateClass"] =>
  rateException !== undefined && url === rateException.url ? rateException.rateClass : rateClass

const makeQueues = () => ClientQueues.make(({ body }: Answer) => body.length)

const withoutSlash = (path: string): string => path.length > 1 && path.endsWith("/") ? path.slice(0, -1) : path

/** Says why an answer may be older or simpler than usual: the level of overload, or `database`. */
const degradedHeader = "x-rookery-degraded"

type Files = Omit<Upload.Uploaded, "fields">

const noFiles: Files = { files: new Map(), fileNames: undefined, spooled: undefined }

/** A request with its route. */
interface RoutedRequest {
  readonly route: Route
  readonly params: ReadonlyArray<string>
  readonly request: IncomingMessage
  readonly response: ServerResponse
  readonly path: string
  readonly rawQuery: string
}

export const make = (options: RequestHandlerOptions, services: Context.Context<never>): RequestHandler => {
  const { addressOf, forwarder, limits, metrics, overload, peers, router, throttle } = options
  const run = Effect.runCallbackWith(services)
  const active = ActiveRequests.make(limits, peers)
  const shedding = Shedding.make(overload, options.shareOf ?? RouteShares.make(limits), active)
  // Each class has its own queues, so that slow searches of a person do not delay their home timeline.
  const queues = { core: makeQueues(), normal: makeQueues(), extra: makeQueues() }
  const log = Failures.makeLog(run)
  const slow = SlowRequests.make(options.slowMillis ?? 1_000, run)
  const encode = Compression.forApi(options.compresses !== false, overload.isSaving)
  const wasForwarded = (request: IncomingMessage): boolean => forwarder.directing?.wasForwarded(request) === true

  /** Runs the route's handler. `body` is undefined if there is none, or if it contains files. */
  const answer = (
    { params, path, rawQuery, request, route }: RoutedRequest,
    entry: ActiveRequests.Entry,
    counted: Throttle.CountedRequest,
    body: Buffer | undefined
  ) => {
    const query = Fields.ofQuery(rawQuery)
    const handleAs = (identity: Identity | undefined, fields: Fields.Fields, { fileNames, files, spooled }: Files) => {
      const isExempt = !entry.peer.isLimited || identity?.isLimited === false
      const call = () => route.handle({
        method: request.method!,
        path,
        rawQuery,
        params,
        headers: request.headers,
        address: () => addressOf(request),
        peer: request.socket,
        isGone: () => request.socket.destroyed,
        fields,
        files,
        fileNames,
        spooled,
        identity,
        isExempt,
        prove: (proof) => throttle.prove(counted, proof)
      })
      if (isExempt || !Shedding.isRead(route)) return call()
      return queues[route.priority](
        identity?.account?.no ?? entry.peer.address,
        Effect.suspend(() => request.socket.destroyed ? Effect.interrupt : call())
      )
    }
    const identify = (fields: Fields.Fields) =>
      Effect.flatMapEager(throttle.identify(counted, route.access, request.headers, fields), (identity) => {
        RequestLog.setAccount(request, identity?.account?.id)
        const mayRun = identity?.account === undefined || active.takeAccount(entry, identity.account.no)
        return mayRun ? Effect.succeed(identity) : Effect.fail(tooManyAtOnce)
      })
    const handle = (fields: Fields.Fields) =>
      Effect.flatMapEager(identify(fields), (identity) => handleAs(identity, fields, noFiles))
    const handleFiles = (names: Upload.FileNames) =>
      Effect.flatMap(identify(query), (identity) => {
        const sender: Upload.Sender = {
          account: identity?.account?.id,
          address: entry.peer.isLimited ? entry.peer.address : undefined,
          takeBytes: (bytes) => active.takeBytes(entry, bytes),
          addMillis: (millis) => void (entry.millisMax += millis)
        }
        return options.uploads.read(
          request,
          names,
          sender,
          (uploaded) =>
            active.takeSlot(entry, route.priority)
              ? handleAs(identity, Fields.merge(query, uploaded.fields), uploaded)
              : Effect.fail(unavailable()),
          route.spool,
          route.kindLimit
        )
      })
    const parse = (bytes: Buffer) =>
      Effect.map(Body.parse(bytes, request.headers["content-type"] ?? ""), (sent) => Fields.merge(query, sent))
    /** Checks the token before it parses the body, so that wrong tokens and accounts over a limit cost little. */
    const handleBodyOfCaller = (bytes: Buffer) =>
      Effect.flatMap(
        identify(query),
        (identity) => Effect.flatMap(parse(bytes), (fields) => handleAs(identity, fields, noFiles))
      )
    const handleBody = (bytes: Buffer) =>
      Effect.flatMap(parse(bytes), (fields) => {
        const forwarded = forwarder.forwardByFields(route, request, fields, bytes)
        if (forwarded === undefined) return handle(fields)
        return Effect.flatMap(forwarded, (answered) => {
          if (answered === undefined) return handle(fields)
          Throttle.forgetUsage(counted)
          if (answered.headers?.includes(refundedHeader) !== true) return Effect.succeed(answered)
          return Effect.as(throttle.refund(counted), { ...answered, headers: withoutRefunded(answered.headers) })
        })
      })
    const names = fileNamesOf(route, request)
    const hasTokenInHead = route.access.kind !== "open" && hasToken(request.headers, query)
    const entered = throttle.enter(counted, hasTokenInHead, request.headers)
    return Effect.flatMapEager(route.guard ? Effect.andThen(entered, route.guard(request.headers)) : entered, () => {
      if (names !== undefined) return handleFiles(names)
      if (body === undefined) return handle(query)
      return hasTokenInHead && forwarder.needsFields?.(request) !== true ? handleBodyOfCaller(body) : handleBody(body)
    })
  }

  const writeError = (
    request: IncomingMessage,
    response: ServerResponse,
    failure: ApiError,
    route: Route | undefined,
    own?: ReadonlyArray<string>
  ): void => {
    const head = request.method === "HEAD"
    const page = options.errorPage?.(request, failure, route)
    if (page === undefined) Writer.error(response, failure, head, own)
    else Writer.answer(response, page, head, own)
  }

  const finish = (
    counted: Throttle.CountedRequest,
    { request, response, route }: RoutedRequest,
    exit: Exit.Exit<Answer, ApiError | StoreError>
  ): number => {
    const usage = Throttle.headersOf(counted)
    const own = counted.isRefunded === true && wasForwarded(request) ? [...usage ?? [], refundedHeader, "true"] : usage
    if (Exit.isSuccess(exit)) {
      Writer.answer(response, encode(route, request, exit.value), request.method === "HEAD", own)
      return exit.value.status
    }
    const failure = Failures.toApiError(exit, (cause) => log(cause, response.req))
    // A 429 already has the headers of the limit that refused the request.
    writeError(request, response, failure, route, failure.status === 429 ? undefined : own)
    return failure.status
  }

  const { answerWithoutRoute, countForAddress, refuse, refuseByLimit } = EarlyRefusals.make(options, run, writeError)

  const record = ({ pattern }: Route, status: number, since: number, sampled: SlowRequests.Sampled): void => {
    const now = performance.now()
    metrics.record(pattern, status, now - since)
    slow.end(sampled, pattern, status, now)
  }

  /** Starts to answer a request. `peer` comes from `peers.begin`. */
  const start = (routed: RoutedRequest, peer: Peer, sampled: SlowRequests.Sampled) => {
    const { request, response, route } = routed
    const hasFiles = fileNamesOf(route, request) !== undefined
    const entry = active.open(peer, hasFiles ? limits.uploadMillisMax : limits.requestMillisMax)
    const counted = Throttle.makeCounted(peer, rateClassOf(route, request), route.isEntrance)
    const watch = shedding.watch(entry, route, response)
    const end = (exit: Exit.Exit<Answer, ApiError | StoreError>) => {
      const isFirst = active.isOpen(entry)
      Body.discard(request)
      const isRefused = watch.dropped === "late" && Exit.hasInterrupts(exit)
      const written = finish(counted, routed, isRefused ? Exit.fail(Shedding.refusalByPool(route)) : exit)
      const status = watch.dropped === "gone" ? RequestLog.clientLeft : written
      active.close(
        entry,
        response,
        Exit.isSuccess(exit) && exit.value.stream !== undefined ? exit.value.stream.size : 0
      )
      if (isFirst) record(route, status, entry.since, sampled)
    }
    entry.onTimeout = () => end(Exit.fail(request.complete ? timedOut() : requestTooSlow))
    const begin = (body: Buffer | undefined): void => {
      const waiting = Context.add(services, Waits.Current, sampled.waiter)
      const own = watch.caller ? Context.add(waiting, ConnectionQueue.CurrentCaller, watch.caller) : waiting
      const attempt = (onExit: typeof end) => {
        if (WithoutDatabase.isActive() && !response.headersSent) response.setHeader(degradedHeader, "database")
        const answering = Effect.suspend(() => answer(routed, entry, counted, body))
        const paced = throttle.pace(counted, wasForwarded(request), answering)
        const interrupt = RequestLog.fork(request, own, paced, onExit)
        if (active.isOpen(entry)) entry.interrupt = interrupt
      }
      if (request.method === "GET" && Shedding.isRead(route)) RestartedReads.run(entry, attempt, end)
      else attempt(end)
    }
    // With files, `answer` reads the body, and takes a slot when it has arrived.
    if (hasFiles) return begin(undefined)
    const arrived = (body: Buffer | undefined) =>
      route.rateClass === "probe" || active.takeSlot(entry, route.priority)
        ? begin(body)
        : end(Exit.fail(unavailable()))
    // Probes have no limits, so their bodies are never read.
    if (route.rateClass === "probe" || !Body.hasBody(request)) return arrived(undefined)
    Body.receive(request, limits.bodyBytesMax, (bytes) => active.takeBytes(entry, bytes), (body) => {
      if (!active.isOpen(entry)) return
      if (Buffer.isBuffer(body)) arrived(body)
      else end(Exit.fail(body))
    })
  }

  /** Ends a request that this front does not answer itself, once its connection is free or closed. */
  const release = ({ route }: RoutedRequest, peer: Peer, sampled: SlowRequests.Sampled): void => {
    peers.end(peer)
    slow.end(sampled, route.pattern, RequestLog.clientLeft, performance.now())
  }

  /** Forwards the request to the datacenter that owns it. It counts for its address until the client has the answer. */
  const forward = (owner: number, routed: RoutedRequest, peer: Peer, sampled: SlowRequests.Sampled): void => {
    const { request, response, route } = routed
    const since = performance.now()
    let isLocal = false
    sampled.waiter.push("cells")
    response.once("close", () => isLocal || release(routed, peer, sampled))
    forwarder.forward(owner, route, request, response, {
      done: (status, isRefunded) => {
        record(route, status, since, sampled)
        // The other datacenter counts it for the account. We count it for the address.
        countForAddress(peer, isRefunded === true ? "file" : rateClassOf(route, request))
      },
      writeError: (failure) => writeError(request, response, failure, route),
      answerAnonymously: () => {
        isLocal = true
        sampled.waiter.pop()
        delete request.headers.authorization
        response.setHeader("x-rookery-owning-datacenter", "unreachable")
        start(routed, peer, sampled)
      }
    })
  }

  const dispatch = (routed: RoutedRequest, peer: Peer, sampled: SlowRequests.Sampled): void => {
    const owner = forwarder.ownerOf(routed.route, routed.request, routed.rawQuery)
    if (owner === undefined) start(routed, peer, sampled)
    else forward(owner, routed, peer, sampled)
  }

  /** Returns an error for a request over a limit, before any other work for it. */
  const refusalOf = (peer: Peer, route: Route, request: IncomingMessage): ApiError | undefined => {
    const rateClass = rateClassOf(route, request)
    if (rateClass === "probe") return undefined
    return peers.isOverLimit(peer) ? tooManyAtOnce : throttle.refusalOf(peer, rateClass, request, route.isEntrance)
  }

  return {
    inFlight: active.slotsUsed,
    sweep: active.sweep,
    errorPage: (request, failure) => {
      const match = router.find(request.method!, withoutSlash((request.url ?? "/").split("?", 1)[0]!))
      return match._tag === "Found" ? options.errorPage?.(request, failure, match.route) : undefined
    },
    onRequest: (request, response) => {
      const url = request.url ?? "/"
      const mark = url.indexOf("?")
      const path = withoutSlash(mark === -1 ? url : url.slice(0, mark))
      if (request.method === "OPTIONS") return answerWithoutRoute(response, request, () => Writer.preflight(response))
      const match = router.find(request.method!, path)
      if (match._tag !== "Found") {
        const failure = match._tag === "Missing"
          ? notFound("Not found")
          : new ApiError({ status: 405, error: "Method not allowed", allow: match.allow })
        return answerWithoutRoute(response, request, () => refuse(response, request, failure))
      }
      const routed: RoutedRequest = {
        ...match,
        request,
        response,
        path,
        rawQuery: mark === -1 ? "" : url.slice(mark + 1)
      }
      const peer = peers.begin(request)
      const refusal = refusalOf(peer, match.route, request)
      if (refusal !== undefined) {
        peers.end(peer)
        return refuseByLimit(response, request, refusal, match.route)
      }
      const shed = shedding.refusalOf(peer, match.route, request)
      if (shed !== undefined) {
        peers.end(peer)
        // So a flood still reaches the rate limits. It counts as no log-in or sign-up, since nothing was tried.
        countForAddress(peer, "file")
        return refuse(response, request, shed, match.route)
      }
      if (WithoutDatabase.isActive()) response.setHeader(degradedHeader, "database")
      else if (match.route.priority === "extra" && overload.isSaving()) {
        response.setHeader(degradedHeader, overload.level())
      }
      const sampled = slow.begin(request)
      const locating = match.route.access.kind === "open" ? undefined : forwarder.locate?.(request, match)
      if (locating === undefined) dispatch(routed, peer, sampled)
      else void locating.then(() => (response.destroyed ? release : dispatch)(routed, peer, sampled))
    }
  }
}
