/** A client that sends all messages to one runner, as if it had an old list of shard owners. */
import type { Member } from "@rookery/cluster/local/LocalCluster"
import * as MemberProof from "@rookery/cluster/sharding/MemberProof"
import * as RunnerConnections from "@rookery/cluster/sharding/RunnerConnections"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Layer } from "effect"
import {
  MessageStorage,
  Runner,
  RunnerAddress,
  Runners,
  RunnerStorage,
  ShardingConfig,
  SocketRunner
} from "effect/cluster"
import { RpcSerialization } from "effect/rpc"

/** Uses a separate memo map. Otherwise Effect would share the sharding with the other members in this process. */
export const make = (member: Member) =>
  Effect.flatMap(Effect.scope, (scope) => Layer.buildWithMemoMap(layer(member), Layer.makeMemoMapUnsafe(), scope))

/** Sharding that sends every message to `member`. */
const layer = (member: Member) => {
  const runner = Runner.make({
    address: RunnerAddress.make("127.0.0.1", member.clusterPort),
    groups: ["default"],
    weight: 1
  })
  const alone = Layer.effect(
    RunnerStorage.RunnerStorage,
    Effect.tap(RunnerStorage.makeMemory, (storage) => storage.register(runner, true))
  )
  const protocol = Layer.effect(Runners.RpcClientProtocol, RunnerConnections.makeProtocol(new Map()))
  return SocketRunner.layerClientOnly.pipe(
    Layer.provide([Layer.provide(protocol, MemberProof.layer), MessageStorage.layerNoop, alone]),
    Layer.provide(RpcSerialization.layerSchemaBinary()),
    Layer.provideMerge(
      ShardingConfig.layer({ shardsPerGroup: TestCluster.shardsPerGroup, sendRetryInterval: "50 millis" })
    )
  )
}
