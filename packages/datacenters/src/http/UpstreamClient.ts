/**
 * Sends a request to a front of another datacenter, and waits for the headers of the answer. Every phase has a time
 * limit.
 */
import { Unreachable } from "@rookery/front/datacenters/Unreachable"
import { type ApiError, requestTooSlow } from "@rookery/front/http/Errors"
import { bytesPerMilli } from "@rookery/front/http/input/Spool"
import { Data, Effect } from "effect"
import {
  Agent as HttpAgent,
  type ClientRequest,
  type IncomingMessage,
  type OutgoingHttpHeaders,
  request as httpRequest
} from "node:http"
import { Agent as HttpsAgent, request as httpsRequest } from "node:https"
import type { Upstream, Upstreams } from "./Upstreams.ts"

export interface UpstreamRequest {
  readonly method: string
  /** Path and query. */
  readonly target: string
  readonly headers: OutgoingHttpHeaders
  /** Writes the body, if any, and ends the request. Called once, after the connection is made. */
  readonly write: (to: ClientRequest) => void
  /**
   * Whether the request may be sent again if a reused connection turns out to be closed. Only for reads without a
   * body: the other front may have acted before the connection broke.
   */
  readonly isRepeatable: boolean
  /** Maximum time from the last byte of the request to the headers of the answer, in milliseconds. */
  readonly headMillis: number
  /** Whether the answer is a stream, which needs its own connection. */
  readonly isStream: boolean
}

export interface UpstreamClient {
  readonly send: (to: Upstreams, sent: UpstreamRequest) => Effect.Effect<IncomingMessage, ApiError>
  readonly close: () => void
}

export interface UpstreamClientLimits {
  readonly connectMillis: number
  /**
   * Maximum time from the connection to the last byte of the request, in milliseconds. The timer restarts while the
   * body keeps the minimum rate of a video upload. The other front refuses bodies that are too large.
   */
  readonly bodyMillis: number
  /** Maximum number of connections to one front, without streams. Further requests wait for a free one. */
  readonly connectionsMax: number
}

class Failed
  extends Data.TaggedError("Failed")<{ readonly kind: "connect" | "broken" | "stale" | "slow" | "unsent" }>
{}

/**
 * How long an idle connection stays open, in milliseconds. Servers close them later, so we rarely find a closed one.
 */
const idleMillis = 10_000
const idleMax = 64

export const unreachable = (retryAfter: number): ApiError =>
  new Unreachable("The datacenter that owns this account cannot be reached, try again later", "other", retryAfter)

/** Sends a request to one front. Fails if the connection breaks, or if a time limit passes. */
const sendOnce = (
  limits: UpstreamClientLimits,
  agents: { readonly http: HttpAgent; readonly https: HttpsAgent },
  upstream: Upstream,
  sent: UpstreamRequest
) =>
  Effect.callback<IncomingMessage, Failed>((resume) => {
    const url = new URL(sent.target, upstream.url)
    const { headers, isStream, method } = sent
    const request = url.protocol === "https:"
      ? httpsRequest(url, { method, headers, agent: isStream ? false : agents.https })
      : httpRequest(url, { method, headers, agent: isStream ? false : agents.http })
    let isConnected = false
    let isDecided = false
    const fail = (kind: Failed["kind"]) => {
      isDecided = true
      clearTimeout(timer)
      resume(Effect.fail(new Failed({ kind })))
      request.destroy()
    }
    let timer = setTimeout(fail, limits.connectMillis, "connect")
    const begin = () => {
      isConnected = true
      clearTimeout(timer)
      const written = (): number => request.socket?.bytesWritten ?? 0
      let before = written()
      timer = setTimeout(() => {
        // If nothing waits to be sent, our client is slow, and not the other front.
        if (written() - before < limits.bodyMillis * bytesPerMilli) fail(request.writableNeedDrain ? "slow" : "unsent")
        else timer.refresh()
        before = written()
      }, limits.bodyMillis)
      request.once("finish", () => {
        clearTimeout(timer)
        if (!isDecided) timer = setTimeout(fail, sent.headMillis, "slow")
      })
      sent.write(request)
    }
    request.on("socket", (socket) => {
      if (!socket.connecting) begin()
      else socket.once(url.protocol === "https:" ? "secureConnect" : "connect", begin)
    })
    request.on(
      "error",
      () => fail(!isConnected ? "connect" : request.reusedSocket && sent.isRepeatable ? "stale" : "broken")
    )
    request.on("response", (response) => {
      isDecided = true
      clearTimeout(timer)
      resume(Effect.succeed(response))
    })
    return Effect.sync(() => {
      isDecided = true
      clearTimeout(timer)
      request.destroy()
    })
  })

const triesMax = 4

/** Tries the next front if one is unreachable. Does not repeat a request that a front may have received. */
const sendWithRetries =
  (start: (upstream: Upstream, sent: UpstreamRequest) => Effect.Effect<IncomingMessage, Failed>) =>
  (to: Upstreams, sent: UpstreamRequest) => {
    const tried = new Set<Upstream>()
    const attempt = (left: number): Effect.Effect<IncomingMessage, ApiError> =>
      Effect.suspend(() => {
        const upstream = left === 0 ? undefined : to.pick(tried)
        if (upstream === undefined) return Effect.fail(unreachable(to.retryAfter()))
        return start(upstream, sent).pipe(
          Effect.tap(() => Effect.sync(() => to.answered(upstream))),
          Effect.catch(({ kind }) => {
            if (kind === "stale") return attempt(left - 1)
            if (kind === "unsent") return Effect.fail(requestTooSlow)
            tried.add(upstream)
            if (kind === "slow") to.timedOut(upstream)
            else to.failed(upstream)
            return kind === "connect" ? attempt(left - 1) : Effect.fail(unreachable(to.retryAfter()))
          })
        )
      })
    return attempt(triesMax)
  }

export const make = (limits: UpstreamClientLimits): UpstreamClient => {
  const options = { keepAlive: true, maxSockets: limits.connectionsMax, maxFreeSockets: idleMax, timeout: idleMillis }
  const agents = { http: new HttpAgent(options), https: new HttpsAgent(options) }
  return {
    send: sendWithRetries((upstream, sent) => sendOnce(limits, agents, upstream, sent)),
    close: () => {
      agents.http.destroy()
      agents.https.destroy()
    }
  }
}
