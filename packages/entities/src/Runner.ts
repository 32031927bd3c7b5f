/**
 * State and services that the actors of one runner share: the windows of its shards, the feed caches of pulled authors,
 * the delivery queues, and clients for other actors. There is one for each process.
 */
import { Bus } from "@rookery/bus/Bus"
import type { PostId } from "@rookery/domain/ids/Ids"
import type { Post } from "@rookery/domain/posts/Post"
import * as WindowSlab from "@rookery/domain/structures/WindowSlab"
import * as DeliveryQueues from "@rookery/fanout/DeliveryQueues"
import * as FollowGraph from "@rookery/graph/FollowGraph"
import type { FolloweesElsewhere } from "@rookery/graph/RemoteFollowees"
import * as ClusterHealth from "@rookery/observe/ClusterHealth"
import { pauses } from "@rookery/observe/Metrics"
import * as Tracing from "@rookery/observe/Tracing"
import { Author } from "@rookery/protocol/Author"
import * as Batcher from "@rookery/protocol/Batcher"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { TimelineShard } from "@rookery/protocol/TimelineShard"
import { UserTimeline } from "@rookery/protocol/UserTimeline"
import { type OutboxRow, OutboxStore } from "@rookery/store/outbox/OutboxStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { Effect, FiberSet, Latch } from "effect"
import { randomInt } from "node:crypto"
import * as FollowerCache from "./author/FollowerCache.ts"
import * as LocalDeliveries from "./author/LocalDeliveries.ts"
import * as SharedFollows from "./graph/SharedFollows.ts"
import * as FollowedTags from "./hashtags/FollowedTags.ts"
import * as Invalidations from "./Invalidations.ts"
import * as PauseGuard from "./PauseGuard.ts"
import type { Settings } from "./Settings.ts"
import * as SessionTable from "./streaming/SessionTable.ts"
import * as FeedCacheReader from "./timelines/FeedCacheReader.ts"
import * as ShardWindows from "./timelines/memory/ShardWindows.ts"
import * as WindowLoader from "./timelines/memory/WindowLoader.ts"
import * as PublicTimelineCache from "./timelines/PublicTimelineCache.ts"
import * as PublicTimelineDelivery from "./timelines/PublicTimelineDelivery.ts"
import * as PulledAuthors from "./timelines/PulledAuthors.ts"

/** Maximum outbox rows that one write deletes. */
const deletedMax = 1_000

/** Maximum rows or posts in one query. After an outage of other datacenters, thousands arrive together. */
const readMax = 256

/**
 * How long a finished row waits for others before it is deleted, in milliseconds. This is far less than its claim
 * lasts.
 */
const deleteWaitMillis = 50

/** Maximum rows that the store releases in one write. */
const releasedMax = 512

const tokenMax = 2 ** 47

