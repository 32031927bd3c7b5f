/**
 * The `Author` actors of one runner. An actor starts with its first message and stops when it is idle. Actors with new
 * posts share one commit.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Jobs from "@rookery/observe/Jobs"
import { authorStarts } from "@rookery/observe/Metrics"
import * as Tracing from "@rookery/observe/Tracing"
import * as Batcher from "@rookery/protocol/Batcher"
import { Unavailable } from "@rookery/protocol/Errors"
import type { NewPost } from "@rookery/protocol/Publisher"
import { OutboxStore } from "@rookery/store/outbox/OutboxStore"
import { PostStore, type PublishResult } from "@rookery/store/posts/PostStore"
import { Cause, Duration, Effect, type Scope } from "effect"
import { ShardingConfig } from "effect/cluster"
import type * as StaleVersions from "../StaleVersions.ts"
import * as AuthorState from "./AuthorState.ts"
import * as Commits from "./Commits.ts"
import * as NewPosts from "./NewPosts.ts"

type Actor = AuthorState.AuthorActor
type Submission = AuthorState.Submission

/** How often idle actors are stopped, in milliseconds. */
const stopMillis = 3_000

export interface Authors {
  /** Returns the state of an author's actor, which runs at least until the scope closes. */
  readonly hold: (account: AccountId) => Effect.Effect<AuthorState.AuthorState, never, Scope.Scope>
  /**
   * Puts each post into the mailbox of its author, whose shard this runner must have. Returns the answers in order,
   * when each post is refused, or committed and in its author's own window.
   */
  readonly publish: (posts: ReadonlyArray<NewPost>, ticket?: bigint) => Effect.Effect<ReadonlyArray<AuthorState.Answer>>
  /** Returns the state with which to deliver a committed remote post. This runner must have the author's shard. */
  readonly forRemotePost: (account: AccountId) => AuthorState.AuthorState
  /** How many actors run. */
  readonly count: () => number
}

/**
 * Answers and fan-out take longer than a commit. They wait until the next commit is sent, at the end of this turn of the
 * event loop, so that Postgres works meanwhile.
 */
const afterNextCommitIsSent = Effect.callback<void>((resume) => {
  setImmediate(() => setImmediate(resume, Effect.void))
})

const failAll = (submissions: ReadonlyArray<Submission>, cause: Cause.Cause<unknown>) =>
  Effect.suspend(() => {
    const error = new Unavailable({ reason: String(Cause.squash(cause)) })
    for (const submission of submissions) AuthorState.onFailure(submission, error)
    return Cause.hasDies(cause) ? Effect.logError("a commit of posts failed", cause) : Effect.void
  })

/**
 * Applies the commit's result for one post. Returns the post if it is stored, and otherwise sends the refusal.
 * `generation` is that of the follower cache before the commit.
 */
const onResult = (
  { answer, state, trace }: Submission,
  result: StaleVersions.Current<PublishResult>,
  generation: number
): NewPosts.NewPost | undefined => {
  if (result._tag === "Published") {
    // Without an entity the actor gets no changes of its followers, and cannot tell whether its shard was on another
    // runner meanwhile.
    if (state.entities === 0) AuthorState.forgetOlderThan(state, result.author)
    AuthorState.learn(state, result.author, generation)
    if (result.followers !== undefined) state.source.offer(result.followers)
    return { state, post: result.post, outboxId: result.outboxId, trace, answer }
  }
  if (result._tag === "Repeated") return { state, post: result.post, outboxId: undefined, trace, answer }
  answer(Commits.refusalOf(result))
  return undefined
}

