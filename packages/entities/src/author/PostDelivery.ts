/** What the authors of one runner share to deliver posts: their followers, and the delivery queues. */
import { Bus } from "@rookery/bus/Bus"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { Post } from "@rookery/domain/posts/Post"
import * as DeliveryQueues from "@rookery/fanout/DeliveryQueues"
import * as Batcher from "@rookery/protocol/Batcher"
import { PostStore } from "@rookery/store/posts/PostStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, FiberSet } from "effect"
import type { ActorClients } from "../ActorClients.ts"
import * as PostEvents from "../hashtags/PostEvents.ts"
import type { Runtime } from "../Runtime.ts"
import * as PublicTimelineDelivery from "../timelines/PublicTimelineDelivery.ts"
import type { ReadonlyTimelineMemory } from "../userTimeline/TimelineMemory.ts"
import * as DeliveryTransport from "./DeliveryTransport.ts"
import * as FollowerCache from "./FollowerCache.ts"
import * as LocalDeliveries from "./LocalDeliveries.ts"

/** Maximum posts in one query. After an outage of other datacenters, thousands arrive together. */
const readMax = 256

export interface PostDelivery {
  readonly followerCache: FollowerCache.FollowerCache
  readonly deliveryQueues: DeliveryQueues.DeliveryQueues
  readonly publicTimelines: PublicTimelineDelivery.PublicTimelineDelivery
  /** Loads the current version of a post. Calls are batched. Undefined if the post was deleted. */
  readonly readPost: (id: PostId) => Effect.Effect<Post | undefined, StoreError>
  /** Sends a change of a local author's post to the streams of public timelines, hashtags and conversations. */
  readonly streamChange: (
    kind: "edit" | "delete" | "narrow",
    author: AccountId,
    id: PostId
  ) => Effect.Effect<void, StoreError>
}

const readPosts = (posts: PostStore["Service"]) => (ids: ReadonlyArray<PostId>) =>
  Effect.map(posts.byIds(ids), (found) => {
    const byId = new Map(found.map((post) => [post.id, post]))
    return ids.map((id) => byId.get(id))
  })

export const make = (
  { settings: { followerCacheBytesMax, lingerMillis, messageTimeoutMillis, queueBytesMax }, token }: Runtime,
  { actors, directory }: ActorClients,
  { guard, shards }: Pick<ReadonlyTimelineMemory, "guard" | "shards">
) =>
  Effect.gen(function*() {
    // Delivery queues serve all authors for as long as posts come, so they must not join the trace of the first.
    const runUntraced = yield* FiberSet.makeRuntime<never, void, never>()

    const [bus, posts] = [yield* Bus, yield* PostStore]
    const reads = yield* Batcher.make({ batchMax: readMax, send: readPosts(posts) })
    return {
      followerCache: yield* FollowerCache.make(followerCacheBytesMax),
      deliveryQueues: DeliveryQueues.make({
        ...DeliveryTransport.make({ actors, directory, guard, shards, token }, messageTimeoutMillis),
        deliverLocally: LocalDeliveries.make({ shards, guard }),
        prefetch: LocalDeliveries.prefetch(shards),
        lingerMillis,
        queueBytesMax,
        runFork: runUntraced
      }),
      publicTimelines: yield* PublicTimelineDelivery.make(
        actors,
        directory,
        bus,
        messageTimeoutMillis,
        (shard) => guard.trusted() ? shards.get(shard)?.publicTimelines : undefined,
        (post) => PostEvents.send(bus, posts, "update", post)
      ),
      readPost: reads.request,
      streamChange: (kind, author, id) =>
        Effect.flatMap(
          posts.ofLocalAuthor(author, id),
          (post) => {
            if (post === undefined) return Effect.void
            // For the streams that had it while it was public, a narrowed post is gone.
            return kind === "narrow"
              ? PostEvents.send(bus, posts, "delete", { ...post, visibility: "public" })
              : PostEvents.send(bus, posts, kind, post)
          }
        )
    } satisfies PostDelivery
  })
