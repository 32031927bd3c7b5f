/**
 * Calls the actors as a front does. Every attempt has a timeout. Calls that fail for a time are repeated with the same
 * request key, until `patienceMillis` have passed. Home timelines are hydrated, filtered and filled up, as in a front.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { Post, PostDraft } from "@rookery/domain/posts/Post"
import * as TextTokens from "@rookery/domain/text/TextTokens"
import type { Override } from "@rookery/domain/timelines/FanoutMode"
import type { Entry, PageQuery } from "@rookery/domain/timelines/TimelinePage"
import type { RemotePosts } from "@rookery/front/read/RemotePosts"
import { Author } from "@rookery/protocol/Author"
import * as LikeEnvelopes from "@rookery/protocol/likes/LikeEnvelopes"
import * as PageBatch from "@rookery/protocol/PageBatch"
import * as PostBatches from "@rookery/protocol/PostBatches"
import { PostOwner } from "@rookery/protocol/PostOwner"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { TimelineShard } from "@rookery/protocol/TimelineShard"
import { trackRetries } from "@rookery/protocol/TrackRetries"
import { UserTimeline } from "@rookery/protocol/UserTimeline"
import { FollowedTagStore } from "@rookery/store/hashtags/FollowedTagStore"
import { ListStore } from "@rookery/store/lists/ListStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { QuoteStore } from "@rookery/store/quotes/QuoteStore"
import { Cause, Data, Effect, Option, Schedule, Scope } from "effect"
import * as HomeReader from "./HomeReader.ts"

export type Person = HomeReader.Person

export interface EditText {
  readonly text: string
  readonly spoiler: string
  readonly sensitive: boolean
  readonly language: string | null
}

/** A call that failed until time ran out. `cause` is the last attempt's error. */
export class RetriesExhausted
  extends Data.TaggedError("RetriesExhausted")<{ readonly what: string; readonly cause: unknown }>
{
  override get message(): string {
    return `${this.what}: ${this.cause instanceof Error ? this.cause.message : String(this.cause)}`
  }
}

export interface Options {
  /** Timeout of one attempt. */
  readonly attemptMillis: number
  /** Timeout of all attempts together. */
  readonly patienceMillis: number
}

/** Errors for which a front answers 503 with Retry-After. All other errors go to the client as they are. */
const retryable = new Set([
  "Unavailable",
  "MailboxFull",
  "AlreadyProcessingMessage",
  "EntityNotAssignedToRunner",
  "RunnerUnavailable",
  "PersistenceError",
  "StoreError",
  "TimeoutError",
  "Interrupted"
])

/**
 * Turns remote interruptions into errors. A runner interrupts its requests when it loses its shards, for example when
 * it stops. Unlike the front's `failIfActorStops`, this keeps their own tag, which releases report in `retries`.
 */
const failOnRemoteInterrupt = <A, E, R>(call: Effect.Effect<A, E, R>) =>
  Effect.catchCause(
    call,
    (cause): Effect.Effect<never, E | { readonly _tag: "Interrupted" }> =>
      Cause.hasInterruptsOnly(cause) ? Effect.fail({ _tag: "Interrupted" } as const) : Effect.failCause(cause)
  )

const tagOf = (error: unknown): string =>
  Cause.isTimeoutError(error) ? "TimeoutError" : String((error as { readonly _tag?: unknown } | null)?._tag)

