/**
 * Sends messages from a front to actors, with a timeout and retries. A retried write has the same request key, so that
 * it happens once.
 */
import type { AccountId, LocalNo, PostId } from "@rookery/domain/ids/Ids"
import type { MediaEdit } from "@rookery/domain/media/Media"
import type { PollDraft } from "@rookery/domain/polls/Poll"
import type * as Narrowing from "@rookery/domain/posts/Narrowing"
import type * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import type { Post, PostDraft } from "@rookery/domain/posts/Post"
import * as Disk from "@rookery/observe/Disk"
import * as Metrics from "@rookery/observe/Metrics"
import * as Outages from "@rookery/observe/Outages"
import * as Waits from "@rookery/observe/slow/Waits"
import * as Tracing from "@rookery/observe/Tracing"
import { Author } from "@rookery/protocol/Author"
import {
  awaitingLocks,
  failIfActorStops,
  type NotFound,
  NotSent,
  type Refused,
  RunnerSilent,
  type Unavailable
} from "@rookery/protocol/Errors"
import type { LikedPost, LikeEnvelopes, NewLike } from "@rookery/protocol/likes/LikeEnvelopes"
import type { PostBatches } from "@rookery/protocol/PostBatches"
import { PostOwner } from "@rookery/protocol/PostOwner"
import { Recommendations, type Recommended, type RecommendRequest } from "@rookery/protocol/Recommendations"
import { type People, Relationships, type Suggestion } from "@rookery/protocol/Relationships"
import { Session } from "@rookery/protocol/Session"
import type { SessionEnvelopes } from "@rookery/protocol/sessions/SessionEnvelopes"
import type { ShardDirectory } from "@rookery/protocol/ShardDirectory"
import { type PublicTimelineQuery, TimelineShard } from "@rookery/protocol/TimelineShard"
import { trackRetries } from "@rookery/protocol/TrackRetries"
import { type FollowFlags, UserTimeline } from "@rookery/protocol/UserTimeline"
import { Cause, Duration, Effect, flow, Schedule, type Stream } from "effect"
import type { ClusterError, Sharding } from "effect/cluster"
import * as CallOrder from "./features/streaming/channels/CallOrder.ts"
import { ApiError, notFound, runnerSilent, unavailable } from "./http/Errors.ts"
import * as Failures from "./http/Failures.ts"

/** Errors of the cluster when it cannot deliver a message. */
export type Refusal =
  | ClusterError.MailboxFull
  | ClusterError.AlreadyProcessingMessage
  | ClusterError.PersistenceError
  | ClusterError.EntityNotAssignedToRunner

type CallError = Refusal | Unavailable | NotFound | Refused

/**
 * Whether a retry may help. While Postgres is down it does not, unless the runner has seen its return first.
 * It also notes when a runner has found the database's disk full, so that the answer names it.
 */
const isRetryable = (error: CallError): boolean => {
  if (error._tag === "Unavailable" && Disk.isCauseOf(error.reason)) Disk.databaseFailed()
  if (
    error._tag === "NotFound" || error._tag === "Refused" || error instanceof NotSent ||
    Outages.isDownForLong("Postgres") && !(error._tag === "Unavailable" && error.reason === awaitingLocks)
  ) return false
  Metrics.retries.at(error._tag).value++
  return true
}

const inRunners = Waits.on("runners")

const firstRetryMillis = 20

/** Later retries wait 40, 80 … 640 ms with jitter, until the surrounding timeout ends them. */
const backoff = Schedule.exponential(2 * firstRetryMillis).pipe(
  Schedule.modifyDelay(({ duration }) => Effect.succeed(Duration.min(duration, Duration.millis(640)))),
  Schedule.jittered
)

const answerOf = (error: CallError | Cause.TimeoutError | ApiError): ApiError =>
  error._tag === "NotFound"
    ? notFound()
    : error._tag === "Refused"
    ? new ApiError({ status: 422, error: error.reason, ...error.code !== undefined && { code: error.code } })
    : error instanceof RunnerSilent
    ? runnerSilent
    : unavailable()

/**
 * Retries a call for `millis`. If the actor has said why it cannot answer, `log` gets the reason, since the client only
 * sees a 503.
 */
