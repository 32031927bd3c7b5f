/** Forwards WebSockets to another datacenter, message by message, so that each side learns why the other one closes. */
import * as Slices from "@rookery/domain/structures/Slices"
import * as Client from "@rookery/front/features/streaming/Client"
import * as WebSockets from "@rookery/front/features/streaming/WebSockets"
import { badRequest, unavailable } from "@rookery/front/http/Errors"
import * as RequestLog from "@rookery/front/http/telemetry/RequestLog"
import * as Counters from "@rookery/observe/Counters"
import * as Metrics from "@rookery/observe/Metrics"
import { Effect } from "effect"
import { type IncomingMessage, STATUS_CODES } from "node:http"
import type { Duplex } from "node:stream"
import { WebSocket, WebSocketServer } from "ws"
import * as ForwardedHeaders from "./ForwardedHeaders.ts"
import type { ForwardingLimits } from "./ForwardingLimits.ts"
import { forwardingLoop } from "./RequestForwarding.ts"
import { unreachable } from "./UpstreamClient.ts"
import type { Upstream, Upstreams } from "./Upstreams.ts"

export interface WebSocketForwarding {
  readonly forward: (to: Upstreams, request: IncomingMessage, socket: Duplex, head: Buffer) => void
  /** Tells all clients to reconnect, and ends connections that do not close in time. Both happen in slices. */
  readonly drain: Effect.Effect<void>
  /** Ends the connections that are still open. */
  readonly close: () => void
  readonly size: () => number
}

export interface WebSocketForwardingOptions {
  readonly limits: ForwardingLimits
  readonly addressOf: (request: IncomingMessage) => string
  /** Name of this datacenter. */
  readonly by: string
}

interface Pair {
  readonly client: WebSocket
  readonly upstream: WebSocket
  /** Sockets that answered since the last sweep. */
  readonly alive: Set<WebSocket>
}

/**
 * Maximum size of a message, in bytes. Clients have the same limit as without forwarding. No event of the other
 * datacenter reaches its limit.
 */
const clientMessageMax = 4_096
const upstreamMessageMax = 1024 * 1024

/** How long clients have to answer a close, in milliseconds. */
const closeMillis = 1_000

/** Headers that each connection sets itself in its handshake. */
const ofHandshake = /^sec-websocket-/

const isOpen = (socket: WebSocket): boolean => socket.readyState === socket.OPEN

/** Returns a close code that may be sent. If one side vanished, the other one gets the code for "reconnect". */
const codeToSend = (code: number): number =>
  code === 1005 ? 1000 : code === 1006 || code === 1015 ? Client.closeCodes.restart : code

const askToReconnect = ({ client, upstream }: Pair): void => {
  if (isOpen(client)) client.close(Client.closeCodes.restart, "restart")
  upstream.close(Client.closeCodes.goingAway)
}

const terminate = ({ client, upstream }: Pair): void => {
  client.terminate()
  upstream.terminate()
}

const refusalOf = (from: IncomingMessage, body: Buffer): string => {
  const headers = ForwardedHeaders.ofAnswer(from)
  const lines = [`HTTP/1.1 ${from.statusCode} ${STATUS_CODES[from.statusCode!] ?? ""}`]
  for (let i = 0; i + 1 < headers.length; i += 2) {
    if (headers[i] !== "content-length") lines.push(`${headers[i]}: ${headers[i + 1]}`)
  }
  return `${[...lines, `content-length: ${body.length}`, "connection: close"].join("\r\n")}\r\n\r\n${
    body.toString("utf8")
  }`
}

const refusalBytesMax = 64 * 1024

/** Sends the other datacenter's refusal to the client. */
const relayRefusal = (from: IncomingMessage, request: IncomingMessage, socket: Duplex): void => {
  socket.resume()
  const chunks: Array<Buffer> = []
  let size = 0
  from.on("data", (chunk: Buffer) => {
    size += chunk.length
    if (size > refusalBytesMax) from.destroy()
    else chunks.push(chunk)
  })
  from.on("close", () => {
    if (!from.complete) return WebSockets.refuse(request, socket, unavailable())
    RequestLog.end(request, from.statusCode!)
    socket.end(refusalOf(from, Buffer.concat(chunks)), () => socket.destroy())
  })
}

