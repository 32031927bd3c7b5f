/** Sends the likes for one runner in one message. Fronts, tests and benches all like through this. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Counters from "@rookery/domain/posts/Counters"
import type { Post } from "@rookery/domain/posts/Post"
import { type Cause, Effect, type Scope } from "effect"
import type { Sharding } from "effect/cluster"
import * as Envelopes from "../Envelopes.ts"
import { NotFound } from "../Errors.ts"
import { PostOwner } from "../PostOwner.ts"
import type { ShardDirectory } from "../ShardDirectory.ts"
import * as LikeBatch from "./LikeBatch.ts"

export interface NewLike {
  readonly postId: PostId
  readonly account: AccountId
  readonly liked: boolean
  /** Without it, a like keeps the emoji that it has. */
  readonly emoji?: string | undefined
  /** The post as the sender read it before. While its version is current, the answer carries only the counters. */
  readonly copy?: Post
}

export interface LikedPost {
  /** With the counters of the commit. */
  readonly post: Post
  /** Missing if the like did not travel in an envelope. */
  readonly state?: Counters.LikerState
}

/** Returns undefined if the like must be sent to its `PostOwner` as `SetLike`. */
export type LikeEnvelopes = (like: NewLike) => Effect.Effect<LikedPost | undefined, NotFound | Cause.TimeoutError>

/** `millisMax` is the timeout of one message. */
export const make = (
  directory: ShardDirectory,
  millisMax: number
): Effect.Effect<LikeEnvelopes, never, Sharding.Sharding | Scope.Scope> =>
  Effect.map(
    Envelopes.make<LikeBatch.Like, LikeBatch.Outcome>(directory, {
      itemsMax: LikeBatch.likesMax,
      millisMax,
      actorOf: ({ postId }) => String(postId),
      send: (runner, likes) =>
        Effect.map(
          runner.LikeAll({ likes: LikeBatch.encodeLikes(likes), ...LikeBatch.encodeEmoji(likes) }),
          LikeBatch.decodeOutcomes
        )
    }),
    (send) => ({ account, copy, emoji, liked, postId }) => {
      const version = copy !== undefined && Counters.isCovered(copy) ? copy.version : undefined
      return Effect.flatMap(send({ postId, account, liked, emoji, version }), (outcome) => {
        if (outcome === "gone") return Effect.fail(new NotFound({ what: "post" }))
        if (outcome === undefined || outcome === null) return Effect.undefined
        const post = outcome.post ?? (copy && Counters.refreshed(copy, outcome.counters))
        return Effect.succeed(post && { post, state: outcome.state })
      })
    }
  )

/**
 * Returns a function that makes one attempt to set a like: in an envelope, or else alone. The function keeps the last
 * returned post as its `copy`, as a front caches a popular post.
 */
export const makeSender = Effect.fnUntraced(function*(directory: ShardDirectory, millisMax: number) {
  const [envelopes, postOwner] = [yield* make(directory, millisMax), yield* PostOwner.client]
  let last: Post | undefined
  return (postId: PostId, account: AccountId, liked: boolean, emoji?: string) =>
    Effect.suspend(() => envelopes({ postId, account, liked, emoji, ...last?.id === postId && { copy: last } })).pipe(
      Effect.flatMap((done) =>
        done === undefined
          ? postOwner(String(postId)).SetLike({ by: account, liked, ...emoji && { emoji } })
          : Effect.succeed(done.post)
      ),
      Effect.map((post) => last = post)
    )
})