const bounded =
  (millis: number, log: (cause: Cause.Cause<unknown>) => void) =>
  <A>(call: Effect.Effect<A, CallError>): Effect.Effect<A, ApiError> =>
    Effect.suspend(() => {
      let last: CallError | undefined
      const giveUp = () => {
        if (last?._tag === "Unavailable") log(Cause.fail(last))
        return Effect.fail(unavailable())
      }
      const mayRetry = (error: CallError): boolean => isRetryable(last = error)
      const attempt = Tracing.span("message", { kind: "client" })(failIfActorStops(call))
      return attempt.pipe(
        // Few calls need a schedule, so it is set up only after a failure.
        Effect.catchIf(
          mayRetry,
          () => Effect.delay(Effect.retry(attempt, { while: mayRetry, schedule: backoff }), firstRetryMillis)
        ),
        Effect.mapError(answerOf),
        Effect.timeoutOrElse({ duration: millis, orElse: giveUp }),
        inRunners
      )
    })

/** Fails at once while Postgres is unavailable. In the runner, the call would wait behind statements that hang. */
const needsPostgres = <A, E>(call: Effect.Effect<A, E>): Effect.Effect<A, E | ApiError> =>
  Effect.suspend((): Effect.Effect<A, E | ApiError> => {
    if (!Outages.breakers.Postgres.isOpen()) return call
    Outages.breakers.Postgres.refuse()
    return Effect.fail(unavailable())
  })

/**
 * Who asks about the follow graph. `hidden` has the local numbers of people whom they must not see, as 32-bit words.
 */
export interface GraphViewer {
  readonly id: AccountId
  readonly no: LocalNo
  readonly hidden: Uint8Array
  /** For suggestions: whether the option `spam_protection` is on. */
  readonly isProtected?: boolean
}

export interface GraphCalls {
  readonly familiar: (
    viewer: GraphViewer,
    others: ReadonlyArray<LocalNo>,
    limit: number
  ) => Effect.Effect<ReadonlyArray<People>, ApiError>
  readonly common: (viewer: GraphViewer, one: LocalNo, other: LocalNo, limit: number) => Effect.Effect<People, ApiError>
  readonly path: (viewer: GraphViewer, from: LocalNo, to: LocalNo) => Effect.Effect<ReadonlyArray<LocalNo>, ApiError>
  readonly suggest: (
    viewer: GraphViewer,
    tags: ReadonlyArray<string>,
    limit: number
  ) => Effect.Effect<ReadonlyArray<Suggestion>, ApiError>
  readonly dismiss: (viewer: Pick<GraphViewer, "id" | "no">, target: AccountId) => Effect.Effect<void, ApiError>
}

