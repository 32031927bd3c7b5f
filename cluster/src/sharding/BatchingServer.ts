/**
 * A TCP server that sends all answers of one turn of the event loop together. One group commit can finish hundreds of
 * calls at once.
 */
import * as NodeSocket from "@effect/platform-node/NodeSocket"
import * as NodeSocketServer from "@effect/platform-node/NodeSocketServer"
import { Effect, Layer, Option } from "effect"
import { SocketServer } from "effect/socket"
import { batchWrites } from "./BatchWrites.ts"

export interface Address {
  readonly host: string
  /** 0 picks a free port. */
  readonly port: number
}

/** Effect provides the connection as a service to its handler. */
const withBatchedWrites = Effect.map(Effect.serviceOption(NodeSocket.NetSocket), Option.map(batchWrites))

/** Nagle's algorithm is off, so that batches leave at once. */
export const layer = ({ host, port }: Address) =>
  Layer.effect(
    SocketServer.SocketServer,
    Effect.map(NodeSocketServer.make({ host, port, noDelay: true }), (server) =>
      SocketServer.SocketServer.of({
        ...server,
        run: (handler) => server.run((socket) => Effect.andThen(withBatchedWrites, handler(socket)))
      }))
  )