export interface Runner {
  /**
   * Identifies this process. It changes with every restart. Clients use it to learn which shards are on the same
   * runner.
   */
  readonly token: number
  readonly settings: Settings
  readonly directory: ShardDirectory.ShardDirectory
  readonly shards: Map<number, ShardWindows.ShardWindows>
  /** Memory for the windows of all shards. */
  readonly slab: WindowSlab.Slab
  readonly pulled: PulledAuthors.PulledAuthors
  readonly followedTags: FollowedTags.FollowedTags
  readonly guard: PauseGuard.PauseGuard
  readonly deliveryQueues: DeliveryQueues.DeliveryQueues
  readonly loader: WindowLoader.WindowLoader
  readonly followerCache: FollowerCache.FollowerCache
  readonly graph: FollowGraph.FollowGraph
  readonly actors: Actors
  /** Claims an outbox row for this runner. Calls are batched. Undefined if the row is finished. */
  readonly claimOutboxRow: (outboxId: bigint) => Effect.Effect<OutboxRow | undefined, unknown>
  /** Loads the current version of a post. Calls are batched. Undefined if the post was deleted. */
  readonly readPost: (id: PostId) => Effect.Effect<Post | undefined, unknown>
  /** Deletes a finished outbox row. Calls are batched. */
  readonly finishOutboxRow: (outboxId: bigint) => Effect.Effect<void, unknown>
  /**
   * Releases an outbox row, with the shards that it has reached. It can be claimed again after `retryMillis`; the wait
   * doubles each time.
   */
  readonly releaseOutboxRow: (outboxId: bigint, progress: Uint8Array) => Effect.Effect<void, unknown>
  /** Outbox rows that this runner processes now, with the shards that each has reached. */
  readonly driving: Map<bigint, Uint8Array>
  /** Opened when a commit may have created notifications. */
  readonly notificationsDue: Latch.Latch
  /** Opened when there are outbox rows that no runner processes. */
  readonly outboxDue: Latch.Latch
  readonly publicTimelines: PublicTimelineDelivery.PublicTimelineDelivery
  /** Tells the fronts that these posts changed. */
  readonly postsChanged: (ids: ReadonlyArray<PostId>) => Effect.Effect<void>
  /** Tells the fronts about an edit or a deletion, and that the counters of `parents` changed with it. */
  readonly postEvent: (
    kind: "edit" | "delete",
    post: Invalidations.NewPost,
    parents?: ReadonlyArray<PostId>
  ) => Effect.Effect<void>
  /** Tells the fronts about new posts. */
  readonly authorsPosted: (posts: ReadonlyArray<Invalidations.NewPost>) => Effect.Effect<void>
  /** Tells the fronts that a bulk import may have changed anything. */
  readonly imported: Effect.Effect<void>
  /** Runs work that continues after its actor has stopped. It ends with the runner, and stays in the caller's trace. */
  readonly runFork: (effect: Effect.Effect<void>) => void
  readonly now: () => number
}

const makeActors = Effect.gen(function*() {
  return {
    author: yield* Author.client,
    timelineShard: yield* TimelineShard.client,
    userTimeline: yield* UserTimeline.client
  }
})
export type Actors = Effect.Success<typeof makeActors>

/** Sends a batch to one shard: directly if the shard is on this runner, otherwise as a message. */
const makeSend =
  (
    settings: Settings,
    actors: Actors,
    { directory, guard, shards }: Pick<Runner, "directory" | "guard" | "shards">
  ): DeliveryQueues.SendBatch =>
  (shardNo, batch) =>
    Effect.suspend((): Effect.Effect<void, unknown> => {
      const shard = shards.get(shardNo)
      if (shard !== undefined && guard.trusted()) return Effect.try(() => ShardWindows.deliverBatch(shard, batch))
      return actors.timelineShard(directory.timelineShardId(shardNo)).Deliver({ batch }).pipe(
        Effect.timeout(settings.messageTimeoutMillis)
      )
    })

const readPosts = (posts: PostStore["Service"]) => (ids: ReadonlyArray<PostId>) =>
  Effect.map(posts.byIds(ids), (found) => {
    const byId = new Map(found.map((post) => [post.id, post]))
    return ids.map((id) => byId.get(id))
  })

/** Drops all windows and feed caches after a pause, since another runner may own the shards by now. */
const dropMemory = ({ followedTags, pulled, shards }: Pick<Runner, "followedTags" | "pulled" | "shards">): void => {
  pauses.value++
  PublicTimelineCache.clear(followedTags.cache)
  for (const shard of shards.values()) {
    ShardWindows.clear(shard)
    // People get no live events without a window. Their fronts now connect them again, which loads it.
    SessionTable.closeAll(shard.sessions)
  }
  PulledAuthors.dropFeedCaches(pulled)
}