/** Returns the function that commits the next posts of some actors. Each gets the same share of the commit. */
const makeTurn = (runner: NewPosts.Needs, hooks: Commits.PublishHooks) =>
  Effect.gen(function*() {
    const commit = yield* Commits.make((yield* PostStore).publishTogether, runner.settings.claimMillis, hooks)
    const deliver = NewPosts.make(runner, yield* OutboxStore)

    const settle = (submissions: ReadonlyArray<Submission>, results: ReadonlyArray<PublishResult>, since: number) => {
      const committed: Array<NewPosts.NewPost> = []
      const stale: Array<Submission> = []
      results.forEach((result, i) => {
        if (result._tag === "Stale") return void stale.push(submissions[i]!)
        const post = onResult(submissions[i]!, result, since)
        if (post !== undefined) committed.push(post)
      })
      stale.toReversed().forEach(AuthorState.onStale)
      runner.runFork(Effect.map(afterNextCommitIsSent, () => deliver(committed)))
    }

    return (actors: ReadonlyArray<Actor>): Effect.Effect<void> => {
      const share = Math.floor(Commits.postsMax / actors.length)
      const submissions = actors.flatMap((actor) => AuthorState.takePosts(actor, share))
      if (submissions.length === 0) return Effect.void
      const generation = runner.followerCache.generation()
      return commit(submissions).pipe(
        Effect.map(({ proposals, results }) => settle(proposals, results, generation)),
        Effect.catchCause((cause) => failAll(submissions, cause))
      )
    }
  })

export const make = (runner: NewPosts.Needs, hooks: Commits.PublishHooks) =>
  Effect.gen(function*() {
    const running = new Map<AccountId, Actor>()
    const takeTurn = yield* makeTurn(runner, hooks)
    const turns: Batcher.Batcher<Actor, void, never> = yield* Batcher.make({
      batchMax: Commits.postsMax,
      send: (actors: ReadonlyArray<Actor>) => Effect.map(takeTurn(actors), () => actors.map(endTurn))
    })
    const endTurn = (actor: Actor): void => {
      if (AuthorState.endTurn(actor)) turns.add(actor)
    }

    const actorOf = (account: AccountId): Actor => {
      const known = running.get(account)
      if (known !== undefined) return known
      const actor = AuthorState.makeActor(account, runner.followerCache)
      running.set(account, actor)
      authorStarts.value++
      return actor
    }
    const stopIfIdle = (actor: Actor): void => {
      if (!actor.isBusy && actor.entities === 0) running.delete(actor.account)
    }

    const idleMillis = Duration.toMillis((yield* ShardingConfig.ShardingConfig).entityMaxIdleTime)
    yield* Jobs.start(
      { name: "idle-authors", everyMillis: stopMillis, isDelayed: true },
      Effect.sync(() => {
        const before = runner.now() - idleMillis
        for (const actor of running.values()) if (actor.usedAt < before) stopIfIdle(actor)
      })
    )

    const hold: Authors["hold"] = (account) =>
      Effect.acquireRelease(
        Effect.sync(() => {
          const actor = actorOf(account)
          AuthorState.attachEntity(actor)
          return actor
        }),
        (actor) =>
          Effect.sync(() => {
            AuthorState.detachEntity(actor)
            stopIfIdle(actor)
          })
      )

    const publish: Authors["publish"] = (posts, ticket) =>
      posts.length === 0 ? Effect.succeed([]) : Effect.callback((resume) => {
        const [trace, now] = [Tracing.current(), runner.now()]
        const answers: Array<AuthorState.Answer> = []
        let open = posts.length
        const submissions = posts.map(({ author, draft, requestKey }, i) => {
          const state = actorOf(author)
          const answer = (one: AuthorState.Answer): void => {
            if (answers[i] !== undefined) return
            answers[i] = one
            if (--open === 0) resume(Effect.succeed(answers))
          }
          const submission: Submission = { state, requestKey, draft, ticket, trace, answer, retries: 0 }
          if (AuthorState.submit(submission, now)) turns.add(state)
          return submission
        })
        return Effect.sync(() => submissions.forEach(AuthorState.withdraw))
      })

    const forRemotePost: Authors["forRemotePost"] = (account) => {
      const actor = actorOf(account)
      AuthorState.beforeRemotePost(actor, runner.now())
      return actor
    }

    return { hold, publish, forRemotePost, count: () => running.size } satisfies Authors
  })
