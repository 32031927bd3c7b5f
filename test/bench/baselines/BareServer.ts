/**
 * A streaming server without Rookery, built like Mastodon's: `ws` on Node's HTTP server, and one Redis channel for each
 * stream. It parses each message and passes it on. It has no tokens, no rules and no viewer state, so it shows the
 * least that streaming can cost. It runs in a separate process.
 */
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { type WebSocket, WebSocketServer } from "ws"
import * as ChildServer from "../harness/ChildServer.ts"
import * as RedisSubscriber from "./RedisSubscriber.ts"

/** `main.ts` runs this server when it gets this name. */
export const bareChild = "child:bare"

interface Message {
  readonly stream: string
  readonly event: string
  readonly payload: unknown
}

/** Encodes an event as the client API describes it, with the payload as a string. Done once for all listeners. */
const encode = ({ event, payload, stream }: Message): Buffer =>
  Buffer.from(JSON.stringify({ stream: [stream], event, payload: JSON.stringify(payload) }))

const serve = (redisPort: number, onListening: (port: number) => void): void => {
  const listeners = new Map<string, Set<WebSocket>>()
  const redis = RedisSubscriber.open(redisPort, (channel, text) => {
    const frame = encode(JSON.parse(text) as Message)
    for (const socket of listeners.get(channel) ?? []) socket.send(frame, { binary: false })
  })
  const listen = (channel: string, socket: WebSocket): void => {
    const known = listeners.get(channel)
    if (known !== undefined) return void known.add(socket)
    listeners.set(channel, new Set([socket]))
    redis.subscribe(channel)
  }
  const webSockets = new WebSocketServer({ noServer: true, clientTracking: false, perMessageDeflate: false })
  const server = createServer({ noDelay: true })
  server.on("upgrade", (request, socket, head) =>
    webSockets.handleUpgrade(request, socket, head, (webSocket) => {
      webSocket.on("message", () => {})
      listen((request.url ?? "/").slice(1), webSocket)
    }))
  server.listen(
    { host: "127.0.0.1", port: 0, backlog: 1_024 },
    () => onListening((server.address() as AddressInfo).port)
  )
}

export const runBareChild = (): Promise<number> => ChildServer.serve(serve)

/** Starts the server until the scope ends. */
export const start = (redisPort: number, env: Readonly<Record<string, string>>) =>
  ChildServer.start(bareChild, redisPort, env)