export const make = (settings: Settings, followeesElsewhere?: FolloweesElsewhere) =>
  Effect.gen(function*() {
    const outbox = yield* OutboxStore
    const directory = yield* ShardDirectory.make
    const actors = yield* makeActors
    // Delivery queues serve all authors for as long as posts come, so they must not join the trace of the first.
    const runUntraced = yield* FiberSet.makeRuntime<never, void, never>()
    const runFork: Runner["runFork"] = (effect) => runUntraced(Tracing.under(Tracing.current(), effect))
    const now = () => Date.now()
    const shards: Runner["shards"] = new Map()
    const pulled = PulledAuthors.make({
      feedCacheEntriesMax: settings.windowEntriesMax,
      readFeedCache: yield* FeedCacheReader.make(settings.windowEntriesMax),
      now,
      runFork
    })
    const followedTags = yield* FollowedTags.make({ maxAgeMillis: settings.feedCacheMaxAgeMillis, now, runFork })
    const guard = yield* PauseGuard.make({
      pauseMaxMillis: settings.pauseMaxMillis,
      confirmMillis: settings.confirmMillis,
      now: () => performance.now(),
      access: ClusterHealth.shardAccess,
      // Fronts must look for the owner again: perhaps only this runner has lost Postgres.
      onLocksLost: () => shards.forEach((shard) => SessionTable.closeAll(shard.sessions)),
      onPause: () => dropMemory({ followedTags, pulled, shards })
    })
    const bus = yield* Bus
    const deletions = yield* Batcher.make({
      batchMax: deletedMax,
      waitMillis: deleteWaitMillis,
      send: (ids: ReadonlyArray<bigint>) => Effect.as(outbox.complete(ids), ids.map(() => undefined))
    })
    const claims = yield* Batcher.make({
      batchMax: readMax,
      send: (ids: ReadonlyArray<bigint>) => outbox.claimByIds(ids, settings.claimMillis)
    })
    const reads = yield* Batcher.make({ batchMax: readMax, send: readPosts(yield* PostStore) })
    const releases = yield* Batcher.make({
      batchMax: releasedMax,
      send: (rows: ReadonlyArray<{ readonly id: bigint; readonly progress: Uint8Array }>) =>
        Effect.as(
          outbox.releaseForRetry(rows, { firstMillis: settings.retryMillis, maxMillis: settings.retryMillisMax }),
          rows.map(() => undefined)
        )
    })
    const followerCache = yield* FollowerCache.make(settings.followerCacheBytesMax)
    const sharedFollows = SharedFollows.make(shards, followeesElsewhere === undefined ? followerCache : undefined)
    const runner: Runner = {
      token: 1 + randomInt(tokenMax),
      settings,
      directory,
      shards,
      slab: WindowSlab.make(),
      pulled,
      followedTags,
      guard,
      deliveryQueues: DeliveryQueues.make({
        send: makeSend(settings, actors, { directory, guard, shards }),
        deliverLocally: LocalDeliveries.make({
          shards,
          guard,
          lingerMillis: settings.lingerMillis,
          runFork: runUntraced
        }),
        prefetch: LocalDeliveries.prefetch(shards),
        lingerMillis: settings.lingerMillis,
        queueBytesMax: settings.queueBytesMax,
        runFork: runUntraced
      }),
      loader: yield* WindowLoader.make(settings),
      followerCache,
      graph: yield* FollowGraph.make(settings.graphBytesMax, sharedFollows, followeesElsewhere),
      actors,
      postsChanged: (ids) => Invalidations.postsChanged(bus, ids),
      postEvent: (kind, post, parents) => Invalidations.postEvent(bus, kind, post, parents),
      authorsPosted: (posts) => Invalidations.authorsPosted(bus, posts),
      imported: Invalidations.imported(bus),
      publicTimelines: yield* PublicTimelineDelivery.make(
        actors,
        directory,
        bus,
        settings.messageTimeoutMillis,
        (shard) => guard.trusted() ? shards.get(shard)?.publicTimelines : undefined
      ),
      claimOutboxRow: claims.request,
      readPost: reads.request,
      finishOutboxRow: deletions.request,
      releaseOutboxRow: (id, progress) => releases.request({ id, progress }),
      driving: new Map(),
      notificationsDue: Latch.makeUnsafe(true),
      outboxDue: Latch.makeUnsafe(false),
      runFork,
      now
    }
    return runner
  })
