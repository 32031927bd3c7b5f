/** Admits a connection between members only if the peer proves the cluster's secret (`Handshake.ts`). */
import * as NodeSocket from "@effect/platform-node/NodeSocket"
import * as Logs from "@rookery/observe/Logs"
import * as MemberSecret from "@rookery/store/cluster/MemberSecret"
import { Context, Effect, Layer, Option } from "effect"
import { RpcSerialization } from "effect/rpc"
import { SocketServer } from "effect/socket"
import type { Socket } from "node:net"
import * as Handshake from "./Handshake.ts"

const HANDSHAKE_LIMIT_MS = 10_000
const LOG_INTERVAL_MS = 60_000

const make = Effect.gen(function*() {
  const handshake = Handshake.make(yield* MemberSecret.obtain, yield* RpcSerialization.RpcSerialization)

  let loggedAt = Number.NEGATIVE_INFINITY
  const logRefusal = (peer: string | undefined) => {
    if (performance.now() - loggedAt < LOG_INTERVAL_MS) return Effect.void
    loggedAt = performance.now()
    return Effect.annotateLogs(Effect.logWarning(Logs.names.memberRefused), { peer })
  }

  /** Returns whether the connection may be used. If not, it is closed. */
  const admit = (side: keyof typeof handshake) => (socket: Socket, address: string) =>
    Effect.gen(function*() {
      const peer = socket.remoteAddress
      const isProved = yield* Effect.tryPromise(() => handshake[side](socket, address))
      if (!isProved) yield* logRefusal(peer)
      return isProved
    }).pipe(
      Effect.timeout(HANDSHAKE_LIMIT_MS),
      // Connections that end early are usual: `RunnerProbe` makes them.
      Effect.orElseSucceed(() => false),
      Effect.onInterrupt(() => Effect.sync(() => socket.destroy())),
      Effect.tap((isAdmitted) => isAdmitted ? Effect.void : Effect.sync(() => socket.destroy()))
    )

  return { admitOutgoing: admit("asCaller"), admitIncoming: admit("asListener") }
})

export class MemberProof extends Context.Service<MemberProof>()("rookery/cluster/MemberProof", { make }) {}

export const layer = Layer.effect(MemberProof, make)

/** Replaces the socket server with one that passes on only admitted connections. `address` is this member's name. */
export const layerServer = (address: string) =>
  Layer.effect(
    SocketServer.SocketServer,
    Effect.gen(function*() {
      const server = yield* SocketServer.SocketServer
      const { admitIncoming } = yield* MemberProof
      // Effect provides the connection as a service to its handler.
      const isAdmitted = Effect.flatMap(
        Effect.serviceOption(NodeSocket.NetSocket),
        (connection) => admitIncoming(Option.getOrThrow(connection), address)
      )
      return SocketServer.SocketServer.of({
        ...server,
        run: (handler) => server.run((socket) => Effect.when(Effect.suspend(() => handler(socket)), isAdmitted))
      })
    })
  )
