/** Node's HTTP server with limits. When it stops, active requests may finish. */
import * as Jobs from "@rookery/observe/Jobs"
import { Effect, Schema, type Scope } from "effect"
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http"
import type { AddressInfo, Server as Listener, Socket } from "node:net"
import type { Peers } from "../admission/Peers.ts"
import type { FrontLimits } from "../Settings.ts"
import { noAccess } from "./Errors.ts"
import { bytesPerMilli } from "./input/Spool.ts"
import * as Listeners from "./Listeners.ts"
import type { RequestHandler } from "./RequestHandler.ts"
import * as SecurityHeaders from "./SecurityHeaders.ts"
import * as RequestId from "./telemetry/RequestId.ts"
import type * as RequestLog from "./telemetry/RequestLog.ts"
import * as Writer from "./Writer.ts"

/** The server cannot listen on this address. */
export class ListenError extends Schema.TaggedError<ListenError>()("ListenError", {
  host: Schema.String,
  port: Schema.Int,
  cause: Schema.Defect()
}) {}

export interface Listening {
  readonly server: Server
  readonly host: string
  readonly port: number
}

const sweepMillis = 250
const idleSweepMillis = 50

type OnRequest = (request: IncomingMessage, response: ServerResponse) => void

/** Property of a socket that counts its requests that wait for an earlier one. */
const waitingKey = Symbol("waiting")

/**
 * Answers the requests of one connection one after the other. Otherwise a client that sends hundreds of requests and
 * reads no answers would fill the memory. Closes the connection if more than `waitingMax` requests wait.
 */
const inTurn = (waitingMax: number, onRequest: OnRequest): OnRequest => (request, response) => {
  // Node sets the socket of a response when the previous response has been sent.
  if (response.socket !== null) return onRequest(request, response)
  const socket = request.socket as Socket & { [waitingKey]?: number }
  const waiting = (socket[waitingKey] ?? 0) + 1
  if (waiting > waitingMax) return void socket.destroy()
  socket[waitingKey] = waiting
  response.once("socket", () => {
    socket[waitingKey]--
    // The previous request must first run its own listeners.
    process.nextTick(onRequest, request, response)
  })
}

type OnIncoming = (request: IncomingMessage, keepAlive: boolean) => number

/** Tells Node's HTTP parser to stop after this request. */
const stopParsing = 2

/**
 * Stops parsing when the connection was closed. Node would parse all other requests of the same piece of data, up to
 * hundreds, and answer nobody meanwhile. The parser is not part of Node's documented interface; without it, parsing
 * goes on as usual.
 */
const stopParsingWhenClosed = (socket: Socket): void => {
  const { parser } = socket as { parser?: { onIncoming?: OnIncoming } }
  const onIncoming = parser?.onIncoming
  if (parser === undefined || onIncoming === undefined) return
  parser.onIncoming = (request, keepAlive) => socket.destroyed ? stopParsing : onIncoming(request, keepAlive)
}

/** The open connections of each server. */
const connectionsOf = new WeakMap<Server, Set<Socket>>()

/**
 * Accepts up to `connectionsMax` connections, if `connect` returns true. Resets others before they get an HTTP parser.
 */
const admitConnections = (server: Server, connectionsMax: number, { connect, refuses }: Peers): void => {
  Listeners.refuseEarly(server, refuses)
  const connections = new Set<Socket>()
  connectionsOf.set(server, connections)
  const [onConnection] = server.listeners("connection") as [(this: Server, socket: Socket) => void]
  server.removeListener("connection", onConnection)
  server.on("connection", (socket: Socket) => {
    if (connections.size >= connectionsMax || !connect(socket)) return void socket.resetAndDestroy()
    connections.add(socket)
    socket.once("close", () => connections.delete(socket))
    onConnection.call(server, socket)
    stopParsingWhenClosed(socket)
  })
}

/**
 * Makes a server that does not listen yet. `takes` gets each request first. It returns true for those that it answers
 * itself: event streams. Requests that `isDenied` get status 403, also those for a WebSocket, unless they
 * are excepted. If `prepare` returns a promise, a request waits for it first, unless it asks for a WebSocket.
 */
