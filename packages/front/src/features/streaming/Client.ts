/**
 * One open stream, as a WebSocket or as server-sent events: its account, and what it listens to. It is small, since
 * there are tens of thousands.
 */
import type { OwnKind } from "@rookery/domain/notifications/Notification"
import * as Metrics from "@rookery/observe/Metrics"
import type { ServerResponse } from "node:http"
import type { Duplex } from "node:stream"
import type { WebSocket } from "ws"
import type { Account } from "../auth/Identity.ts"
import type { Quirks } from "../phoneApps/Quirks.ts"
import * as Frames from "./Frames.ts"

export interface Client {
  readonly socket: WebSocket | ServerResponse
  /**
   * The connection under a WebSocket. Events are written to it directly, so that the header of a message is made once
   * for all clients. Without compression, `ws` holds nothing back that they could overtake.
   */
  readonly connection?: Duplex | undefined
  readonly account: Account
  readonly tokenHash: string
  readonly isWebApp: boolean
  /** The id of the person whose profile the web app shows. */
  profile?: string | undefined
  /** The app whose key or signed token opened it. */
  readonly app?: bigint | undefined
  readonly quirks?: Quirks | undefined
  /** Set if its token can expire. */
  readonly hasEnded?: (() => boolean) | undefined
  /** Scopes that streams need, as far as the token has them. */
  readonly mayReadStatuses: boolean
  readonly mayReadNotifications: boolean
  /** The kinds of notifications that it gets besides Mastodon's. */
  readonly ownKinds?: ReadonlyArray<OwnKind> | undefined
  /** Further ones, from the last `subscribe` message that had `supported_types`. */
  subscribedKinds?: ReadonlyArray<OwnKind> | undefined
  /** Keys of its streams (Subscriptions.ts); most have one. */
  streams: string | ReadonlyArray<string>
  /** For keys of its streams that differ from `StreamNames.asSpelled`: that form, by which it recognizes their events. */
  spellings?: Map<string, string> | undefined
  /** Whether the client answered, or read what we wrote, since the last sweep. */
  alive: boolean
  /** Messages, pings and pongs of a WebSocket since the last sweep. */
  messages: number
  /**
   * Only for resumable streams: called instead of sending an event of home or a notification. The stream then reads
   * new events from the store.
   */
  readonly wake: (() => void) | undefined
}

/** Close codes. Clients reconnect after all of them but `policy`. */
export const closeCodes = { goingAway: 1001, policy: 1008, restart: 1012, tryAgainLater: 1013 } as const

/** Property of a socket that holds its client. It saves a closure for each listener. */
const clientKey = Symbol("client")

type BoundSocket = Client["socket"] & { [clientKey]?: Client }

export const bindSocket = (client: Client): void => {
  ;(client.socket as BoundSocket)[clientKey] = client
}

export const ofSocket = (socket: Client["socket"]): Client | undefined => (socket as BoundSocket)[clientKey]

const isWebSocket = (socket: Client["socket"]): socket is WebSocket => "ping" in socket

export const isOpen = (socket: Client["socket"]): boolean =>
  isWebSocket(socket) ? socket.readyState === socket.OPEN : !socket.destroyed && !socket.writableEnded

const buffered = (socket: Client["socket"]): number =>
  isWebSocket(socket) ? socket.bufferedAmount : socket.writableLength

const text = { binary: false } as const

/** Whether to write an event now. Closes the stream if the client does not read, instead of waiting. */
const accepts = (client: Client, bufferMax: number): boolean => {
  if (!isOpen(client.socket)) return false
  if (buffered(client.socket) > bufferMax) {
    drop(client, closeCodes.tryAgainLater, "slow")
    return false
  }
  Metrics.streamEvents.value++
  return true
}

/** Sends a frame of one stream. */
export const send = (client: Client, shared: Frames.Frame, stream: string, bufferMax: number): void => {
  if (!accepts(client, bufferMax)) return
  const frame = client.quirks === undefined ? shared : Frames.withQuirks(shared, client.quirks)
  const { connection, socket } = client
  const spelled = client.spellings?.get(stream) ?? stream
  if (connection !== undefined) connection.write(Frames.wireMessage(frame, spelled))
  else if (isWebSocket(socket)) socket.send(Frames.message(frame, spelled), text)
  else socket.write(client.wake === undefined ? Frames.serverSent(frame) : Frames.watched(frame, stream))
}

/** Answers a message from the client. */
export const answer = (client: Client, message: string, bufferMax: number): void => {
  if (!accepts(client, bufferMax)) return
  if (isWebSocket(client.socket)) client.socket.send(message, text)
  else client.socket.write(message)
}

/** Ends a connection that should have closed by now. */
export const endIfClosing = (client: Client): void => {
  if (client.alive) return
  const { socket } = client
  if (isWebSocket(socket) ? socket.readyState === socket.CLOSING : socket.writableEnded && !socket.destroyed) {
    terminate(client)
  }
}

/** Closes the stream, with a code if it is a WebSocket. If the client does not answer, a sweep ends the connection. */
export const drop = (client: Client, code: number, reason: string): void => {
  const { socket } = client
  if (!isOpen(socket)) return
  client.alive = false
  if (isWebSocket(socket)) socket.close(code, reason)
  // Unread events would keep the connection of a slow reader open.
  else if (reason === "slow") socket.destroy()
  else socket.end()
  Metrics.streamsDropped.at(reason).value++
}

/** Closes a stream whose signed token or key is no longer valid. */
export const dropIfEnded = (client: Client): void => {
  if (client.hasEnded?.() === true) drop(client, closeCodes.policy, "expired")
}

export const terminate = (client: Client): void => {
  if (isWebSocket(client.socket)) client.socket.terminate()
  else client.socket.destroy()
}

/**
 * Maximum number of messages and pings between two sweeps. Normal clients send a few at the start, and then some pings.
 */
const messagesMax = 500

/** Counts `count` messages, pings or pongs. Returns false, and closes the stream, if the client sends too many. */
export const countMessage = (client: Client, count = 1): boolean => {
  client.messages += count
  if (client.messages <= messagesMax) return true
  // A closing socket is still read. So cut off a client that goes on sending.
  if (client.messages > 2 * messagesMax) terminate(client)
  else drop(client, closeCodes.policy, "too many messages")
  return false
}

/** Pings the client. Ends it if it has not answered the last ping. */
export const check = (client: Client): void => {
  const { socket } = client
  client.messages = 0
  if (!client.alive) {
    Metrics.streamsDropped.at("idle").value++
    return terminate(client)
  }
  if (isWebSocket(socket)) {
    client.alive = false
    socket.ping()
    return
  }
  // Everything written at the last sweep must be sent by now. If not, the next sweep ends the client.
  client.alive = socket.writableLength === 0
  if (client.alive && isOpen(socket)) socket.write(Frames.heartbeat)
}
