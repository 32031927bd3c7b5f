/**
 * Admits a connection between members only if the peer proves the cluster's secret (`Handshake.ts`). Processes of 0.10
 * cannot, so connections without a proof are allowed for as long as one of them runs.
 */
import * as NodeSocket from "@effect/platform-node/NodeSocket"
import * as Logs from "@rookery/observe/Logs"
import * as MemberSecret from "@rookery/store/cluster/MemberSecret"
import { FeatureLevelStore, freshMillis } from "@rookery/store/releases/FeatureLevelStore"
import { Context, Effect, Layer, Option, Schedule } from "effect"
import { RpcSerialization } from "effect/rpc"
import { SocketServer } from "effect/socket"
import type { Socket } from "node:net"
import * as Handshake from "./Handshake.ts"

/** A caller of 0.10 may be silent until its first ping, after 5 s. */
const HANDSHAKE_LIMIT_MS = 10_000
const LOG_INTERVAL_MS = 60_000

const make = Effect.gen(function*() {
  const handshake = Handshake.make(yield* MemberSecret.obtain, yield* RpcSerialization.RpcSerialization)
  const allCanProve = (yield* FeatureLevelStore.make).allHere("memberProof")
  // The cached level may be from before a rollback started its first process. So a yes is checked once more.
  const isRequired = Effect.flatMap(
    allCanProve,
    (can) => can ? Effect.delay(allCanProve, freshMillis + 100) : Effect.succeed(false)
  )
  /** Without the database, connections that were admitted stay, and no new ones are. */
  const closeOnceRequired = (socket: Socket) =>
    Effect.orElseSucceed(isRequired, () => false).pipe(
      Effect.repeat({ until: Boolean, schedule: Schedule.spaced(freshMillis) }),
      Effect.andThen(Effect.sync(() => socket.destroy()))
    )

  let loggedAt = Number.NEGATIVE_INFINITY
  const logRefusal = (peer: string | undefined, proof: Handshake.Proof) => {
    if (performance.now() - loggedAt < LOG_INTERVAL_MS) return Effect.void
    loggedAt = performance.now()
    return Effect.annotateLogs(Effect.logWarning(Logs.names.memberRefused), { peer, proof })
  }

  /** Returns whether the connection may be used until the scope closes. If not, it is closed. */
  const admit = (side: keyof typeof handshake) => (socket: Socket, address: string) =>
    Effect.gen(function*() {
      const peer = socket.remoteAddress
      const proof = yield* Effect.tryPromise(() => handshake[side](socket, address))
      if (proof === "right") return true
      if (proof === "wrong" || (yield* isRequired)) return yield* Effect.as(logRefusal(peer, proof), false)
      yield* Effect.forkScoped(closeOnceRequired(socket))
      return !socket.destroyed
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
        run: (handler) =>
          server.run((socket) => Effect.scoped(Effect.when(Effect.suspend(() => handler(socket)), isAdmitted)))
      })
    })
  )
