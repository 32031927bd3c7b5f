/** Takes the messages of the delivery queues to the timeline shards: directly on this runner, otherwise to their actors. */
import type * as RunnerMessages from "@rookery/fanout/RunnerMessages"
import type { CallError } from "@rookery/protocol/Errors"
import { type Cause, Effect } from "effect"
import type { ActorClients } from "../ActorClients.ts"
import type { Runtime } from "../Runtime.ts"
import * as RunnerDeliveries from "../timelines/RunnerDeliveries.ts"

type Needs = RunnerDeliveries.Needs & ActorClients & Pick<Runtime, "token">

type SendError = CallError | Cause.UnknownError

export const make = (runner: Needs, timeoutMillis: number): Required<Omit<RunnerMessages.Options, "runFork">> => {
  const { actors, directory, guard, shards, token } = runner
  const actorOf = (shard: number) => actors.timelineShard(directory.timelineShardId(shard))
  const isLocal = (shard: number): boolean => shards.has(shard) && directory.holdsLock(shard) && guard.trusted()
  return {
    isLocal,
    sendToRunner: (shard, batches): Effect.Effect<RunnerMessages.RunnerAnswer, SendError> =>
      isLocal(shard)
        ? Effect.map(RunnerDeliveries.receiveInSlices(runner, batches), (statuses) => ({ runner: token, statuses }))
        : Effect.timeout(actorOf(shard).DeliverToRunner({ batches }), timeoutMillis)
  }
}
