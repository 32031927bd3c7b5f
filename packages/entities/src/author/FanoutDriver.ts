/**
 * Processes the outbox rows of an author: edits, deletions, fan-out mode changes, and posts whose first fan-out
 * (`NewPosts.ts`) did not finish.
 */
import * as Groups from "@rookery/domain/groups/Groups"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Audience from "@rookery/domain/posts/Audience"
import { parentsOf, type Post } from "@rookery/domain/posts/Post"
import * as PublicTimelines from "@rookery/domain/timelines/PublicTimelines"
import * as Fanout from "@rookery/fanout/Fanout"
import * as FollowerSet from "@rookery/fanout/FollowerSet"
import * as ShardBitmap from "@rookery/fanout/ShardBitmap"
import { fanoutSeconds } from "@rookery/observe/Metrics"
import * as Tracing from "@rookery/observe/Tracing"
import { type Kind, kinds, type RecordHeader } from "@rookery/protocol/DeliveryBatch"
import type { CallError, NotFound } from "@rookery/protocol/Errors"
import type { AuthorRow, AuthorStore } from "@rookery/store/author/AuthorStore"
import type { OutboxRow } from "@rookery/store/outbox/OutboxStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Deferred, Effect } from "effect"
import type { ActorClients } from "../ActorClients.ts"
import * as Invalidations from "../Invalidations.ts"
import type { OutboxClaims } from "../outbox/OutboxClaims.ts"
import type { Runtime } from "../Runtime.ts"
import { Busy } from "../Unavailability.ts"
import * as ShardWindows from "../userTimeline/ShardWindows.ts"
import type { ReadonlyTimelineMemory } from "../userTimeline/TimelineMemory.ts"
import * as AuthorState from "./AuthorState.ts"
import * as ModeTransitions from "./ModeTransitions.ts"
import type { PostDelivery } from "./PostDelivery.ts"

export type Needs =
  & Runtime
  & ActorClients
  & PostDelivery
  & Pick<OutboxClaims, "driving" | "finishOutboxRow" | "releaseOutboxRow">
  & Invalidations.PostInvalidations
  & Pick<ReadonlyTimelineMemory, "guard" | "shards">

type DriveError = StoreError | NotFound | CallError | Busy | Fanout.FanoutIncomplete

/** `progress` is updated while the row is processed. */
type Task = Pick<OutboxRow, "id" | "task" | "progress"> & Partial<Pick<OutboxRow, "attempts">>

/** The `progress` of a new row. */
export const noProgress = new Uint8Array(0)

const allFollowers = (followers: FollowerSet.FollowerSet): Fanout.Recipients => (visit) =>
  FollowerSet.forEachShard(followers, visit)

/**
 * Visits the shards that have followers, without listing the followers. This is enough for changes of a pulled author's
 * posts.
 */
const shardsWithoutReaders = (followers: FollowerSet.FollowerSet): Fanout.Recipients => (visit) =>
  FollowerSet.forEachShard(followers, (shard, numbers, from) => visit(shard, numbers, from, from))

/**
 * The author's decision about a post: push, pull, or both while the mode changes. A change of a post goes to the same
 * followers as a new post would.
 */
export const jobOf = (
  { authorNo, epoch, mode }: AuthorRow,
  followers: FollowerSet.FollowerSet,
  progress: Uint8Array,
  postId: bigint,
  change?: "remove" | "edit"
): Fanout.FanoutJob => ({
  postId,
  authorNo,
  epoch,
  how: change ?? mode,
  recipients: change !== undefined && mode === "pull" ? shardsWithoutReaders(followers) : allFollowers(followers),
  progress
})

/** Delivers a post, or a change of one, to the followers. */
export const deliverToFollowers = Effect.fnUntraced(function*(
  runner: Needs,
  state: AuthorState.AuthorState,
  progress: Uint8Array,
  postId: bigint,
  change?: "remove" | "edit"
) {
  const author = yield* AuthorState.row(state)
  const followers = yield* AuthorState.followers(state)
  yield* Fanout.run(runner.deliveryQueues, jobOf(state.row ?? author, followers, progress, postId, change))
})

/** Adds a post to its public and hashtag timelines. Replication does this for remote posts. */
const toPublicTimelines = (runner: Needs, row: Task, post: Post) =>
  post.absent === true ? Effect.void : Effect.andThen(
    runner.publicTimelines.toCaches(post.id, PublicTimelines.forPost(post)),
    row.task._tag === "Fanout" ? runner.publicTimelines.toStreams(post) : Effect.void
  )

/**
 * Tells the fronts about the new post and the counters of its parent. The runner that committed it may have died before
 * it did so.
 */
const invalidate = (
  runner: Needs,
  { account: author }: AuthorState.AuthorState,
  task: Extract<Task["task"], { readonly _tag: "Fanout" }>
) =>
  Effect.andThen(
    runner.authorsPosted([{ id: task.postId, author }]),
    Invalidations.parentsChanged(runner, [{ ...task, author }])
  )

