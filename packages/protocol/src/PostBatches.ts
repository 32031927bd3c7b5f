/**
 * Sends the new posts for one runner in one message (Publisher.ts). Whatever does not succeed at once goes to its `Author`
 * alone, with the same request key: posts for shards whose runner is not known yet, for runners of earlier versions,
 * and for shards that have moved. Either way, a post ends in the same mailbox.
 */
import type { Post } from "@rookery/domain/posts/Post"
import { type Cause, Effect, FiberSet, type Scope } from "effect"
import type { Sharding } from "effect/cluster"
import { Author } from "./Author.ts"
import * as Batcher from "./Batcher.ts"
import { NotFound, Refused, Unavailable } from "./Errors.ts"
import { type NewPost, type Outcome, postsMax, Publisher } from "./Publisher.ts"
import * as RunnerRoutes from "./RunnerRoutes.ts"
import type { ShardDirectory } from "./ShardDirectory.ts"

/** Returns undefined if the post must be sent alone. After a timeout it may have been published. */
export type PostBatches = (post: NewPost) => Effect.Effect<Post | undefined, NotFound | Refused | Cause.TimeoutError>

/** A message is answered after its commit. Meanwhile others bring the posts of the next one. */
const inFlightMax = 4
/** How long a runner has to name its shards, and the pause after one did not, in milliseconds. */
const askMillis = 1_000

/** `millisMax` limits the time of a message. */
export const make = (
  directory: ShardDirectory,
  millisMax: number
): Effect.Effect<PostBatches, never, Sharding.Sharding | Scope.Scope> =>
  Effect.gen(function*() {
    const client = yield* Publisher.client
    const run = yield* FiberSet.makeRuntime()
    const actorOf = (shard: number) => client(directory.timelineShardId(shard))
    /** These answers do not name their runner, so the shard that was asked stands for it. */
    let routes = RunnerRoutes.make()
    let isAsking = false

    const learnRoutes = (shard: number): void => {
      if (isAsking) return
      isAsking = true
      const asked = actorOf(shard).Shards().pipe(
        Effect.timeout(askMillis),
        Effect.map((held) => routes.learn({ runner: shard, shard, held, notHeld: [] })),
        Effect.catchCause((cause) =>
          Effect.delay(Effect.logDebug("a runner did not name its shards", cause), askMillis)
        )
      )
      run(asked).addObserver(() => void (isAsking = false))
    }
    const batches = yield* Batcher.makeKeyed<number, NewPost, Outcome, Cause.TimeoutError>({
      batchMax: postsMax,
      inFlightMax,
      send: (route, posts) =>
        actorOf(route).PublishAll({ posts }).pipe(
          Effect.catchCause((cause) =>
            Effect.as(Effect.logDebug("posts for a runner go to their authors' actors", cause), posts.map(() => null))
          ),
          Effect.timeout(millisMax),
          Effect.tapError(() => Effect.sync(() => (routes = RunnerRoutes.make())))
        )
    })

    return (post) =>
      Effect.suspend(() => {
        const shard = directory.shardOf(String(post.author))
        const route = routes.of(shard)
        if (route < 0) {
          learnRoutes(shard)
          return Effect.undefined
        }
        return Effect.flatMap(batches.request(route, post), (outcome) => {
          if (outcome instanceof NotFound || outcome instanceof Refused) return Effect.fail(outcome)
          if (outcome === null) routes.forget(shard)
          return outcome === null || outcome instanceof Unavailable ? Effect.undefined : Effect.succeed(outcome)
        })
      })
  })

/** Returns a function that makes one attempt to publish a post: in a batch, or else alone. */
export const makeSender = Effect.fnUntraced(function*(directory: ShardDirectory, millisMax: number) {
  const [batches, author] = [yield* make(directory, millisMax), yield* Author.client]
  return (post: NewPost) =>
    Effect.flatMap(batches(post), (published) =>
      published === undefined
        ? author(String(post.author)).Publish({ requestKey: post.requestKey, draft: post.draft })
        : Effect.succeed(published))
})

export type Sender = Effect.Success<ReturnType<typeof makeSender>>
