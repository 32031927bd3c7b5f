/**
 * Loads rows and follower sets for Author actors, many in one query. It keeps the follower sets of recent authors in
 * memory.
 *
 * An Author actor stops some seconds after its last message. Its follower set takes only a few bytes for each follower,
 * while loading it again costs more than the post. A cached set is used only if its sequence equals that of the
 * author's row.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as ClockCache from "@rookery/domain/structures/ClockCache"
import * as FollowerSet from "@rookery/fanout/FollowerSet"
import { followerCacheHits, followerCacheLoads } from "@rookery/observe/Metrics"
import * as Batcher from "@rookery/protocol/Batcher"
import { NotFound } from "@rookery/protocol/Errors"
import { type AuthorRow, AuthorStore, type FollowerRows } from "@rookery/store/author/AuthorStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { ReadOnly } from "../ReadOnly.ts"

/** Shared by the actor and this cache, and changed in place. */
export interface CachedFollowers {
  readonly followers: FollowerSet.FollowerSet
  /** Sequence of the newest edge in `followers`. */
  edgeSequence: number
}

export interface FollowerCache {
  readonly row: (author: AccountId) => Effect.Effect<AuthorRow | undefined, StoreError>
  /** Returns the followers as of `edgeSequence` or later. `edgeSequence` must just have been read from the database. */
  readonly followers: (author: AccountId, edgeSequence: number) => Effect.Effect<CachedFollowers, StoreError | NotFound>
  /** Like `followers`, but loads nothing. */
  readonly current: (author: AccountId, edgeSequence: number) => CachedFollowers | undefined
  /** Returns the set in memory, which may be stale. Loads nothing. */
  readonly peek: (author: AccountId) => CachedFollowers | undefined
  /** Stores a set that a commit has read, unless the author has one: an actor may be changing that in place. */
  readonly offer: (set: FollowerRows) => void
  /** Stores a follower set again after a change, with its new size. */
  readonly put: (author: AccountId, cached: CachedFollowers) => void
  /**
   * Rises when a bulk import changes rows without the actors. Actors must reload what they read under an older
   * generation.
   */
  readonly generation: () => number
  readonly raiseGeneration: () => void
}

/** The view for code outside this folder, which can invalidate the cache but not change a follower set. */
export interface ReadonlyFollowerCache extends Pick<FollowerCache, "raiseGeneration"> {
  readonly peek: (author: AccountId) => ReadOnly<CachedFollowers> | undefined
}

/** Returns the local numbers of all followers. */
export const numbersOf = ({ followers }: ReadOnly<CachedFollowers>): Uint32Array =>
  FollowerSet.numbersOf(followers as FollowerSet.FollowerSet)

const rowsMax = 256
/** Follower sets in one query, and parallel queries. With two queries, a large set does not delay all others. */
const setsMax = 16
const queriesMax = 2

/** Memory for the objects around a set, in bytes. */
const objectBytes = 600

export const make = (bytesMax: number) =>
  Effect.gen(function*() {
    const authors = yield* AuthorStore
    const cache = ClockCache.make<AccountId, CachedFollowers>(bytesMax)

    const rows = yield* Batcher.make({
      batchMax: rowsMax,
      send: (accounts: ReadonlyArray<AccountId>) =>
        Effect.map(authors.loadMany(accounts), (found) => {
          const byAuthor = new Map(found.map((row) => [row.author, row]))
          return accounts.map((account) => byAuthor.get(account))
        })
    })
    const loadSets = (accounts: ReadonlyArray<AccountId>) =>
      Effect.map(authors.followersOf(accounts), (found) => {
        followerCacheLoads.value += accounts.length
        const byAuthor = new Map(found.map((set) => [set.author, set]))
        return accounts.map((account) => byAuthor.get(account))
      })
    const sets = yield* Batcher.make({ batchMax: setsMax, inFlightMax: queriesMax, send: loadSets })
    let generation = 0

    const put = (author: AccountId, cached: CachedFollowers): void =>
      cache.set(author, cached, objectBytes + FollowerSet.byteLength(cached.followers), Number.POSITIVE_INFINITY)

    const store = ({ author, edgeSequence, numbers, shards }: FollowerRows): CachedFollowers => {
      const cached = { followers: FollowerSet.from(numbers, shards), edgeSequence }
      put(author, cached)
      return cached
    }

    const load = (author: AccountId) =>
      Effect.flatMap(
        sets.request(author),
        (set) => set === undefined ? Effect.fail(new NotFound({ what: "account" })) : Effect.succeed(store(set))
      )

    const peek = (author: AccountId): CachedFollowers | undefined => {
      const slot = cache.find(author, 0)
      return slot === -1 ? undefined : cache.valueAt(slot)
    }

    const current = (author: AccountId, edgeSequence: number): CachedFollowers | undefined => {
      const known = peek(author)
      if (known?.edgeSequence !== edgeSequence) return undefined
      followerCacheHits.value++
      return known
    }

    return {
      row: rows.request,
      peek,
      current,
      followers: (author, edgeSequence) =>
        Effect.suspend(() => {
          const known = current(author, edgeSequence)
          return known === undefined ? load(author) : Effect.succeed(known)
        }),
      offer: (set) => {
        followerCacheLoads.value++
        if (peek(set.author) === undefined) store(set)
      },
      put,
      generation: () => generation,
      raiseGeneration: () => void generation++
    } satisfies FollowerCache
  })