export const make = Effect.fnUntraced(function*(options: Options, remotePosts?: RemotePosts) {
  const directory = yield* ShardDirectory.make
  const posts = yield* PostStore
  const followedTags = yield* FollowedTagStore
  const lists = yield* ListStore
  const quotes = yield* QuoteStore
  const author = yield* Author.client
  // A caller needs no scope: an idle sender holds nothing.
  const scope = Option.getOrElse(yield* Effect.serviceOption(Scope.Scope), () => Scope.makeUnsafe())
  const sendPost = yield* Scope.provide(PostBatches.makeSender(directory, options.attemptMillis), scope)
  const sendLike = yield* Scope.provide(LikeEnvelopes.makeSender(directory, options.attemptMillis), scope)
  const userTimeline = yield* UserTimeline.client
  const timelineShard = yield* TimelineShard.client
  const postOwner = yield* PostOwner.client
  /** The number of failed attempts for each error tag. */
  const retries = new Map<string, number>()

  const withRetries = <A, E>(
    what: string,
    attempt: Effect.Effect<A, E>
  ): Effect.Effect<A, RetriesExhausted | Exclude<E, { readonly _tag: "StoreError" | "Unavailable" }>> =>
    failOnRemoteInterrupt(attempt).pipe(
      Effect.timeout(options.attemptMillis),
      Effect.tapError((error) => Effect.sync(() => retries.set(tagOf(error), (retries.get(tagOf(error)) ?? 0) + 1))),
      Effect.retry({
        while: (error) => retryable.has(tagOf(error)),
        schedule: Schedule.jittered(Schedule.spaced("100 millis")).pipe(
          Schedule.upTo({ duration: options.patienceMillis })
        )
      }),
      Effect.mapError((error) => retryable.has(tagOf(error)) ? new RetriesExhausted({ what, cause: error }) : error)
    ) as Effect.Effect<A, RetriesExhausted | Exclude<E, { readonly _tag: "StoreError" | "Unavailable" }>>

  const publish = (by: AccountId, requestKey: string, draft: PostDraft) =>
    withRetries(`publish of ${by}`, sendPost({ author: by, requestKey, draft }))

  const setOverride = (account: AccountId, override: Override) =>
    withRetries(`override of ${account}`, author(String(account)).SetOverride({ override }))

  const describe = (account: AccountId) => withRetries(`description of ${account}`, author(String(account)).Describe())

  const setFollow = (by: AccountId, followee: AccountId, following: boolean) =>
    withRetries(`follow of ${followee} by ${by}`, userTimeline(String(by)).SetFollow({ followee, following }))

  const setBlock = (by: AccountId, other: AccountId, blocked: boolean) =>
    withRetries(`block of ${other} by ${by}`, userTimeline(String(by)).SetBlock({ other, blocked }))

  const setMute = (by: AccountId, other: AccountId, muted: boolean) =>
    withRetries(
      `mute of ${other} by ${by}`,
      userTimeline(String(by)).SetMute({ other, muted, notifications: true, millis: null })
    )

  const edit = (by: AccountId, post: PostId, change: EditText) =>
    withRetries(
      `edit of ${post}`,
      postOwner(String(post)).Edit({ by, ...change, mentions: TextTokens.namesOf(change.text, "") })
    )

  const remove = (by: AccountId, post: PostId) =>
    withRetries(`delete of ${post}`, trackRetries((again) => postOwner(String(post)).Delete({ by, again })))

  const setLike = (by: AccountId, post: PostId, liked: boolean, emoji?: string) =>
    withRetries(`like of ${post} by ${by}`, sendLike(post, by, liked, emoji))

  /** Reads one page of ids from the actor. Some of the posts may be deleted already. */
  const skeleton = (reader: Person, query: PageQuery): Effect.Effect<ReadonlyArray<Entry>, RetriesExhausted> =>
    withRetries(
      `home of ${reader.id}`,
      Effect.flatMap(
        timelineShard(directory.timelineShardId(directory.shardOf(String(reader.id)))).Read({
          requests: PageBatch.encodeRequests([{ ...query, reader: reader.id, readerNo: reader.no }])
        }),
        (bytes) => {
          const answer = PageBatch.decodeAnswers(bytes)[0]!
          if (answer.status === PageBatch.statuses.ok) return Effect.succeed(answer.entries)
          return Effect.fail(
            { _tag: answer.status === PageBatch.statuses.unavailable ? "Unavailable" : "NotFound" } as const
          )
        }
      )
    ) as Effect.Effect<ReadonlyArray<Entry>, RetriesExhausted>

  /** Loads the posts of `entries`, in order. Leaves out deleted posts, and reposts of deleted posts. */
  const hydrate = (entries: ReadonlyArray<Entry>): Effect.Effect<ReadonlyArray<Post>, RetriesExhausted> =>
    withRetries(
      "hydration",
      Effect.gen(function*() {
        const found = yield* posts.byIds(entries.map((entry) => entry.id as PostId))
        const originals = yield* posts.byIds([...new Set(found.flatMap((post) => post.repostOf ?? []))])
        const existing = new Set(originals.map((post) => post.id))
        const byId = new Map(found.map((post) => [post.id as bigint, post]))
        return entries.flatMap((entry) => byId.get(entry.id) ?? [])
          .filter((post) => post.repostOf === null || existing.has(post.repostOf))
      })
    )

  const reader = yield* HomeReader.make(skeleton, remotePosts)

  /** Reads one page as a front does. */
  const home = (person: Person, query: PageQuery): Effect.Effect<ReadonlyArray<Post>, RetriesExhausted> =>
    withRetries(`home of ${person.id}`, reader.home(person, query))

  const list = (owner: Person, id: bigint, query: PageQuery): Effect.Effect<ReadonlyArray<Post>, RetriesExhausted> =>
    withRetries(`list of ${owner.id}`, reader.list(owner, id, query))

  /** Adds an account to a list, or removes it. */
  const setListed = (
    owner: AccountId,
    id: bigint,
    other: AccountId,
    listed: boolean
  ): Effect.Effect<void, RetriesExhausted> =>
    Effect.flatMap(
      withRetries(
        `list of ${owner}`,
        listed ? lists.addMembers(owner, id, [other]) : lists.removeMembers(owner, id, [other])
      ),
      (written) =>
        typeof written !== "object" || written.outboxId === undefined
          ? Effect.void
          : withRetries(
            `home of ${owner} after a change of a list`,
            userTimeline(String(owner)).ResumeEdge({ outboxId: written.outboxId })
          )
    ) as Effect.Effect<void, RetriesExhausted>

  const followTag = (by: AccountId, tag: string, following: boolean): Effect.Effect<void, RetriesExhausted> =>
    withRetries(
      `follow of #${tag} by ${by}`,
      Effect.gen(function*() {
        const result = yield* followedTags.set(by, tag, following)
        if (result._tag === "Changed") yield* userTimeline(String(by)).ResumeEdge({ outboxId: result.outboxId })
      })
    ) as Effect.Effect<void, RetriesExhausted>

  return {
    describe,
    directory,
    edit,
    followTag,
    home,
    load: reader.load,
    owners: reader.owners,
    hydrate,
    list,
    publish,
    remove,
    retries,
    revoke: (quoted: PostId, quoting: PostId) =>
      withRetries(`revocation of ${quoting}`, quotes.revoke(quoted, quoting)),
    setBlock,
    setFollow,
    setLike,
    setListed,
    setMute,
    setOverride,
    skeleton,
    statuses: (viewer: Person, ids: ReadonlyArray<bigint>) => withRetries("statuses", reader.statuses(viewer, ids))
  }
})

export type Client = Effect.Success<ReturnType<typeof make>>
