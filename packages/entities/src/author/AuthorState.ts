/**
 * The state of an `Author` actor, and every change of it: its row, its followers, and its mailbox of new posts. The row
 * and the followers are loaded again from the database when they may be stale.
 *
 * The actor is a plain object, so that a post can afford to start it (docs/decisions/0192). `Authors.ts` starts and
 * stops the actors of a runner, and schedules their commits. An actor's part in one batched commit is called a turn.
 * `AuthorLive.ts` handles all other messages.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { Post, PostDraft } from "@rookery/domain/posts/Post"
import * as FollowerSet from "@rookery/fanout/FollowerSet"
import type * as Tracing from "@rookery/observe/Tracing"
import type { Edge, ModeRow } from "@rookery/protocol/Author"
import { NotFound, type Refused, type Unavailable } from "@rookery/protocol/Errors"
import type { AuthorRow } from "@rookery/store/author/AuthorStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Semaphore } from "effect"
import * as StaleVersions from "../StaleVersions.ts"
import type { CachedFollowers, FollowerCache } from "./FollowerCache.ts"

export interface AuthorState {
  readonly account: AccountId
  /** The last known row. `undefined` before the first load, and when the row may be stale. */
  row: AuthorRow | undefined
  cachedFollowers: CachedFollowers | undefined
  /** The generation of `source` when the row and the followers were read. */
  generation: number
  readonly source: FollowerCache
  /** Allows one load of row or followers at a time. */
  readonly loading: Semaphore.Semaphore
  /** Allows one transition at a time. */
  readonly transition: Semaphore.Semaphore
  /** Number of this author's fan-outs that this runner drives now. */
  backlog: number
}

export type Answer = Post | Unavailable | NotFound | Refused

export interface AuthorActor extends AuthorState {
  /** Posts that wait for a turn, oldest first. */
  mailbox: Array<Submission>
  /**
   * Whether the actor is queued for a commit or in one. It is in one commit at a time, so its posts commit in the order
   * of the mailbox.
   */
  isBusy: boolean
  /** The number of cluster entities attached to the actor: 0 or 1, except while an entity is being replaced. */
  entities: number
  /** When it last had a post, in milliseconds since 1970. */
  usedAt: number
}

/** A post in a mailbox. */
export interface Submission {
  readonly ticket?: bigint | undefined
  readonly state: AuthorActor
  readonly requestKey: string
  readonly draft: PostDraft
  readonly trace: Tracing.Parent | undefined
  readonly answer: (answer: Answer) => void
  /** How many commits found that another owner had written the author's row. */
  retries: number
}

export const make = (account: AccountId, source: FollowerCache): AuthorState => ({
  account,
  row: undefined,
  cachedFollowers: undefined,
  generation: source.generation(),
  source,
  loading: Semaphore.makeUnsafe(1),
  transition: Semaphore.makeUnsafe(1),
  backlog: 0
})

export const makeActor = (account: AccountId, source: FollowerCache): AuthorActor =>
  Object.assign(make(account, source), { mailbox: [], isBusy: false, entities: 0, usedAt: 0 })

/** Sets the cached row. After undefined, the next use loads the row. */
export const setRow = (state: AuthorState, row: AuthorRow | undefined): void => {
  state.row = row
}

/** The next use loads the row again, and checks the followers against it. */
export const forget = (state: AuthorState): void => {
  state.row = undefined
  state.cachedFollowers = undefined
}

/** Forgets what `row` shows to be stale. */
export const forgetOlderThan = (state: AuthorState, row: AuthorRow): void => {
  if (state.row !== undefined && state.row.version <= row.version) state.row = undefined
  if (state.cachedFollowers?.edgeSequence !== row.edgeSequence) state.cachedFollowers = undefined
}

const forgetOutdated = (state: AuthorState): void => {
  const generation = state.source.generation()
  if (state.generation === generation) return
  state.generation = generation
  forget(state)
}

const newer = (known: AuthorRow | undefined, other: AuthorRow): AuthorRow =>
  known === undefined || known.version < other.version ? other : known

/** The row version that the next commit expects. Undefined while the row is not known. */
export const versionOf = (state: AuthorState): number | undefined => {
  forgetOutdated(state)
  return state.row?.version
}

/**
 * Records the row that a commit returned. If a row is known already, only its version changes, since edges keep its
 * other fields current.
 *
 * Read `generation` before the commit. If it has changed since, the row may be stale and is ignored.
 */
export const learn = (state: AuthorState, row: AuthorRow, generation: number): void => {
  forgetOutdated(state)
  if (state.generation !== generation) return
  state.row = state.row === undefined ? row : { ...state.row, version: Math.max(state.row.version, row.version) }
}

/** Reads the row. The caller must hold `loading`. The row may be cleared at any time. */
const readRow = Effect.fnUntraced(function*(state: AuthorState): Effect.fn.Return<AuthorRow, StoreError | NotFound> {
  if (state.row !== undefined) return state.row
  const loaded = yield* state.source.row(state.account)
  if (loaded === undefined) return yield* Effect.fail(new NotFound({ what: "account" }))
  // A commit may have returned a newer row during the load.
  return state.row = newer(state.row, loaded)
})

