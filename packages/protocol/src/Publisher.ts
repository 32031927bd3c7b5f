/**
 * Messages of Publisher, an envelope for many actors: posts for `Author`, likes for `PostOwner`, and connections for
 * `Session` (docs/decisions/0192). Each shard has one, with the entity id of its TimelineShard, and any of them serves
 * all shards of its runner.
 */
import { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import { Post, PostDraft } from "@rookery/domain/posts/Post"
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

/** Most connects and disconnects in one message. */
export const connectionsMax = 128

export const Connection = Schema.Struct({
  account: AccountId,
  accountNo: LocalNo,
  front: Schema.String,
  isConnected: Schema.Boolean
})
export type Connection = typeof Connection.Type

/** True, or what `Session.Connect` would fail with. Null if the runner does not have the person's shard. */
export const ConnectionOutcome = Schema.NullOr(Schema.Union([Schema.Literal(true), Unavailable]))
export type ConnectionOutcome = typeof ConnectionOutcome.Type

/** Does what `Session.Connect` or `Session.Disconnect` does, for each connection in order. */
export const ConnectAll = Rpc.make("ConnectAll", {
  payload: { connections: Schema.Array(Connection).check(Schema.isMaxLength(connectionsMax)) },
  success: Schema.Array(ConnectionOutcome)
})

/** Returns the shards that the runner has now. */
export const Shards = Rpc.make("Shards", { success: Schema.Array(Schema.Int) })

export const Publisher = Entity.make("Publisher", [PublishAll, LikeAll, ConnectAll, Shards])
  .annotate(ClusterSchema.ClientTracingEnabled, false)
