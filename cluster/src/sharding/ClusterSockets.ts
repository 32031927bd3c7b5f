/**
 * Connects a member to a real cluster: shards are spread over processes that talk through TCP sockets.
 *
 * It is built like `NodeClusterSocket.layer`, with six differences that have no options there:
 * - Nagle's algorithm is off on both sides. With it, a stream of single items took 86 ms an item.
 * - Both sides of a connection prove the cluster's secret (`MemberProof`).
 * - Each member has a unique machine number.
 * - `RunnerProbe` detects dead runners.
 * - `Handover` moves shards with short pauses.
 * - `FencedWrites` revokes a write before it is repeated.
 *
 * Messages are not stored. What must not be lost is in the outbox.
 */
import { Effect, type Latch, Layer } from "effect"
import {
  MessageStorage,
  RunnerAddress,
  type Runners,
  RunnerServer,
  type RunnerStorage,
  ShardingConfig
} from "effect/cluster"
import { RpcSerialization, RpcServer } from "effect/rpc"
import { SocketServer } from "effect/socket"
import { closesWithin } from "../dependencies/ClosesWithin.ts"
import { CannotListen } from "../programs/ListenError.ts"
import * as BatchingServer from "./BatchingServer.ts"
import * as FairScheduler from "./FairScheduler.ts"
import * as FencedWrites from "./FencedWrites.ts"
import * as GuardedRunners from "./GuardedRunners.ts"
import * as Handover from "./Handover.ts"
import * as LostShards from "./LostShards.ts"
import * as MemberProof from "./MemberProof.ts"
import * as MemberStorage from "./MemberStorage.ts"
import * as ReadOnlyShards from "./ReadOnlyShards.ts"
import * as RunnerConnections from "./RunnerConnections.ts"
import * as RunnerProbe from "./RunnerProbe.ts"
import * as RunnerWeights from "./RunnerWeights.ts"
import { clusterConfig, type Knobs, type Member } from "./ShardingSettings.ts"

/** On closing, the server waits for its peers. One of them may be a paused process. */
const CLOSE_LIMIT_MS = 2000

/**
 * Needs a migrated database, and uses a `Bus` if there is one. `registered` opens when the process may send messages. Wait
 * for it before serving clients.
 */
export const layer = (knobs: Knobs, member: Member, registered: Latch.Latch) => {
  const address = RunnerAddress.make(member.host, member.port)
  const host = member.listenHost ?? member.host
  const settings = { host: member.listenHost === undefined ? "RUNNER_HOST" : "RUNNER_LISTEN_HOST", port: "RUNNER_PORT" }
  const listening = BatchingServer.layer({ host, port: member.port }).pipe(
    Layer.catch((error) =>
      Layer.effect(
        SocketServer.SocketServer,
        Effect.fail(new CannotListen({ host, port: member.port, settings, error }))
      )
    )
  )
  const server = RunnerServer.layer.pipe(
    Layer.provide(RpcServer.layerProtocolSocketServer),
    Layer.provide(MemberProof.layerServer(RunnerProbe.nameOf(address)))
  )
  const watch = member.holdsShards ? RunnerProbe.layerWatch(address) : Layer.empty
  // Runners repeat their messages from the outbox, and send one delivery at a time to each shard. So they need no
  // breakers.
  const guards: Layer.Layer<never, never, Runners.Runners | RunnerStorage.RunnerStorage> = member.holdsShards
    ? Layer.provide(LostShards.layer, ReadOnlyShards.layer(knobs))
    : GuardedRunners.layer(knobs)
  const sharding = FairScheduler.sharding.pipe(
    Layer.provide([Handover.layerClock, RunnerWeights.layer]),
    Layer.provide(guards)
  )
  return Layer.merge(closesWithin(server, CLOSE_LIMIT_MS), watch).pipe(
    Layer.provideMerge(Layer.provideMerge(sharding, Layer.provide(FencedWrites.layer, RunnerConnections.layer))),
    // Listen before registering: other members connect as soon as a member is registered.
    Layer.provide(closesWithin(listening, CLOSE_LIMIT_MS)),
    Layer.provide([RunnerProbe.layerHealth, MessageStorage.layerNoop, MemberProof.layer]),
    Layer.provideMerge(Layer.provide(Handover.layer(member.handoverMillis), MemberStorage.layer(registered))),
    Layer.provide(RpcSerialization.layerSchemaBinary()),
    Layer.provideMerge(ShardingConfig.layer(clusterConfig(knobs, member)))
  )
}