const readFollowers = Effect.fnUntraced(
  function*(state: AuthorState): Effect.fn.Return<FollowerSet.FollowerSet, StoreError | NotFound> {
    if (state.cachedFollowers !== undefined) return state.cachedFollowers.followers
    const loaded = yield* state.source.followers(state.account, (yield* readRow(state)).edgeSequence)
    // A set that arrived during the load may have got edges already.
    return (state.cachedFollowers ??= loaded).followers
  }
)

/** Returns the row, and loads it if needed. */
export const row = (state: AuthorState): Effect.Effect<AuthorRow, StoreError | NotFound> =>
  Effect.suspend(() => {
    forgetOutdated(state)
    return state.row !== undefined ? Effect.succeed(state.row) : state.loading.withPermits(1)(readRow(state))
  })

/** Whether no set of followers is in memory, not even a stale one. */
export const lacksFollowers = (state: AuthorState): boolean =>
  state.cachedFollowers === undefined && state.source.peek(state.account) === undefined

/** Returns the followers if that needs no query. */
export const followersInMemory = (state: AuthorState): FollowerSet.FollowerSet | undefined => {
  forgetOutdated(state)
  if (state.row !== undefined) state.cachedFollowers ??= state.source.current(state.account, state.row.edgeSequence)
  return state.cachedFollowers?.followers
}

/** Returns the followers, and loads them if needed. */
export const followers = (state: AuthorState): Effect.Effect<FollowerSet.FollowerSet, StoreError | NotFound> =>
  Effect.suspend(() => {
    forgetOutdated(state)
    return state.cachedFollowers !== undefined
      ? Effect.succeed(state.cachedFollowers.followers)
      : state.loading.withPermits(1)(readFollowers(state))
  })

/** Applies an edge if it is the next in sequence. After a gap, the next use loads the whole set again. */
export const applyEdge = (state: AuthorState, edge: Edge): void => {
  const { cachedFollowers } = state
  if (cachedFollowers === undefined || edge.sequence <= cachedFollowers.edgeSequence) return
  if (edge.sequence > cachedFollowers.edgeSequence + 1) return forget(state)
  cachedFollowers.edgeSequence = edge.sequence
  if (edge.active) FollowerSet.add(cachedFollowers.followers, edge.followerShard, edge.followerNo)
  else FollowerSet.remove(cachedFollowers.followers, edge.followerShard, edge.followerNo)
  state.source.put(state.account, cachedFollowers)
}

export const modeRow = (row: AuthorRow): ModeRow => ({
  author: row.author,
  authorNo: row.authorNo,
  mode: row.mode,
  epoch: row.epoch
})

export const beginFanout = (state: AuthorState): void => {
  state.backlog++
}

export const endFanout = (state: AuthorState): void => {
  state.backlog--
}

/**
 * Drops the cached row and followers, since an actor without an entity misses changes of its followers (edges). An
 * entity gets every edge, and ends when its shard moves.
 */
export const attachEntity = (actor: AuthorActor): void => {
  forget(actor)
  actor.entities++
}

export const detachEntity = (actor: AuthorActor): void => {
  actor.entities--
}

/**
 * Prepares the delivery of a remote post. No commit of this actor returns the row, so an actor without an entity must
 * read it again.
 */
export const beforeRemotePost = (actor: AuthorActor, now: number): void => {
  actor.usedAt = now
  if (actor.entities === 0) forget(actor)
}

/** Puts a post into its author's mailbox. Returns true if the actor must now ask for a turn. */
export const submit = (submission: Submission, now: number): boolean => {
  const { state } = submission
  const wasIdle = !state.isBusy
  state.usedAt = now
  state.mailbox.push(submission)
  state.isBusy = true
  return wasIdle
}

/** Takes the oldest posts out of the mailbox, for a commit. */
export const takePosts = (actor: AuthorActor, countMax: number): Array<Submission> => actor.mailbox.splice(0, countMax)

/** Returns true if the actor needs another turn. */
export const endTurn = (actor: AuthorActor): boolean => actor.isBusy = actor.mailbox.length > 0

/** Takes a post back, unless its commit has begun. */
export const withdraw = (submission: Submission): void => {
  const { mailbox } = submission.state
  const at = mailbox.indexOf(submission)
  if (at >= 0) mailbox.splice(at, 1)
}

/** Fails a post whose commit has an unknown outcome, and forgets the row version. */
export const onFailure = ({ answer, state }: Submission, error: Unavailable): void => {
  state.row = undefined
  answer(error)
}

/** Puts a post back at the head of the mailbox. Call it for the newest first. */
export const onStale = (submission: Submission): void => {
  submission.state.row = undefined
  if (submission.retries++ < StaleVersions.retriesMax) submission.state.mailbox.unshift(submission)
  else submission.answer(StaleVersions.exhausted())
}
