/**
 * Forwards requests to another datacenter. Bodies and answers are streamed. If one side disconnects, the other
 * connection closes too.
 */
import * as Slices from "@rookery/domain/structures/Slices"
import type { Answer } from "@rookery/front/http/Answer"
import { ApiError, unavailable } from "@rookery/front/http/Errors"
import * as Body from "@rookery/front/http/input/Body"
import * as Upload from "@rookery/front/http/input/Upload"
import { refundedHeader, withoutRefunded } from "@rookery/front/http/RequestForwarder"
import * as SecurityHeaders from "@rookery/front/http/SecurityHeaders"
import * as Vary from "@rookery/front/http/Vary"
import * as Writer from "@rookery/front/http/Writer"
import * as Counters from "@rookery/observe/Counters"
import * as Metrics from "@rookery/observe/Metrics"
import { Effect, Exit } from "effect"
import { type IncomingMessage, type ServerResponse } from "node:http"
import * as Topology from "../Topology.ts"
import * as ForwardedHeaders from "./ForwardedHeaders.ts"
import type { ForwardingLimits } from "./ForwardingLimits.ts"
import * as UpstreamClient from "./UpstreamClient.ts"
import * as Upstreams from "./Upstreams.ts"

export interface ForwardOptions {
  readonly isStream: boolean
  /** How long the answer may pause after its headers. Default: as long as the headers may take. */
  readonly silentMillisMax?: number | undefined
  readonly done: (status: number, isRefunded?: boolean) => void
  /** Called instead of sending an error if the other datacenter is unreachable. */
  readonly onUnreachable: (() => void) | undefined
  /** Default: as JSON. */
  readonly writeError?: ((failure: ApiError) => void) | undefined
}

/** Forwards requests. It counts streams separately, since a stopping front closes them and waits for other requests. */
export interface RequestForwarding {
  readonly forward: (owner: number, request: IncomingMessage, response: ServerResponse, how: ForwardOptions) => void
  /** Forwards a request after its body was read. The answer must be small. */
  readonly forwardBuffered: (owner: number, request: IncomingMessage, body: Buffer) => Effect.Effect<Answer, ApiError>
  /** Has no front for a read while probes show that all fronts are frozen. Writes still try. */
  readonly upstreams: (owner: number, isRead?: boolean) => Upstreams.Upstreams
  /** Ends all streams, in slices. */
  readonly drain: Effect.Effect<void>
  readonly close: () => void
}

export interface RequestForwardingOptions {
  readonly topology: Topology.Topology
  readonly limits: ForwardingLimits
  readonly addressOf: (request: IncomingMessage) => string
  readonly run: (
    effect: Effect.Effect<IncomingMessage, ApiError>,
    options: { readonly onExit: (exit: Exit.Exit<IncomingMessage, ApiError>) => void }
  ) => () => void
}

const answerBytesMax = 1024 * 1024

/** Number of missed pings after which a stream counts as dead. */
const pingsMissed = 3

/** A request was forwarded twice. This happens if the topologies of two datacenters differ. */
export const forwardingLoop = new ApiError({
  status: 508,
  error: "This request was forwarded to a datacenter that does not own it"
})

const failureOf = (exit: Exit.Failure<IncomingMessage, ApiError>): ApiError => {
  const found = Exit.findErrorOption(exit)
  return found._tag === "Some" ? found.value : unavailable()
}

/**
 * Closes an answer that sends nothing for `millis`, unless the client reads too slowly. A broken connection may give no
 * other sign.
 */
const endWhenSilent = (from: IncomingMessage, response: ServerResponse, millis: number): void => {
  const timer = setTimeout(() => response.writableNeedDrain ? timer.refresh() : from.destroy(), millis)
  from.on("data", () => timer.refresh())
  from.on("close", () => clearTimeout(timer))
}