/** Calls of actors. All but `events` fail with 404, 422 or 503, as the client should see it. */
export interface ActorCalls {
  readonly publish: (author: AccountId, requestKey: string, draft: PostDraft) => Effect.Effect<Post, ApiError>
  readonly edit: (
    post: PostId,
    change: {
      readonly by: AccountId
      readonly text: string
      readonly spoiler: string
      readonly sensitive: boolean
      readonly language: string | null
      readonly mentions: ReadonlyArray<string>
      readonly media?: ReadonlyArray<MediaEdit>
      readonly poll?: PollDraft | null
      readonly parts?: PartsBlob.Patch
      readonly basedOn?: number
    }
  ) => Effect.Effect<Post, ApiError>
  readonly narrow: (post: PostId, by: AccountId, target: Narrowing.Target) => Effect.Effect<Post, ApiError>
  /** Changes parts without an edit (docs/development/post-parts.md). */
  readonly setParts: (
    post: PostId,
    change: {
      readonly parts: PartsBlob.Patch
      readonly mergeCustom?: string
      readonly by?: AccountId
      readonly basedOn?: number
    }
  ) => Effect.Effect<Post, ApiError>
  readonly remove: (post: PostId, by: AccountId) => Effect.Effect<Post, ApiError>
  /** Removes a post as a moderator, with a reason. */
  readonly moderate: (post: PostId, by: AccountId, reason: string) => Effect.Effect<Post, ApiError>
  readonly setLike: (post: PostId, by: AccountId, liked: boolean) => Effect.Effect<Post, ApiError>
  /** Like `setLike`, for a post that was just read. It is cheaper, since the runner need not read the post. */
  readonly like: (copy: Post, by: AccountId, liked: boolean, emoji?: string) => Effect.Effect<LikedPost, ApiError>
  /** Votes in the post's poll, and returns the post with its new totals. */
  readonly vote: (post: PostId, by: AccountId, choices: number) => Effect.Effect<Post, ApiError>
  readonly setFollow: (
    reader: AccountId,
    followee: AccountId,
    following: boolean,
    flags?: FollowFlags
  ) => Effect.Effect<void, ApiError>
  readonly setBlock: (account: AccountId, other: AccountId, blocked: boolean) => Effect.Effect<void, ApiError>
  readonly setMute: (
    account: AccountId,
    change: {
      readonly other: AccountId
      readonly muted: boolean
      readonly notifications: boolean
      readonly millis: number | null
    }
  ) => Effect.Effect<void, ApiError>
  readonly answerFollow: (account: AccountId, follower: AccountId, accepted: boolean) => Effect.Effect<void, ApiError>
  readonly removeFollower: (account: AccountId, follower: AccountId) => Effect.Effect<void, ApiError>
  /**
   * Applies a committed change of relations to the account's home timeline. `outboxId` is the change's row in the
   * outbox.
   */
  readonly resumeRelation: (account: AccountId, outboxId: bigint) => Effect.Effect<void, ApiError>
  /** Sends a `PageBatch` to a shard, and returns its answers. */
  readonly readPages: (shard: number, requests: Uint8Array) => Effect.Effect<Uint8Array, ApiError>
  /**
   * Like `readPages`, for people of several shards on one runner. `shards` are 32-bit words. Reads only the runner's
   * memory, and also returns the runner's number. With `load`, the runner first loads missing windows.
   */
  readonly readMemory: (
    shard: number,
    shards: Uint8Array,
    requests: Uint8Array,
    load: boolean
  ) => Effect.Effect<{ readonly runner: number; readonly answers: Uint8Array }, ApiError>
  /**
   * Reads pages of public and hashtag timelines from the shard that owns them, in order. Null for a page that could not
   * be read.
   */
  readonly readPublicTimelines: (
    shard: number,
    queries: ReadonlyArray<PublicTimelineQuery>
  ) => Effect.Effect<ReadonlyArray<ReadonlyArray<bigint> | null>, ApiError>
  /** Questions about the follow graph (protocol/Relationships.ts). */
  readonly relationships: GraphCalls
  /** Searches the recent engagement for a reader. Null if their runner is loading it. */
  readonly recommend: (reader: AccountId, request: RecommendRequest) => Effect.Effect<Recommended, ApiError>
  /** Returns the people who are connected, from a list of local numbers in one shard. Both are 32-bit words. */
  readonly online: (shard: number, people: Uint8Array) => Effect.Effect<Uint8Array, ApiError>
  /** A person's connects and disconnects reach their `Session` in the order of the calls. */
  readonly connect: (account: AccountId, accountNo: LocalNo, front: string) => Effect.Effect<void, ApiError>
  readonly disconnect: (account: AccountId, accountNo: LocalNo, front: string) => Effect.Effect<void, ApiError>
  /** Live events of a shard. There is no timeout: the stream runs until the shard moves to another runner. */
  readonly events: (shard: number, front: string, sharedBy: string) => Stream.Stream<Uint8Array, Refusal | Unavailable>
}

