/** WebSocket streams: upgrade, messages and close. */
import * as RoundTrip from "@rookery/domain/instance/RoundTrip"
import * as Slices from "@rookery/domain/structures/Slices"
import type { InstanceStore } from "@rookery/store/instance/InstanceStore"
import { Cause, Effect, Exit } from "effect"
import type { IncomingMessage } from "node:http"
import type { Duplex } from "node:stream"
import { type RawData, type WebSocket, WebSocketServer } from "ws"
import { badRequest, unauthorized, unavailable } from "../../http/Errors.ts"
import type { RequestForwarder } from "../../http/RequestForwarder.ts"
import { open } from "../../http/Route.ts"
import * as RequestLog from "../../http/telemetry/RequestLog.ts"
import * as Client from "./Client.ts"
import * as ClientMessages from "./ClientMessages.ts"
import * as People from "./People.ts"
import * as StreamRequest from "./StreamRequest.ts"
import * as Streams from "./Streams.ts"

/** Longest message from a client, in bytes. */
const messageBytesMax = 4_096

const makeServer = () =>
  new WebSocketServer({
    noServer: true,
    clientTracking: false,
    perMessageDeflate: false,
    maxPayload: messageBytesMax,
    // Only whole messages are counted, so one must not consist of thousands of empty pieces.
    maxFragments: 16,
    // Browsers close the connection unless the answer repeats a subprotocol that they offered.
    handleProtocols: (protocols) => protocols.values().next().value ?? false
  })

type Refusable = Parameters<typeof StreamRequest.refusal>[0]

const refusalOf = (cause: Cause.Cause<Refusable>): Refusable => {
  const error = Cause.findErrorOption(cause)
  return error._tag === "Some" ? error.value : badRequest("The request could not be read")
}

/**
 * Answers with an error instead of an upgrade. Reads and discards what else the client sends: unread data would keep
 * the connection open.
 */
export const refuse = (request: IncomingMessage, socket: Duplex, error: Refusable): void => {
  RequestLog.end(request, StreamRequest.toApiError(error).status)
  socket.resume()
  socket.end(StreamRequest.refusal(error, request), () => socket.destroy())
}

export interface WebSocketDeps {
  readonly clients: Streams.Streams
  readonly authorize: StreamRequest.AuthorizeStream
  readonly forwarder: Pick<RequestForwarder, "locate" | "tryForwardUpgrade">
  readonly isDoctorKey: InstanceStore["Service"]["isDoctorKey"]
  readonly run: (
    effect: Effect.Effect<void, Refusable>,
    options: { onExit: (exit: Exit.Exit<void, Refusable>) => void }
  ) => unknown
}

/** A closure in its place would keep the upgrade request in memory for as long as the stream is open. */
function destroySocket(this: Duplex): void {
  this.destroy()
}

/** Makes the server's listener for upgrades. */
export const onUpgrade = ({ authorize, clients, forwarder, isDoctorKey, run }: WebSocketDeps) => {
  const server = makeServer()
  RequestLog.watchUpgrades(server)
  const { bursts, people } = clients

  // All sockets share these functions. With closures an idle socket would take twice the memory.
  function onMessage(this: WebSocket, data: RawData, isBinary: boolean): void {
    const client = Client.ofSocket(this)
    if (client === undefined || !Client.countMessage(client) || isBinary) return
    ClientMessages.receive(clients, client, data.toString())
  }
  function onPing(this: WebSocket): void {
    const client = Client.ofSocket(this)
    if (client !== undefined) Client.countMessage(client)
  }
  function onPong(this: WebSocket): void {
    const client = Client.ofSocket(this)
    if (client !== undefined && Client.countMessage(client)) client.alive = true
  }
  // When a proxy restarts, all its connections end in one turn of the event loop. They do not wait for idle time,
  // since the new connections need their file descriptors.
  const destroySoon = Slices.makeQueue((connection: Duplex) => connection.destroy())
  function onEnd(this: Duplex): void {
    destroySoon(this)
  }
  function onClose(this: WebSocket): void {
    const client = Client.ofSocket(this)
    if (client !== undefined) bursts.close(() => Streams.leave(clients, client))
  }
  function onError(this: WebSocket): void {
    this.terminate()
  }

  const enter = (
    socket: WebSocket,
    connection: Duplex,
    person: People.Person,
    { identity, ownKinds, stream, tag }: StreamRequest.Admitted
  ): void => {
    const client = Streams.enter(clients, socket, person, identity, undefined, connection, ownKinds)
    socket.on("message", onMessage)
    socket.on("ping", onPing)
    socket.on("pong", onPong)
    socket.on("close", onClose)
    socket.on("error", onError)
    // `ws` would close the connection at once. It cleans up after `close` just as well.
    connection.removeAllListeners("end").on("end", onEnd)
    if (stream !== undefined) ClientMessages.start(clients, client, stream, tag)
  }

  /** Opens the stream once the person's shard knows that they are connected, so that no later event is missed. */
  const admit = (request: IncomingMessage, socket: Duplex, head: Buffer): Effect.Effect<void, Refusable> =>
    Effect.flatMap(StreamRequest.admit(authorize, clients.lists, request), (admitted) => {
      const person = People.beginEntering(people, admitted.identity.account!)
      const connected = Streams.hasTooMany(clients, person)
        ? Effect.fail(Streams.tooMany)
        : Effect.andThen(
          clients.events.connect(person),
          Effect.sync(() =>
            server.handleUpgrade(request, socket, head, (webSocket) => enter(webSocket, socket, person, admitted))
          )
        )
      return connected.pipe(
        Effect.ensuring(
          Effect.suspend(() => People.endEntering(people, person) ? clients.events.disconnect(person) : Effect.void)
        )
      )
    })

  /** `rookery doctor` gets a WebSocket that closes at once. That shows whether a proxy lets it through. */
  const admitDoctor = Effect.fnUntraced(function*(request: IncomingMessage, socket: Duplex, head: Buffer) {
    yield* authorize(request, open, {})
    const key = String(request.headers[RoundTrip.keyHeader])
    if (!(yield* isDoctorKey(key))) return yield* Effect.fail(unauthorized())
    server.handleUpgrade(request, socket, head, (webSocket) => webSocket.on("error", onError).close())
  })

  // The library finds errors in the handshake late, and would answer them in its own format.
  server.on(
    "wsClientError",
    (error: Error, socket: Duplex, request: IncomingMessage) => refuse(request, socket, badRequest(error.message))
  )

  const upgrade = (request: IncomingMessage, socket: Duplex, head: Buffer): void => {
    // The client may have given up while it waited.
    if (!socket.readable) return void socket.destroy()
    if (!clients.isClosed && forwarder.tryForwardUpgrade(request, socket, head)) return
    if (clients.isClosed || Streams.isFull(clients)) return refuse(request, socket, unavailable())
    clients.entering++
    run((RoundTrip.keyHeader in request.headers ? admitDoctor : admit)(request, socket, head), {
      onExit: (exit) => {
        clients.entering--
        if (Exit.isFailure(exit)) refuse(request, socket, refusalOf(exit.cause))
      }
    })
  }

  return (request: IncomingMessage, socket: Duplex, head: Buffer): void => {
    socket.on("error", destroySocket)
    const locating = forwarder.locate?.(request)
    const upgradeSoon = (): void => {
      if (!bursts.open(request, () => upgrade(request, socket, head))) refuse(request, socket, unavailable())
    }
    if (locating === undefined) upgradeSoon()
    else void locating.then(upgradeSoon)
  }
}