/** All connections of one side break in the same turn when a proxy or the other datacenter's front ends. */
const destroySoon = Slices.makeQueue((side: IncomingMessage | ServerResponse): void => void side.destroy())

/** Streams the answer to the client. If one side disconnects, the other connection closes. */
const pipeResponse = (from: IncomingMessage, response: ServerResponse, silentMillisMax: number): void => {
  endWhenSilent(from, response, silentMillisMax)
  response.writeHead(from.statusCode!, Vary.inOneLine([...withoutRefunded(ForwardedHeaders.ofAnswer(from))]))
  response.flushHeaders()
  from.on("error", () => destroySoon(response))
  from.on("close", () => from.complete || destroySoon(response))
  response.on("close", () => from.complete || destroySoon(from))
  from.pipe(response)
}

const endStream = (response: ServerResponse): void => void (response.headersSent ? response.end() : response.destroy())

const collect = (from: IncomingMessage): Effect.Effect<Buffer, ApiError> =>
  Effect.callback((resume) => {
    const chunks: Array<Buffer> = []
    let size = 0
    const cut = () => {
      from.destroy()
      resume(Effect.fail(unavailable()))
    }
    from.on("data", (chunk: Buffer) => {
      size += chunk.length
      if (size > answerBytesMax) cut()
      else chunks.push(chunk)
    })
    from.on("end", () => resume(Effect.succeed(Buffer.concat(chunks))))
    from.on("error", cut)
    from.on("close", cut)
    return Effect.sync(() => from.destroy())
  })

/** Headers that our own writer adds to each answer. */
const ownHeaders = new Set([
  "content-length",
  "date",
  "x-request-id",
  "x-content-type-options",
  "access-control-allow-origin",
  "access-control-expose-headers"
])

const answerOf = (from: IncomingMessage, body: Buffer): Answer => {
  const headers: Array<string> = []
  const all = ForwardedHeaders.ofAnswer(from)
  for (let i = 0; i + 1 < all.length; i += 2) {
    const [name, value] = [all[i]!, all[i + 1]!]
    // An answer with its own content security policy counts as a page, and would get no CORS headers.
    const isOwn = ownHeaders.has(name) || (name === SecurityHeaders.policyName && value === SecurityHeaders.policy[1])
    if (!isOwn && name !== "content-type" && name !== "cache-control") headers.push(name, value)
  }
  const { "cache-control": cache, "content-type": type } = from.headers
  return {
    status: from.statusCode!,
    body,
    headers,
    ...(type === undefined ? {} : { type }),
    ...(cache === undefined ? {} : { cache })
  }
}

