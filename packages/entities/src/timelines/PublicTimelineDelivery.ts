/** Delivers posts to public and hashtag timelines: to their caches on the shards, and to open streams on the fronts. */
import type { Bus } from "@rookery/bus/Bus"
import type { Post } from "@rookery/domain/posts/Post"
import * as PublicTimelines from "@rookery/domain/timelines/PublicTimelines"
import * as Batcher from "@rookery/protocol/Batcher"
import type { CallError } from "@rookery/protocol/Errors"
import type { ShardDirectory } from "@rookery/protocol/ShardDirectory"
import { Effect, type Scope } from "effect"
import type { Actors } from "../ActorClients.ts"
import * as Invalidations from "../Invalidations.ts"
import { Busy } from "../Unavailability.ts"
import * as PublicTimelineCache from "./PublicTimelineCache.ts"

/** One post for one shard. */
interface Delivery {
  readonly postId: bigint
  readonly topics: ReadonlyArray<string>
}

const batchMax = 256
const waitingMax = 65_536

export interface PublicTimelineDelivery {
  /** Adds a post to the cached timelines. Ends when every shard has it. Repeats are harmless. */
  readonly toCaches: (postId: bigint, timelines: ReadonlyArray<string>) => Effect.Effect<void, CallError | Busy>
  /** Adds a post to those of the timelines whose caches are on this runner. Returns the others. */
  readonly toLocalCaches: (postId: bigint, timelines: ReadonlyArray<string>) => ReadonlyArray<string>
  /** Sends the live event for a new post. Best effort. */
  readonly toStreams: (post: Post) => Effect.Effect<void>
}

/** `localCache` returns the cache of a shard on this runner. Such a cache gets posts without a message. */
export const make = (
  actors: Pick<Actors, "timelineShard">,
  directory: ShardDirectory,
  bus: Bus["Service"],
  timeoutMillis: number,
  localCache: (shard: number) => PublicTimelineCache.PublicTimelineCache | undefined,
  toStreams: PublicTimelineDelivery["toStreams"] = (post) => Invalidations.sendPostEvent(bus, "update", post)
): Effect.Effect<PublicTimelineDelivery, never, Scope.Scope> =>
  Effect.map(
    Batcher.makeKeyed<number, Delivery, void, CallError | Busy>({
      batchMax,
      limit: {
        waitingMax,
        full: () => new Busy({ message: "too many posts wait for the shard of a public timeline" })
      },
      send: (shard, posts) =>
        actors.timelineShard(directory.timelineShardId(shard)).PublicTimelinePosts({ posts }).pipe(
          Effect.timeout(timeoutMillis),
          Effect.as(posts.map(() => undefined))
        )
    }),
    (shards) => {
      const shardOf = (timeline: string): number => PublicTimelines.shardOf(timeline, directory.shardCount)
      const toLocalCaches: PublicTimelineDelivery["toLocalCaches"] = (postId, timelines) =>
        timelines.filter((timeline) => {
          const cache = localCache(shardOf(timeline))
          if (cache !== undefined) PublicTimelineCache.publish(cache, [timeline], postId)
          return cache === undefined
        })
      return {
        toLocalCaches,
        toCaches: (postId, timelines) =>
          Effect.suspend(() =>
            Effect.forEach(
              Map.groupBy(toLocalCaches(postId, timelines), shardOf),
              ([shard, topics]) => shards.request(shard, { postId, topics }),
              { concurrency: "unbounded", discard: true }
            )
          ),
        toStreams
      }
    }
  )
