/**
 * Delivers the posts of a commit, and then deletes the shared outbox row. To save CPU time, the whole commit runs in a
 * single fiber. A post gets another fiber only to wait for the author's follower list, or for a public timeline on
 * another runner.
 */
import * as Audience from "@rookery/domain/posts/Audience"
import type { Post } from "@rookery/domain/posts/Post"
import * as PublicTimelines from "@rookery/domain/timelines/PublicTimelines"
import * as Fanout from "@rookery/fanout/Fanout"
import * as ShardBitmap from "@rookery/fanout/ShardBitmap"
import { fanoutSeconds } from "@rookery/observe/Metrics"
import * as Tracing from "@rookery/observe/Tracing"
import { kinds } from "@rookery/protocol/DeliveryBatch"
import type { Unavailable } from "@rookery/protocol/Errors"
import type { OutboxStore } from "@rookery/store/outbox/OutboxStore"
import { Effect, Exit } from "effect"
import type { OutboxClaims } from "../outbox/OutboxClaims.ts"
import { shardMoves } from "../Unavailability.ts"
import * as AuthorState from "./AuthorState.ts"
import * as FanoutDriver from "./FanoutDriver.ts"

export type Needs = FanoutDriver.Needs & OutboxClaims

export interface NewPost {
  readonly state: AuthorState.AuthorState
  readonly post: Post
  /** Undefined for a repeated request. The post then goes only to the author again, whose window may have been lost. */
  readonly outboxId: bigint | undefined
  readonly trace: Tracing.Parent | undefined
  /**
   * Responds to the client once the author's window has the post, or that delivery has failed and is left to the
   * outbox. While the author's shard moves, the first call has an error. Only the first call counts.
   */
  readonly answer: (post: Post | Unavailable) => void
}

/** The delivery of a post has three parts: the author's own window, the followers, and the public timelines. */
interface Delivery {
  readonly of: NewPost
  readonly progress: Uint8Array
  /** The number of unfinished parts. */
  open: number
  hasFailed: boolean
}

/** Numbers of parts: all, and the author's window alone. */
const parts = { all: 3, own: 1 }

type Done = (isDelivered: boolean) => void

const toAuthor = (runner: Needs, { answer, post }: NewPost, done?: Done): void => {
  const { holdsLock, shardOf } = runner.directory
  let isWaiting = true
  FanoutDriver.toOwnShard(runner, kinds.push, post.author, post.authorNo, post.id, (isDelivered) => {
    isWaiting = false
    answer(post)
    done?.(isDelivered)
  })
  if (isWaiting && !holdsLock(shardOf(String(post.author)))) answer(shardMoves())
}

const later = (runner: Needs, part: Effect.Effect<void, unknown>, done: Done): void =>
  runner.runFork(part.pipe(
    Effect.onExit((exit) => Effect.sync(() => done(Exit.isSuccess(exit)))),
    Effect.catch((error) => Effect.logDebug("a fan-out failed; the outbox will retry it", error))
  ))

const toFollowers = (runner: Needs, { of: { post, state }, progress }: Delivery, done: Done): void => {
  // Posts in groups are delivered from a separate outbox row.
  if (!Audience.reachesFollowers(Audience.of(post))) return done(true)
  const followers = AuthorState.followersInMemory(state)
  if (followers === undefined || state.row === undefined) {
    later(runner, FanoutDriver.deliverToFollowers(runner, state, progress, post.id), done)
  } else Fanout.start(runner.deliveryQueues, FanoutDriver.jobOf(state.row, followers, progress, post.id), done)
}

/** Returns true if all public timelines of the post are on this runner. The caller must then send the live event. */
const toPublicTimelines = (runner: Needs, post: Post, done: Done): boolean => {
  const { toCaches, toLocalCaches, toStreams } = runner.publicTimelines
  const elsewhere = toLocalCaches(post.id, PublicTimelines.forPost(post))
  if (elsewhere.length === 0) done(true)
  else later(runner, Effect.andThen(toCaches(post.id, elsewhere), toStreams(post)), done)
  return elsewhere.length === 0
}

/**
 * Ends when every part of every post has ended. `isFull` means that the runner is at `fanoutsMax`: only the authors'
 * windows get the posts, and the outbox delivers the rest later.
 */
const deliverAll = (runner: Needs, deliveries: ReadonlyArray<Delivery>, isFull: boolean) =>
  Effect.callback<void>((resume) => {
    const startedAt = runner.now()
    let open = deliveries.length
    const ends = deliveries.map((delivery): Done => (isDelivered) => {
      delivery.hasFailed ||= !isDelivered
      if (--delivery.open > 0) return
      AuthorState.endFanout(delivery.of.state)
      if (!delivery.hasFailed) fanoutSeconds.observe((runner.now() - startedAt) / 1_000)
      if (--open === 0) resume(Effect.void)
    })
    deliveries.forEach((delivery, i) => {
      AuthorState.beginFanout(delivery.of.state)
      toAuthor(runner, delivery.of, ends[i])
    })
    if (isFull) return
    const toStream: Array<Post> = []
    deliveries.forEach((delivery, i) => {
      const { post } = delivery.of
      toFollowers(runner, delivery, ends[i]!)
      if (toPublicTimelines(runner, post, ends[i]!)) toStream.push(post)
    })
    runner.runFork(Effect.forEach(toStream, (post) => runner.publicTimelines.toStreams(post), { discard: true }))
  })

/** Returns the function that starts the delivery of a commit's posts. The posts must be sorted by id. */
export const make = (runner: Needs, outbox: Pick<OutboxStore["Service"], "splitForRetry">) => {
  /** `runner.driving` counts outbox rows in delivery. This number adds the posts beyond the first of each row. */
  let sharing = 0

  const drive = (outboxId: bigint, posts: ReadonlyArray<NewPost>) => {
    const isFull = runner.driving.size + sharing >= runner.settings.fanoutsMax
    const deliveries = posts.map((of): Delivery => ({
      of,
      progress: ShardBitmap.make(runner.directory.shardCount, FanoutDriver.noProgress),
      open: isFull ? parts.own : parts.all,
      hasFailed: isFull
    }))
    const finish = () => {
      const left = deliveries.filter(({ hasFailed }) => hasFailed)
      if (left.length === 0) return Effect.sync(() => runner.finishOutboxRowLater(outboxId))
      const rows = left.map(({ of, progress }) => ({ postId: of.post.id, progress }))
      return outbox.splitForRetry(outboxId, rows, runner.settings.retryMillis)
    }
    runner.driving.set(outboxId, deliveries[0]!.progress)
    sharing += posts.length - 1
    return deliverAll(runner, deliveries, isFull).pipe(
      Effect.flatMap(finish),
      Effect.catch((error) => Effect.logDebug("an outbox row is left until its claim expires", error)),
      Effect.ensuring(Effect.sync(() => {
        runner.driving.delete(outboxId)
        sharing -= posts.length - 1
      }))
    )
  }

  return (posts: ReadonlyArray<NewPost>): void => {
    for (const [outboxId, shared] of Map.groupBy(posts, (one) => one.outboxId)) {
      if (outboxId === undefined) { for (const repeated of shared) toAuthor(runner, repeated) }
      else runner.runFork(Tracing.batch("fan-out", shared, drive(outboxId, shared)))
    }
  }
}
