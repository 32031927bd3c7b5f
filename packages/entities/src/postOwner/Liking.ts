/**
 * Commits the likes that `PostOwner` actors have admitted. Concurrent likes, even of different posts, share a
 * statement, an invalidation and an outbox row. The statement returns the counters, so a post is read only if both the
 * front and the actor lack the current version. A post with reactions is read once for each batch.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Batcher from "@rookery/protocol/Batcher"
import type { Like, Liked } from "@rookery/protocol/likes/LikeBatch"
import { type CommittedLikes, PostStore } from "@rookery/store/posts/PostStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Array as Arrays, Effect, type Scope } from "effect"
import type { PostInvalidations } from "../Invalidations.ts"
import * as NotificationDelivery from "../notifications/NotificationDelivery.ts"
import type { PostOwners } from "./PostOwners.ts"
import * as PostOwnerState from "./PostOwnerState.ts"

export type Needs = NotificationDelivery.Needs & Pick<PostInvalidations, "interacted">

/** Returns an outcome for each like, when all are committed. */
export type Liking = (
  likes: ReadonlyArray<Like>,
  ticket?: bigint
) => Effect.Effect<ReadonlyArray<Liked | "gone">, StoreError>

/** A like that the post's actor has admitted, since no edit or deletion is running. */
interface Admitted {
  readonly like: Like
  readonly ticket: bigint | undefined
  readonly owner: PostOwnerState.Owner
}

/** Most likes in one statement. The joins compare each like with each post. */
const statementMax = 256
/** Most messages whose likes are collected for the next statements. */
const messagesMax = 256

const needsPost = ({ like, owner }: Admitted): boolean =>
  owner.counters !== undefined && (owner.counters.version !== like.version || owner.counters.hasReactions === true)

const outcomeOf = (one: Admitted, state: Liked["state"]): Liked | "gone" => {
  const { copy, counters } = one.owner
  return counters === undefined ? "gone" : { counters, state, post: needsPost(one) ? copy?.post : undefined }
}

/**
 * Returns the new like count of each post, or null if fronts must drop the post: after an unlike, or with reactions.
 */
const risenLikes = (batch: ReadonlyArray<Admitted>, { posts }: CommittedLikes): ReadonlyArray<number | null> => {
  const unliked = new Set(batch.filter(({ like }) => !like.liked).map(({ like }) => like.postId))
  return Array.from(posts, ([id, { hasReactions, likes }]) => hasReactions === true || unliked.has(id) ? null : likes)
}

/** Returns the accounts of a batch. Each has the post that it now likes, if it asked for one like without an emoji. */
const likersOf = (
  batch: ReadonlyArray<Admitted>,
  { states }: CommittedLikes
): ReadonlyMap<AccountId, string | null> => {
  const likers = new Map<AccountId, string | null>()
  batch.forEach(({ like: { account, emoji, liked, postId }, owner }, i) => {
    const isPlain = liked && emoji === undefined && states[i]!.liked && owner.counters !== undefined
    likers.set(account, isPlain && !likers.has(account) ? String(postId) : null)
  })
  return likers
}

export const make = (
  runner: Needs,
  owners: PostOwners
): Effect.Effect<Liking, never, PostStore | Scope.Scope> =>
  Effect.gen(function*() {
    const posts = yield* PostStore

    const deliver = ({ announced }: CommittedLikes): void => {
      if (announced === undefined) return
      runner.runFork(NotificationDelivery.deliverMany(runner, announced.outboxId, announced.notifications))
    }
    const commit = Effect.fnUntraced(function*(batch: ReadonlyArray<Admitted>) {
      const since = Date.now()
      const committed = yield* posts.commitLikes(batch.map(({ like, ticket }) => ({ ...like, ticket })))
      for (const { owner } of batch) PostOwnerState.setCounters(owner, committed.posts.get(owner.id))
      const likers = likersOf(batch, committed)
      yield* runner.interacted([...committed.posts.keys()], [...likers.keys()], {
        since,
        counts: risenLikes(batch, committed),
        liked: [...likers.values()]
      })
      deliver(committed)
      const lacking = new Set(batch.filter((one) => needsPost(one) && !one.owner.copy).map(({ owner }) => owner))
      if (lacking.size > 0) {
        const found = new Map((yield* posts.byIds(Array.from(lacking, ({ id }) => id))).map((post) => [post.id, post]))
        for (const owner of lacking) PostOwnerState.setPost(owner, found.get(owner.id))
      }
      return batch.map((one, i) => outcomeOf(one, committed.states[i]!))
    })
    // One batch is in flight at a time, so commits keep the order of admission.
    const batches = yield* Batcher.make({
      batchMax: messagesMax,
      send: (messages: ReadonlyArray<ReadonlyArray<Admitted>>) =>
        Effect.map(Effect.forEach(Arrays.chunksOf(messages.flat(), statementMax), commit), (parts) => {
          const outcomes = parts.flat()
          return messages.map(({ length }) => outcomes.splice(0, length))
        })
    })

    const afterWaiting = (like: Like, ticket: bigint | undefined) =>
      Effect.map(
        owners.inTurn(like.postId, "shared", (owner) => batches.request([{ like, ticket, owner }])),
        ([one]) => one!
      )

    return (likes, ticket) =>
      Effect.uninterruptibleMask((restore) => {
        const joined = likes.map((like) => ({ like, ticket, owner: owners.join(like.postId) }))
        const admitted = joined.filter((one): one is Admitted => one.owner !== undefined)
        const leave = Effect.sync(() => admitted.forEach(({ owner }) => owners.leave(owner)))
        const together = Effect.ensuring(restore(batches.request(admitted)), leave)
        if (admitted.length === likes.length) return together
        // The likes of posts that are being edited or deleted wait for that write.
        const delayed = joined.filter(({ owner }) => owner === undefined).map(({ like }) => afterWaiting(like, ticket))
        return Effect.zipWith(
          together,
          restore(Effect.all(delayed, { concurrency: "unbounded" })),
          (first, later) => joined.map(({ owner }) => (owner === undefined ? later : first).shift()!)
        )
      })
  })
