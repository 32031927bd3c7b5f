/**
 * Connects a member to a real cluster: shards are spread over processes that talk through TCP sockets.
 *
 * It is built like `NodeClusterSocket.layer`, with three differences that have no options there:
 * - Nagle's algorithm is off on both sides. With it, a stream of single items took 86 ms an item.
 * - Each member has a unique machine number.
 * - `RunnerProbe` detects dead runners.
 *
 * Messages are not stored. What must not be lost is in the outbox.
 */
import * as NodeSocket from "@effect/platform-node/NodeSocket"
import { Effect, type Latch, Layer } from "effect"
import { MessageStorage, RunnerAddress, Runners, RunnerServer, type RunnerStorage, ShardingConfig } from "effect/cluster"
import { RpcClient, RpcSerialization, RpcServer } from "effect/rpc"
import { Socket, SocketServer } from "effect/socket"
import { closesWithin } from "./closesWithin.ts"
import * as FairScheduler from "./FairScheduler.ts"
import * as BatchingServer from "./BatchingServer.ts"
import * as GuardedRunners from "./GuardedRunners.ts"
import { CannotListen } from "./listenError.ts"
import * as MemberStorage from "./MemberStorage.ts"
import * as ReadOnlyShards from "./ReadOnlyShards.ts"
import * as RunnerProbe from "./RunnerProbe.ts"
import { type Knobs, type Member, clusterConfig } from "./shardingKnobs.ts"

const OPEN_LIMIT_MS = 1000
/** A client closes an idle connection after this time. Runners ping much more often. */
const IDLE_LIMIT_MS = 5500

const layerClientProtocol = Layer.effect(
  Runners.RpcClientProtocol,
  Effect.gen(function*() {
    const serialization = yield* RpcSerialization.RpcSerialization
    return {
      codecFor: serialization.codecFor,
      make: Effect.fnUntraced(function*(address: RunnerAddress.RunnerAddress) {
        const socket = yield* NodeSocket.makeNet({
          host: address.host,
          port: address.port,
          openTimeout: OPEN_LIMIT_MS,
          timeout: IDLE_LIMIT_MS,
          noDelay: true
        })
        return yield* RpcClient.makeProtocolSocket().pipe(
          Effect.provideService(Socket.Socket, socket),
          Effect.provideService(RpcSerialization.RpcSerialization, serialization)
        )
      }, Effect.orDie)
    }
  })
)

/** On closing, the server waits for its peers. One of them may be a paused process. */
const CLOSE_LIMIT_MS = 2000

/** Needs a `SqlClient`. `registered` opens when the process may send messages. Wait for it before serving clients. */
export const layer = (knobs: Knobs, member: Member, registered: Latch.Latch) => {
  const address = RunnerAddress.make(member.host, member.port)
  const host = member.listenHost ?? member.host
  const settings = { host: "RUNNER_HOST", port: "RUNNER_PORT" }
  const listening = BatchingServer.layer({ host, port: member.port }).pipe(
    Layer.catch((error) => Layer.effect(SocketServer.SocketServer, Effect.fail(new CannotListen({ host, port: member.port, settings, error }))))
  )
  const server = RunnerServer.layer.pipe(Layer.provide(RpcServer.layerProtocolSocketServer))
  const watch = member.holdsShards ? RunnerProbe.layerWatch(address) : Layer.empty
  // Runners repeat their messages from the outbox, and send one delivery at a time to each shard. So they need no breakers.
  const guards: Layer.Layer<never, never, Runners.Runners | RunnerStorage.RunnerStorage> =
    member.holdsShards ? ReadOnlyShards.layer(knobs) : GuardedRunners.layer(knobs)
  return Layer.merge(closesWithin(server, CLOSE_LIMIT_MS), watch).pipe(
    Layer.provideMerge(Layer.provideMerge(Layer.provide(FairScheduler.sharding, guards), Runners.layerRpc)),
    // Listen before registering: other members connect as soon as a member is registered.
    Layer.provide(closesWithin(listening, CLOSE_LIMIT_MS)),
    Layer.provide([layerClientProtocol, RunnerProbe.layerHealth, MessageStorage.layerNoop]),
    Layer.provideMerge(MemberStorage.layer(registered)),
    Layer.provide(RpcSerialization.layerSchemaBinary()),
    Layer.provideMerge(ShardingConfig.layer(clusterConfig(knobs, member)))
  )
}
