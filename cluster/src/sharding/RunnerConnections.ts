/**
 * The connections of a member to runners.
 *
 * When a runner loses its shards, Effect sends new messages elsewhere, but still waits for earlier ones. If the runner
 * hangs, they block their queues and event channels until it continues. So this module closes those connections, and
 * Effect sends the messages to the new owners.
 */
import * as NodeSocket from "@effect/platform-node/NodeSocket"
import { Effect, Equal, Layer } from "effect"
import { type RunnerAddress, Runners, RunnerStorage } from "effect/cluster"
import { constVoid } from "effect/Function"
import { RpcClient, RpcSerialization } from "effect/rpc"
import { Socket } from "effect/socket"
import { once } from "node:events"
import { connect } from "node:net"
import { MemberProof } from "./MemberProof.ts"
import * as RunnerProbe from "./RunnerProbe.ts"

const OPEN_LIMIT_MS = 1000
/** A runner that has left the cluster may finish its answers if it answers a ping within this time. */
const PING_LIMIT_MS = 500

/** The open connections, each with the means to close it. */
type Connections = Map<AbortController, RunnerAddress.RunnerAddress>

const cannotOpen = (cause: unknown) =>
  new Socket.SocketError({ reason: new Socket.SocketOpenError({ kind: "Unknown", cause }) })

/** The handshake has a longer time limit of its own, since a runner that pauses must not count as unreachable. */
const open = Effect.fnUntraced(
  function*(address: RunnerAddress.RunnerAddress, signal: AbortSignal, proof: MemberProof["Service"]) {
    const socket = yield* Effect.acquireRelease(
      // An error also closes the socket, which the handshake and Effect's reader notice.
      Effect.sync(() =>
        connect({ host: address.host, port: address.port, noDelay: true, signal }).on("error", constVoid)
      ),
      (opened) => Effect.sync(() => opened.connecting ? opened.destroy() : opened.destroySoon())
    )
    yield* Effect.tryPromise({ try: () => once(socket, "connect"), catch: cannotOpen }).pipe(
      Effect.timeoutOrElse({
        duration: OPEN_LIMIT_MS,
        orElse: () => Effect.fail(cannotOpen(new Error("the connection timed out")))
      })
    )
    if (yield* proof.admitOutgoing(socket, RunnerProbe.nameOf(address))) return socket
    return yield* cannotOpen(new Error("the runner did not prove the cluster's secret"))
  }
)

export const makeProtocol = (connections: Connections) =>
  Effect.zipWith(
    RpcSerialization.RpcSerialization,
    MemberProof,
    (serialization, proof) =>
      Runners.RpcClientProtocol.of({
        codecFor: serialization.codecFor,
        make: Effect.fnUntraced(function*(address: RunnerAddress.RunnerAddress) {
          const closer = new AbortController()
          yield* Effect.acquireRelease(
            Effect.sync(() => connections.set(closer, address)),
            () => Effect.sync(() => connections.delete(closer))
          )
          const socket = yield* NodeSocket.fromDuplex(open(address, closer.signal, proof))
          return yield* RpcClient.makeProtocolSocket().pipe(
            Effect.provideService(Socket.Socket, socket),
            Effect.provideService(RpcClient.ConnectionHooks, {
              onConnect: Effect.void,
              onDisconnect: RunnerProbe.suspect
            }),
            Effect.provideService(RpcSerialization.RpcSerialization, serialization)
          )
        }, Effect.orDie)
      })
  )

/** Replaces `Runners.layerRpc`. */
export const layer = Layer.unwrap(Effect.sync(() => {
  const connections: Connections = new Map()
  const closing = Effect.gen(function*() {
    const runners = yield* Runners.Runners
    const storage = yield* RunnerStorage.RunnerStorage
    const onRunnerUnavailable = Effect.fnUntraced(function*(address: RunnerAddress.RunnerAddress) {
      // Effect also calls this when only the runner's weight has changed.
      const members = yield* Effect.orElseSucceed(storage.getRunners, () => [])
      if (members.some(([member, healthy]) => healthy && Equal.equals(member.address, address))) return
      const closers = [...connections].flatMap(([closer, to]) => Equal.equals(to, address) ? [closer] : [])
      // After this, new messages use a new connection, and the old ones close when nobody waits for them.
      yield* runners.onRunnerUnavailable(address)
      if (!closers.some((closer) => connections.has(closer))) return
      if (yield* Effect.isSuccess(Effect.timeout(runners.ping(address), PING_LIMIT_MS))) return
      for (const closer of closers) closer.abort()
    })
    return Runners.Runners.of({ ...runners, onRunnerUnavailable })
  })
  return Layer.effect(Runners.Runners, closing).pipe(
    Layer.provide(Runners.layerRpc),
    Layer.provide(Layer.effect(Runners.RpcClientProtocol, makeProtocol(connections)))
  )
}))
