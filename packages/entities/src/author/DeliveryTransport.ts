/** Takes the messages of the delivery queues to the timeline shards: directly on this runner, otherwise to their actors. */
import type * as RunnerMessages from "@rookery/fanout/RunnerMessages"
import type { CallError } from "@rookery/protocol/Errors"
import { type Cause, Effect } from "effect"
import type { ActorClients } from "../ActorClients.ts"
import type { Runtime } from "../Runtime.ts"
import * as RunnerDeliveries from "../timelines/RunnerDeliveries.ts"

type Needs = RunnerDeliveries.Needs & ActorClients & Pick<Runtime, "token">

type SendError = CallError | Cause.UnknownError

/**
 * Effect reports an unknown kind of message as a defect without a type of its own. After any other defect the fallback
 * does no harm, since deliveries may be repeated.
 */
const unknownMessage = (defect: unknown) =>
  Effect.as(
    Effect.logDebug("a runner did not take deliveries for several shards; each gets its own", defect),
    undefined
  )

export const make = (runner: Needs, timeoutMillis: number): Required<Omit<RunnerMessages.Options, "runFork">> => {
  const { actors, directory, guard, shards, token } = runner
  const actorOf = (shard: number) => actors.timelineShard(directory.timelineShardId(shard))
  const isLocal = (shard: number): boolean => shards.has(shard) && directory.holdsLock(shard) && guard.trusted()
  return {
    isLocal,
    send: (shard, batch) => Effect.timeout(actorOf(shard).Deliver({ batch }), timeoutMillis),
    sendToRunner: (shard, batches): Effect.Effect<RunnerMessages.RunnerAnswer | undefined, SendError> =>
      isLocal(shard)
        ? Effect.map(RunnerDeliveries.receiveInSlices(runner, batches), (statuses) => ({ runner: token, statuses }))
        : actorOf(shard).DeliverToRunner({ batches }).pipe(
          Effect.catchDefect(unknownMessage),
          Effect.timeout(timeoutMillis)
        )
  }
}