export const make = ({ addressOf, limits, run, topology }: RequestForwardingOptions): RequestForwarding => {
  const { own: ownNumber } = topology.datacenters
  const by = Topology.nameOf(topology, ownNumber)
  // The other front allows `uploadMillisMax` for an upload to arrive. The upload may then wait for memory before it is
  // processed.
  const uploadMillis = 2 * limits.uploadMillisMax
  const sender = UpstreamClient.make({
    connectMillis: limits.connectMillis,
    bodyMillis: uploadMillis,
    connectionsMax: limits.requestsMax
  })
  const targets: Array<{ readonly upstreams: Upstreams.Upstreams; inFlight: number }> = []
  const targetOf = (owner: number) =>
    targets[owner] ??= { upstreams: Upstreams.make(topology.fronts[owner]!, limits.connectMillis), inFlight: 0 }
  const upstreams: RequestForwarding["upstreams"] = (owner, isRead = true) => {
    const all = targetOf(owner).upstreams
    return isRead && topology.health?.(owner, "fronts").isFrozen() === true ? { ...all, pick: () => undefined } : all
  }
  const streams = new Set<ServerResponse>()

  /** Returns a 503 if the datacenter has too many active requests, or this front too many streams. */
  const refusalFor = (owner: number, isStream: boolean): ApiError | undefined => {
    const isFull = isStream ? streams.size >= limits.socketsMax : targetOf(owner).inFlight >= limits.requestsMax
    return isFull ? unavailable() : undefined
  }
  const upstreamRequestOf = (
    request: IncomingMessage,
    isStream: boolean,
    body: Buffer | undefined
  ): UpstreamClient.UpstreamRequest => {
    const hasBody = body !== undefined || request.headers["content-length"] !== undefined ||
      request.headers["transfer-encoding"] !== undefined
    const headers = ForwardedHeaders.ofRequest(request.headers, addressOf(request), by)
    if (body !== undefined) {
      delete headers["transfer-encoding"]
      headers["content-length"] = String(body.length)
    }
    return {
      method: request.method!,
      target: request.url ?? "/",
      headers,
      isStream,
      headMillis: Upload.isMultipart(request) ? uploadMillis : limits.headMillis,
      isRepeatable: !hasBody && (request.method === "GET" || request.method === "HEAD"),
      write: (to) => {
        if (body !== undefined || !hasBody) to.end(body)
        else request.pipe(to)
      }
    }
  }
  const count = (owner: number, result: string): void =>
    void Metrics.forwardedRequests.at(Topology.nameOf(topology, owner), result).value++

  const forward: RequestForwarding["forward"] = (owner, request, response, how) => {
    const { done, isStream, onUnreachable, silentMillisMax = limits.headMillis, writeError } = how
    const refuse = (failure: ApiError) => {
      if (writeError === undefined) Writer.error(response, failure, request.method === "HEAD")
      else writeError(failure)
      Body.discard(request)
      done(failure.status)
    }
    const target = targetOf(owner)
    const refusal = request.headers[ForwardedHeaders.forwardedBy] !== undefined
      ? forwardingLoop
      : refusalFor(owner, isStream)
    if (refusal !== undefined) return refuse(refusal)
    if (isStream) streams.add(response)
    else target.inFlight++
    response.on("error", () => response.destroy())
    const sent = upstreamRequestOf(request, isStream, undefined)
    const interrupt = run(sender.send(upstreams(owner, sent.isRepeatable), sent), {
      onExit: (exit) => {
        count(owner, Exit.isSuccess(exit) ? "answered" : "failed")
        if (Exit.isFailure(exit)) {
          return onUnreachable === undefined || response.destroyed ? refuse(failureOf(exit)) : onUnreachable()
        }
        if (response.destroyed) return void exit.value.destroy()
        pipeResponse(exit.value, response, isStream ? pingsMissed * limits.pingMillis : silentMillisMax)
        done(exit.value.statusCode!, refundedHeader in exit.value.headers)
      }
    })
    response.once("close", () => {
      interrupt()
      if (!streams.delete(response)) target.inFlight--
    })
  }

  const forwardBuffered: RequestForwarding["forwardBuffered"] = (owner, request, body) =>
    Effect.suspend(() => {
      const target = targetOf(owner)
      const refusal = request.headers[ForwardedHeaders.forwardedBy] !== undefined
        ? forwardingLoop
        : refusalFor(owner, false)
      if (refusal !== undefined) return Effect.fail(refusal)
      target.inFlight++
      return sender.send(target.upstreams, upstreamRequestOf(request, false, body)).pipe(
        Effect.flatMap((from) => Effect.map(collect(from), (bytes) => answerOf(from, bytes))),
        Effect.onExit((exit) =>
          Effect.sync(() => {
            target.inFlight--
            count(owner, Exit.isSuccess(exit) ? "answered" : "failed")
          })
        )
      )
    })

  const removeReader = Counters.addGaugeReader(Metrics.streams, () => streams.size)
  return {
    forward,
    forwardBuffered,
    upstreams,
    // The copy leaves out clients that reconnect meanwhile, so that the loop ends.
    drain: Effect.suspend(() => Slices.forEach([...streams], endStream)),
    close: () => {
      removeReader()
      sender.close()
    }
  }
}
