/**
 * State of one Author actor: its row and its followers. Both are loaded again from the database when they may be stale.
 */
import type { AccountId } from "@rookery/domain/internal/ids/Ids"
import * as FollowerSet from "@rookery/fanout/internal/FollowerSet"
import type { Edge, ModeRow } from "@rookery/protocol/internal/Author"
import { NotFound } from "@rookery/protocol/internal/Errors"
import type { AuthorRow } from "@rookery/store/internal/author/AuthorStore"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Effect, Semaphore } from "effect"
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
const readRow = (state: AuthorState): Effect.Effect<AuthorRow, StoreError | NotFound> =>
  Effect.gen(function*() {
    if (state.row !== undefined) return state.row
    const loaded = yield* state.source.row(state.account)
    if (loaded === undefined) return yield* Effect.fail(new NotFound({ what: "account" }))
    // A commit may have returned a newer row during the load.
    return state.row = newer(state.row, loaded)
  })

const readFollowers = (state: AuthorState): Effect.Effect<FollowerSet.FollowerSet, StoreError | NotFound> =>
  Effect.gen(function*() {
    if (state.cachedFollowers !== undefined) return state.cachedFollowers.followers
    const loaded = yield* state.source.followers(state.account, (yield* readRow(state)).edgeSequence)
    // A set that arrived during the load may have got edges already.
    return (state.cachedFollowers ??= loaded).followers
  })

/** Returns the row, and loads it if needed. */
export const row = (state: AuthorState): Effect.Effect<AuthorRow, StoreError | NotFound> =>
  Effect.suspend(() => {
    forgetOutdated(state)
    return state.row !== undefined ? Effect.succeed(state.row) : state.loading.withPermits(1)(readRow(state))
  })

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