/** Without the envelopes, each post, like and connection is a message of its own. */
export const make = (
  directory: ShardDirectory,
  limits: { readonly readMillisMax: number; readonly writeMillisMax: number },
  postBatches: PostBatches = () => Effect.undefined,
  likeEnvelopes: LikeEnvelopes = () => Effect.undefined,
  sessionEnvelopes: SessionEnvelopes = () => Effect.succeed(false)
): Effect.Effect<ActorCalls, never, Sharding.Sharding> =>
  Effect.gen(function*() {
    const author = yield* Author.client
    const postOwner = yield* PostOwner.client
    const userTimeline = yield* UserTimeline.client
    const session = yield* Session.client
    const timelineShard = yield* TimelineShard.client
    const log = Failures.makeLog(Effect.runForkWith(yield* Effect.context<never>()))
    const read = bounded(limits.readMillisMax, log)
    const write = flow(bounded(limits.writeMillisMax, log), needsPostgres)
    const relationships = yield* Relationships.client
    const recommendations = yield* Recommendations.client
    const shardIdOf = (account: AccountId): string => directory.timelineShardId(directory.shardOf(String(account)))
    const graphOf = (viewer: AccountId) => relationships(shardIdOf(viewer))
    const like = (one: NewLike): Effect.Effect<LikedPost, ApiError> =>
      Effect.matchEffect(needsPostgres(inRunners(likeEnvelopes(one))), {
        onSuccess: (done) =>
          done !== undefined ? Effect.succeed(done) : Effect.map(
            write(
              postOwner(String(one.postId)).SetLike({
                by: one.account,
                liked: one.liked,
                ...one.emoji && { emoji: one.emoji }
              })
            ),
            (post) => ({ post })
          ),
        onFailure: (error) => Effect.fail(answerOf(error))
      })
    const inOrder = CallOrder.make(limits.readMillisMax)
    const setConnected = (isConnected: boolean): ActorCalls["connect"] => (account, accountNo, front) => {
      const sent = Effect.flatMap(sessionEnvelopes({ account, accountNo, front, isConnected }), (isDone) => {
        if (isDone) return Effect.void
        const actor = session(String(account))
        return isConnected ? actor.Connect({ accountNo, front }) : actor.Disconnect({ accountNo, front })
      })
      return inOrder(accountNo, read(sent))
    }

    return {
      relationships: {
        familiar: ({ hidden, id, no }, others, limit) =>
          read(graphOf(id).Familiar({ viewer: no, hidden, others, limit })),
        common: ({ hidden, id, no }, one, other, limit) =>
          read(graphOf(id).Common({ viewer: no, hidden, one, other, limit })),
        path: ({ hidden, id, no }, from, to) => read(graphOf(id).Path({ viewer: no, hidden, from, to })),
        suggest: ({ hidden, id, isProtected = false, no }, tags, limit) =>
          read(graphOf(id).Suggest({ viewer: no, hidden, tags, limit, isProtected })),
        dismiss: ({ id, no }, target) => write(graphOf(id).Dismiss({ viewer: no, account: id, target }))
      },
      recommend: (id, request) => read(recommendations(shardIdOf(id)).Recommend(request)),
      publish: (id, requestKey, draft) =>
        Effect.matchEffect(needsPostgres(inRunners(postBatches({ author: id, requestKey, draft }))), {
          onSuccess: (post) =>
            post === undefined ? write(author(String(id)).Publish({ requestKey, draft })) : Effect.succeed(post),
          onFailure: (error) => Effect.fail(answerOf(error))
        }),
      edit: (id, change) => write(postOwner(String(id)).Edit(change)),
      setParts: (id, change) => write(postOwner(String(id)).SetParts(change)),
      narrow: (id, by, target) => write(postOwner(String(id)).Narrow({ by, target })),
      remove: (id, by) => write(trackRetries((again) => postOwner(String(id)).Delete({ by, again }))),
      moderate: (id, by, reason) =>
        write(trackRetries((again) => postOwner(String(id)).Moderate({ by, reason, again }))),
      setLike: (postId, account, liked) => Effect.map(like({ postId, account, liked }), ({ post }) => post),
      like: (copy, account, liked, emoji) => like({ postId: copy.id, account, liked, emoji, copy }),
      vote: (id, by, choices) => write(trackRetries((again) => postOwner(String(id)).Vote({ by, choices, again }))),
      setFollow: (id, followee, following, flags) =>
        write(userTimeline(String(id)).SetFollow({ followee, following, ...(flags === undefined ? {} : { flags }) })),
      setBlock: (id, other, blocked) => write(userTimeline(String(id)).SetBlock({ other, blocked })),
      setMute: (id, change) => write(userTimeline(String(id)).SetMute(change)),
      answerFollow: (id, follower, accepted) =>
        write(trackRetries((again) => userTimeline(String(id)).AnswerFollow({ follower, accepted, again }))),
      removeFollower: (id, follower) => write(userTimeline(String(id)).RemoveFollower({ follower })),
      resumeRelation: (id, outboxId) => write(userTimeline(String(id)).ResumeEdge({ outboxId })),
      readPages: (shard, requests) => read(timelineShard(directory.timelineShardId(shard)).Read({ requests })),
      readMemory: (shard, shards, requests, load) =>
        read(timelineShard(directory.timelineShardId(shard)).ReadMemory({ shards, requests, load })),
      readPublicTimelines: (shard, queries) =>
        read(timelineShard(directory.timelineShardId(shard)).PublicTimelinePages({ queries })),
      online: (shard, people) => read(timelineShard(directory.timelineShardId(shard)).Online({ people })),
      connect: setConnected(true),
      disconnect: setConnected(false),
      events: (shard, front, sharedBy) => timelineShard(directory.timelineShardId(shard)).Events({ front, sharedBy })
    }
  })
