/**
 * Messages of Publisher, an envelope for new posts to many `Author` actors, and for likes to many `PostOwner` actors (docs/decisions/0192). Each shard
 * has one, with the entity id of its TimelineShard, and any of them serves all shards of its runner.
 */
import { AccountId } from "@rookery/domain/internal/ids/Ids"
import { Post, PostDraft } from "@rookery/domain/internal/posts/Post"
import { Schema } from "effect"
import { ClusterSchema, Entity } from "effect/cluster"
import { Rpc } from "effect/rpc"
import { RequestKey } from "./Author.ts"
import { NotFound, Refused, Unavailable } from "./Errors.ts"
import * as LikeBatch from "./likes/LikeBatch.ts"

/** Most posts in one message. */
export const postsMax = 64

export const NewPost = Schema.Struct({ author: AccountId, requestKey: RequestKey, draft: PostDraft })
export type NewPost = typeof NewPost.Type

/** The post, or what `Author.Publish` would fail with. Null if the runner does not have the author's shard. */
export const Outcome = Schema.NullOr(Schema.Union([NotFound, Refused, Unavailable, Post]))
export type Outcome = typeof Outcome.Type

/** Does what `Author.Publish` does, for each post. The outcomes are in the order of the posts. */
export const PublishAll = Rpc.make("PublishAll", {
  payload: { posts: Schema.Array(NewPost).check(Schema.isMaxLength(postsMax)) },
  success: Schema.Array(Outcome)
})

/** Gives each like to its `PostOwner`. Likes and answers are a `LikeBatch`, in the same order. */
export const LikeAll = Rpc.make("LikeAll", {
  payload: {
    likes: Schema.Uint8Array.check(Schema.makeFilter(LikeBatch.isWhole)),
    emoji: Schema.optionalKey(Schema.Array(Schema.NullOr(Schema.String)))
  },
  success: Schema.Struct({ answers: Schema.Uint8Array, posts: Schema.Array(Post) }),
  error: Unavailable
})

/** Returns the shards that the runner has now. */
export const Shards = Rpc.make("Shards", { success: Schema.Array(Schema.Int) })

export const Publisher = Entity.make("Publisher", [PublishAll, LikeAll, Shards])
  .annotate(ClusterSchema.ClientTracingEnabled, false)