/**
 * Delivers a post, or a change of one, to the author's own home timeline. This timeline gets all their posts, also
 * direct posts and posts of pulled authors. `done` gets false if the author's shard did not accept the delivery.
 *
 * The shard is usually on this runner and needs no message. If it is not (it is moving, or its lock is uncertain), a
 * delivery queue finds it.
 */
export const toOwnShard = (
  runner: Needs,
  kind: Kind,
  author: bigint,
  authorNo: number,
  postId: bigint,
  done: (isDelivered: boolean) => void
): void => {
  const lo = Snowflake.low(postId)
  const hi = Snowflake.high(postId)
  const self = Uint32Array.of(authorNo)
  const shardNo = runner.directory.shardOf(String(author))
  const shard = runner.shards.get(shardNo)
  if (shard !== undefined && runner.guard.trusted()) {
    ShardWindows.deliverOne(shard, { kind, lo, hi, authorNo, epoch: 0, words: self, from: 0, to: 1 })
    return done(true)
  }
  const header: RecordHeader = { kind, lo, hi, authorNo, epoch: 0 }
  runner.deliveryQueues.offer(shardNo, header, self, 0, 1, (_, accepted) => done(accepted))
}

/** Starts {@link toOwnShard}. The returned effect only waits for the result. */
export const startOwnDelivery = (
  runner: Needs,
  kind: Kind,
  author: bigint,
  authorNo: number,
  postId: bigint
): Effect.Effect<boolean> => {
  const delivered = Deferred.makeUnsafe<boolean>()
  toOwnShard(runner, kind, author, authorNo, postId, (is) => void Deferred.doneUnsafe(delivered, Effect.succeed(is)))
  return Deferred.await(delivered)
}

/** Delivers a post, or a change of one, to the author's own home timeline. Fails if their shard does not accept it. */
const toOwnWindow = Effect.fnUntraced(
  function*(runner: Needs, state: AuthorState.AuthorState, kind: Kind, postId: PostId) {
    const author = yield* AuthorState.row(state)
    const delivered = yield* startOwnDelivery(runner, kind, state.account, author.authorNo, postId)
    if (!delivered) return yield* Effect.fail(new Fanout.FanoutIncomplete())
  }
)

/** Runs all effects at the same time and waits for all of them. Fails if one has failed. */
const runAll = (effects: ReadonlyArray<Effect.Effect<void, DriveError>>) =>
  Effect.all(effects.map(Effect.exit), { concurrency: "unbounded" }).pipe(
    Effect.flatMap((exits) => Effect.all(exits, { discard: true }))
  )

/** A post in a group has two outbox rows: the group's reaches the members, and the author's does the rest. */
const isDeliveredBy = (post: Post, account: AccountId): boolean =>
  Audience.reachesFollowers(Audience.of(post)) || Groups.of(post) === account

/** Delivers a remote post whose outbox row `RemotePosts.ts` looks after. */
export const deliverRemote = (
  runner: Needs,
  state: AuthorState.AuthorState,
  task: Extract<Task["task"], { readonly _tag: "Fanout" }>
): Effect.Effect<void, DriveError> =>
  Effect.suspend(() => {
    AuthorState.beginFanout(state)
    const startedAt = runner.now()
    const progress = ShardBitmap.make(runner.directory.shardCount, noProgress)
    return Invalidations.parentsChanged(runner, [{ ...task, author: state.account }]).pipe(
      Effect.andThen(deliverToFollowers(runner, state, progress, task.postId)),
      Effect.map(() => fanoutSeconds.observe((runner.now() - startedAt) / 1_000)),
      Effect.ensuring(Effect.sync(() => AuthorState.endFanout(state)))
    )
  })

const isNarrowing = ({ task }: Task): boolean => task._tag === "Edited" && task.narrowedFrom !== undefined

/** Takes a post that is now for its author alone out of the followers' home timelines and lists. */
const withdraw = (runner: Needs, state: AuthorState.AuthorState, row: Task, id: PostId) =>
  Effect.andThen(
    runner.postEvent("delete", { id, author: state.account }),
    deliverToFollowers(runner, state, row.progress, id, "remove")
  )

/** Delivers a new post or an edit to everybody who gets it. Followers who have lost the post get its removal. */
const deliverPost = (runner: Needs, state: AuthorState.AuthorState, row: Task, postId: PostId, change?: "edit") =>
  Effect.flatMap(runner.readPost(postId), (post) => {
    // The post is deleted, or is an old remote post without a row. Fronts decide who gets such an edit.
    if (post === undefined) {
      return change ? deliverToFollowers(runner, state, row.progress, postId, change) : Effect.void
    }
    const isOwn = post.author === state.account
    // Members get an edit from their group, and the author is one of them.
    const isForOwnWindow = isOwn && (change === undefined || Groups.of(post) === null)
    return runAll([
      ...isForOwnWindow ? [toOwnWindow(runner, state, kinds[change ?? "push"], postId)] : [],
      ...isDeliveredBy(post, state.account) ? [deliverToFollowers(runner, state, row.progress, postId, change)] : [],
      ...isNarrowing(row) && !isDeliveredBy(post, state.account) ? [withdraw(runner, state, row, postId)] : [],
      ...isOwn ? [toPublicTimelines(runner, row, post)] : []
    ])
  })

