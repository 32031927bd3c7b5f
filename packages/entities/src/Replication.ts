/** Port: replication. Sends the changes of this datacenter to the others, and applies theirs. */
import type { PostId } from "@rookery/domain/ids/Ids"
import type { Post } from "@rookery/domain/posts/Post"
import type { FollowsElsewhere } from "@rookery/graph/RemoteLists"
import type { Announced } from "@rookery/store/outbox/OutboxStore"
import type { Vote, VoteResult } from "@rookery/store/polls/PollStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Layer, type Scope } from "effect"
import type { Sharding } from "effect/cluster"
import type { PublicTimelineDelivery } from "./timelines/PublicTimelineDelivery.ts"

/** What the fan-out of a remote post needs. `visibility` is the database's number. */
export type RemotePost = Pick<Post, "id" | "author" | "replyTo" | "repostOf"> & { readonly visibility: number }

/** What replication uses of the runner. */
export interface ReplicationRunner {
  /** Looks for new outbox rows and notifications at once. */
  readonly wake: () => void
  readonly publicTimelines: Pick<PublicTimelineDelivery, "toCaches">
  /** This function and the next process an outbox row that replication has written and claimed. */
  readonly deliverPosts: (outboxId: bigint, posts: ReadonlyArray<RemotePost>) => void
  readonly deliverNotifications: (outboxId: bigint, notifications: ReadonlyArray<Announced>) => void
}

export interface Replication {
  /** Called after each commit of posts, since they may have changes for other datacenters. Must not wait. */
  readonly committed: () => void
  /** Returns the number of the datacenter that owns a post; undefined if it is this one. */
  readonly ownerOf: (id: PostId) => number | undefined
  /**
   * Sends votes to the datacenter that owns their polls, which counts them. Returns results in the order of the votes.
   */
  readonly vote: (owner: number, votes: ReadonlyArray<Vote>) => Effect.Effect<ReadonlyArray<VoteResult>, Error>
  /** Asks the owner for a post as it is now. The result is undefined if it is deleted, or not for this datacenter. */
  readonly fetchPost?: (
    owner: number,
    id: PostId
  ) => Effect.Effect<Pick<Post, "author" | "mentions" | "parts"> | undefined, Error>
  /** Asks the owners of remote accounts for their follows. Undefined for a single datacenter. */
  readonly followsElsewhere?: FollowsElsewhere
  /** Drops the cached content of remote posts. */
  readonly dropCopies?: (ids: ReadonlyArray<PostId>) => Effect.Effect<void, StoreError>
  /** Runs until the scope closes. Returns the actors that belong to it. */
  readonly start: (
    runner: ReplicationRunner
  ) => Effect.Effect<Layer.Layer<never, never, Sharding.Sharding>, Error, Scope.Scope | Sharding.Sharding>
}

/** For a single datacenter. */
export const none: Replication = {
  committed: () => {},
  ownerOf: () => undefined,
  vote: () => Effect.fail(new Error("there is no other datacenter")),
  start: () => Effect.succeed(Layer.empty)
}