export const make = (
  handle: Pick<RequestHandler, "errorPage" | "onRequest">,
  limits: FrontLimits,
  peers: Peers,
  takes: (request: IncomingMessage, response: ServerResponse) => boolean,
  record: RequestLog.Begin = (request) => RequestId.assign(request, false),
  isDenied: (request: IncomingMessage) => boolean = () => false,
  isExcepted: (request: IncomingMessage) => Promise<boolean> = () => Promise.resolve(false),
  prepare: (request: IncomingMessage) => Promise<unknown> | undefined = () => undefined
): Server => {
  const answer: OnRequest = (request, response) => {
    if (!takes(request, response)) handle.onRequest(request, response)
  }
  const deny: OnRequest = (request, response) => {
    const page = handle.errorPage?.(request, noAccess)
    if (page === undefined) refuse(response, 403, noAccess.error)
    else Writer.answer(response, page, request.method === "HEAD", ["connection", "close"])
  }
  const answerIfExcepted = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    if (!(await isExcepted(request))) deny(request, response)
    else if (!request.socket.destroyed) answer(request, response)
  }
  const answerUnlessDenied: OnRequest = (request, response) => {
    if (isDenied(request)) void answerIfExcepted(request, response)
    else answer(request, response)
  }
  const answerWhenPrepared: OnRequest = (request, response) => {
    const prepared = prepare(request)
    if (prepared === undefined) answerUnlessDenied(request, response)
    else void prepared.then(() => request.socket.destroyed || answerUnlessDenied(request, response))
  }
  const server = createServer(
    {
      noDelay: true,
      keepAlive: true,
      keepAliveTimeout: limits.keepAliveMillis,
      maxHeaderSize: limits.headerBytesMax,
      headersTimeout: limits.requestMillisMax,
      // This is the limit for the largest videos, with a slow thumbnail. RequestHandler has shorter ones.
      requestTimeout: 2 * Math.max(limits.requestMillisMax, limits.uploadMillisMax) +
        Math.ceil(limits.videoBytesMax / bytesPerMilli),
      connectionsCheckingInterval: 5_000,
      // Some clients offer HTTP/2 with every request (`Upgrade: h2c`) but accept an ordinary answer.
      shouldUpgradeCallback: (request) => request.headers.upgrade?.toLowerCase() === "websocket" && !isDenied(request),
      // We refuse requests without `Host` ourselves, since Node's answer has no body.
      requireHostHeader: false
    },
    inTurn(limits.pipelinedMax, (request, response) => {
      record(request, response)
      if (request.headers.host === undefined && request.httpVersion === "1.1") {
        refuse(response, 400, "The request has no Host")
      } else answerWhenPrepared(request, response)
    })
  )
  // Node would drop further headers without an error. Their size is limited.
  server.maxHeadersCount = 0
  admitConnections(server, limits.connectionsMax, peers)
  // Closes connections without any traffic, such as those of clients that never read their answers. Longer than any
  // request may take.
  server.timeout = 2 * Math.max(limits.requestMillisMax, limits.uploadMillisMax)
  server.on("clientError", onClientError)
  server.on("checkExpectation", (request, response) => {
    record(request, response)
    refuse(response, 417, "The only supported expectation is 100-continue")
  })
  return server
}

/** Answers with an error. Closes the connection, since the body was not read. */
const refuse = (response: ServerResponse, status: number, error: string): void =>
  void response.setHeader(RequestId.header, RequestId.of(response.req))
    .writeHead(status, [
      ...SecurityHeaders.headers,
      "content-type",
      "application/json; charset=utf-8",
      "connection",
      "close"
    ])
    .end(JSON.stringify({ error }))

const onClientError = (error: NodeJS.ErrnoException, socket: Socket): void => {
  if (error.code === "ECONNRESET" || !socket.writable) {
    socket.destroy()
    return
  }
  // Destroy the socket after the answer, since the client may never close its side.
  const end = (status: number, reason: string) =>
    void socket.end(Writer.brokenRequest(status, reason), () => socket.destroy())
  if (error.code === "HPE_HEADER_OVERFLOW") end(431, "The headers are too large")
  else if (error.code === "ERR_HTTP_REQUEST_TIMEOUT") end(408, "The request came too slowly")
  else end(400, "The request is malformed")
}

/**
 * Listens until the scope closes. Then accepts no more connections, and waits up to `drainMillis` for active requests.
 */
export const listen = (
  server: Server,
  handle: RequestHandler,
  host: string,
  port: number,
  limits: FrontLimits
): Effect.Effect<Listening, ListenError, Scope.Scope> =>
  Effect.gen(function*() {
    yield* Effect.acquireRelease(
      Effect.mapError(Listeners.open(server, host, port), (cause) => new ListenError({ host, port, cause })),
      (listeners) => close(server, listeners, limits.drainMillis)
    )
    yield* Jobs.start(
      { name: "request-deadlines", everyMillis: sweepMillis, isDelayed: true },
      Effect.sync(handle.sweep)
    )
    const address = server.address() as AddressInfo
    return { server, host: address.address, port: address.port }
  })

/**
 * Closes connections without a request. Node does not count those that have never had one, such as a browser's spare
 * connection.
 */
const closeIdle = (server: Server): void => {
  server.closeIdleConnections()
  for (const socket of connectionsOf.get(server) ?? []) if (socket.bytesRead === 0) socket.destroy()
}

const close = (server: Server, listeners: ReadonlyArray<Listener>, drainMillis: number): Effect.Effect<void> =>
  Effect.callback<void>((resume) => {
    // A connection that is kept alive becomes idle when its last request has ended.
    const idle = setInterval(() => closeIdle(server), idleSweepMillis)
    const force = setTimeout(() => {
      server.closeAllConnections()
      // That leaves upgraded connections open. Stop anyway, whatever they wait for.
      resume(Effect.void)
    }, drainMillis)
    const done = () => {
      clearInterval(idle)
      clearTimeout(force)
      resume(Effect.void)
    }
    let open = listeners.length
    for (const listener of listeners) listener.close(() => --open === 0 && done())
    closeIdle(server)
  })
