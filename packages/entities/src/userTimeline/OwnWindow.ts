/** How a `UserTimeline` changes its own window after a commit: directly, since both are on the same shard. */
import type { CallError } from "@rookery/protocol/Errors"
import { Effect } from "effect"
import type { ActorClients } from "../ActorClients.ts"
import type { Runtime } from "../Runtime.ts"
import { orUnavailable, unlessMoving } from "../Unavailability.ts"
import * as FollowChanges from "./FollowChanges.ts"
import type { ShardWindows } from "./ShardWindows.ts"
import type { TimelineMemory } from "./TimelineMemory.ts"

type Needs = Runtime & TimelineMemory & Pick<ActorClients, "directory">

/**
 * Fails while the shard moves. A shard that hosts nothing yet needs no change: a window that loads later reads the
 * change from Postgres.
 */
const change = <E>(
  runner: Needs,
  shardNo: number,
  apply: (shard: ShardWindows) => Effect.Effect<void, E>
): Effect.Effect<void, CallError> =>
  unlessMoving(
    runner.directory,
    shardNo,
    Effect.suspend(() => {
      const shard = runner.shards.get(shardNo)
      return shard === undefined
        ? Effect.void
        : Effect.timeout(orUnavailable(apply(shard)), runner.settings.messageTimeoutMillis)
    })
  )

export const changeFollow = (runner: Needs, shardNo: number, follow: FollowChanges.FollowChange) =>
  change(runner, shardNo, (shard) => FollowChanges.apply(runner, shard, runner.loader.newestOf, follow))

export const changeRelation = (runner: Needs, shardNo: number, relation: FollowChanges.RelationChange) =>
  change(runner, shardNo, (shard) => FollowChanges.applyRelation(runner, shard, runner.loader.newestOf, relation))