export const make = ({ addressOf, by, limits }: WebSocketForwardingOptions): WebSocketForwarding => {
  const server = new WebSocketServer({
    noServer: true,
    clientTracking: false,
    perMessageDeflate: false,
    maxPayload: clientMessageMax,
    handleProtocols: (protocols) => protocols.values().next().value ?? false
  })
  RequestLog.watchUpgrades(server)
  server.on(
    "wsClientError",
    (error: Error, socket: Duplex, request: IncomingMessage) =>
      WebSockets.refuse(request, socket, badRequest(error.message))
  )
  const pairs = new Set<Pair>()
  let handshakes = 0
  /** All sockets of one side close in the same turn when a proxy or the other datacenter's front ends. */
  const later = Slices.makeQueue<() => void>((close) => close())

  const relay = (from: WebSocket, to: WebSocket): void => {
    from.on("message", (data, isBinary) => {
      if (!isOpen(to)) return
      if (to.bufferedAmount > limits.socketBufferMax) to.close(Client.closeCodes.tryAgainLater, "slow")
      else to.send(data, { binary: isBinary })
    })
    from.on("close", (code, reason) =>
      later(() => {
        if (isOpen(to)) to.close(codeToSend(code), reason)
      }))
    from.on("error", () => from.terminate())
  }
  const join = (client: WebSocket, upstream: WebSocket): void => {
    const pair: Pair = { client, upstream, alive: new Set([client, upstream]) }
    pairs.add(pair)
    relay(client, upstream)
    relay(upstream, client)
    for (const socket of pair.alive) socket.on("pong", () => pair.alive.add(socket))
    client.on("close", () => pairs.delete(pair))
  }

  /** Ends sockets that have not answered the last ping, and pings the others. */
  const check = (pair: Pair): void => {
    for (const socket of [pair.client, pair.upstream]) {
      if (!pair.alive.delete(socket)) socket.terminate()
      else if (isOpen(socket)) socket.ping()
    }
  }
  const forEachPair = (visit: (pair: Pair) => void): Effect.Effect<void> =>
    Effect.suspend(() => Slices.forEach([...pairs], (pair) => pairs.has(pair) && visit(pair)))
  const timer = setInterval(() => Effect.runFork(forEachPair(check)), limits.pingMillis)

  /** Throws if the subprotocols are malformed or repeated. */
  const open = (upstream: Upstream, request: IncomingMessage): WebSocket => {
    const headers = ForwardedHeaders.ofRequest(request.headers, addressOf(request), by)
    for (const name of Object.keys(headers)) if (ofHandshake.test(name)) delete headers[name]
    const protocols = request.headers["sec-websocket-protocol"]?.split(",").map((name) => name.trim()) ?? []
    return new WebSocket(upstream.url.replace(/^http/, "ws") + (request.url ?? "/"), protocols, {
      headers,
      handshakeTimeout: limits.headMillis,
      perMessageDeflate: false,
      maxPayload: upstreamMessageMax,
      followRedirects: false
    })
  }

  const tryOpen = (upstream: Upstream, request: IncomingMessage): WebSocket | undefined => {
    try {
      return open(upstream, request)
    } catch {
      return undefined
    }
  }

  const connect = (
    to: Upstreams,
    tried: Set<Upstream>,
    request: IncomingMessage,
    socket: Duplex,
    head: Buffer
  ): void => {
    const target = to.pick(tried)
    if (target === undefined) {
      handshakes--
      return WebSockets.refuse(request, socket, unreachable(to.retryAfter()))
    }
    const upstream = tryOpen(target, request)
    if (upstream === undefined) {
      handshakes--
      return WebSockets.refuse(request, socket, badRequest("The subprotocols are malformed"))
    }
    let isDecided = false
    const connecting = setTimeout(() => upstream.terminate(), limits.connectMillis + limits.headMillis)
    const abort = () => upstream.terminate()
    const decide = (): boolean => {
      const isFirst = !isDecided
      isDecided = true
      clearTimeout(connecting)
      socket.off("close", abort)
      return isFirst
    }
    socket.once("close", abort)
    upstream.once("open", () => {
      if (!decide()) return
      to.answered(target)
      handshakes--
      if (socket.destroyed) return upstream.terminate()
      server.handleUpgrade(request, socket, head, (client) => join(client, upstream))
    })
    upstream.once("unexpected-response", (_, from) => {
      if (!decide()) return
      to.answered(target)
      handshakes--
      relayRefusal(from, request, socket)
    })
    upstream.on("error", () => {
      if (!decide()) return
      if (socket.destroyed) return void handshakes--
      to.failed(target)
      tried.add(target)
      connect(to, tried, request, socket, head)
    })
  }

  const removeReader = Counters.addGaugeReader(Metrics.streams, () => pairs.size)
  return {
    forward: (to, request, socket, head) => {
      socket.on("error", () => socket.destroy())
      if (request.headers[ForwardedHeaders.forwardedBy] !== undefined) {
        return WebSockets.refuse(request, socket, forwardingLoop)
      }
      if (pairs.size + handshakes >= limits.socketsMax) return WebSockets.refuse(request, socket, unavailable())
      handshakes++
      connect(to, new Set(), request, socket, head)
    },
    drain: Effect.flatMap(
      forEachPair(askToReconnect),
      () => pairs.size === 0 ? Effect.void : Effect.delay(forEachPair(terminate), closeMillis)
    ),
    close: () => {
      clearInterval(timer)
      removeReader()
      pairs.forEach(terminate)
    },
    size: () => pairs.size
  }
}