/** Followers must not learn the id of a post that they never got. */
const deliverRemoval = (
  runner: Needs,
  state: AuthorState.AuthorState,
  row: Task,
  task: Extract<Task["task"], { readonly _tag: "Removed" }>
) => {
  const { postId, visibility } = task
  const own = toOwnWindow(runner, state, kinds.remove, postId)
  // Rows that earlier versions wrote for posts of other datacenters have no visibility.
  return visibility === null || Audience.reachesFollowers(Audience.fromNumber(visibility, undefined))
    ? Effect.andThen(
      runner.postEvent("delete", { id: postId, author: state.account }, parentsOf(task)),
      runAll([own, deliverToFollowers(runner, state, row.progress, postId, "remove")])
    )
    : Effect.andThen(runner.postsChanged([postId, ...parentsOf(task)]), own)
}

/**
 * A post's actor sends the live event of a change before it hands the row over. If a sweeper has claimed the row, the
 * actor may have ended first, or missed the response to its commit (I9). Remote edits have no visibility. The event
 * of a narrowing is sent only here.
 */
const repeatLiveEvent = (runner: Needs, author: AccountId, { attempts = 0, task }: Task) => {
  if (task._tag === "Edited" && task.visibility !== null && task.narrowedFrom !== undefined) {
    const wasPublic = Audience.isPublic(Audience.fromNumber(task.narrowedFrom, undefined))
    return wasPublic ? runner.streamChange("narrow", author, task.postId) : Effect.void
  }
  if (attempts === 0) return Effect.void
  if (task._tag === "Edited" && task.visibility !== null) return runner.streamChange("edit", author, task.postId)
  if (task._tag === "Removed" && task.repostOf === null) return runner.streamChange("delete", author, task.postId)
  return Effect.void
}

const perform = (
  runner: Needs,
  state: AuthorState.AuthorState,
  authors: AuthorStore["Service"],
  row: Task
): Effect.Effect<void, DriveError> => {
  // Edits and deletions invalidate the fronts' caches again. The runner that committed may have died before it did so,
  // and a cached copy must not outlive its post.
  const author = state.account
  switch (row.task._tag) {
    case "Fanout":
      return Effect.andThen(invalidate(runner, state, row.task), deliverPost(runner, state, row, row.task.postId))
    case "Removed":
      // A deleted account has no timeline and no followers left. Its row would be tried for ever.
      return Effect.catchTag(deliverRemoval(runner, state, row, row.task), "NotFound", () => Effect.void)
    case "Transition":
      return ModeTransitions.resume(runner, state, authors)
    case "Edited":
      return Effect.andThen(
        runner.postEvent("edit", { id: row.task.postId, author }),
        deliverPost(runner, state, row, row.task.postId, "edit")
      )
    case "Edge":
    case "Relation":
    case "Unlocked":
    case "Account":
    case "Notify":
    case "NotifyMany":
      return Effect.void
  }
}

/**
 * Processes one outbox row, and deletes it at the end. After a failure it releases the row with its progress, for the
 * next runner that claims it.
 */
export const drive = (
  runner: Needs,
  state: AuthorState.AuthorState,
  authors: AuthorStore["Service"],
  row: Task
): Effect.Effect<void, DriveError> =>
  Effect.suspend(() => {
    if (runner.driving.size >= runner.settings.fanoutsMax) {
      const full = Effect.fail(new Busy({ message: "too many fan-outs on this runner" }))
      return Effect.andThen(Effect.ignore(runner.releaseOutboxRow(row.id, row.progress)), full)
    }
    AuthorState.beginFanout(state)
    const startedAt = runner.now()
    const progress = ShardBitmap.make(runner.directory.shardCount, row.progress)
    runner.driving.set(row.id, progress)
    return repeatLiveEvent(runner, state.account, row).pipe(
      Effect.andThen(perform(runner, state, authors, { ...row, progress })),
      Effect.tap(() =>
        Effect.sync(() => {
          if (row.task._tag === "Fanout") fanoutSeconds.observe((runner.now() - startedAt) / 1_000)
        })
      ),
      Effect.andThen(runner.finishOutboxRow(row.id)),
      Effect.tapError(() => Effect.ignore(runner.releaseOutboxRow(row.id, progress))),
      Effect.ensuring(Effect.sync(() => {
        runner.driving.delete(row.id)
        AuthorState.endFanout(state)
      }))
    )
  })

/** Processes a row in the background. */
export const driveLater = (
  runner: Needs,
  state: AuthorState.AuthorState,
  authors: AuthorStore["Service"],
  row: Task
): void =>
  runner.runFork(
    Effect.catch(
      drive(runner, state, authors, row).pipe(Tracing.span("fan-out")),
      (error) => Effect.logDebug("a fan-out failed; the outbox will retry it", error)
    )
  )
