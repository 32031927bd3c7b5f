/**
 * Keeps the search index and the trends up to date. Every runner tries, but only one does the work. The others return
 * at once. If that runner dies, the next one that tries replaces it.
 */
import * as Jobs from "@rookery/observe/Jobs"
import * as Metrics from "@rookery/observe/Metrics"
import { leadMillis } from "@rookery/store/ids/IdSource"
import * as PendingWork from "@rookery/store/PendingWork"
import { SearchStore } from "@rookery/store/search/SearchStore"
import { type Refresh, skipWhileIdle } from "@rookery/store/trends/IdleTrends"
import { skipWhileSlow } from "@rookery/store/trends/SlowTrends"
import { TrendStore } from "@rookery/store/trends/TrendStore"
import { Clock, Effect, Layer } from "effect"

/** Times in milliseconds. */
export interface Options {
  /** Interval between updates of the search index. */
  readonly searchIndexMillis: number
  /** Interval between computations of trends, for the whole cluster. */
  readonly trendsMillis: number
  readonly trendsHalfLifeMillis: number
  readonly trendsAccountsMin: number
}

/** Consecutive runs while there are more posts to index. */
const RUNS_MAX = 100

const catchUp = Effect.gen(function*() {
  const { index } = yield* SearchStore
  for (let i = 0; i < RUNS_MAX; i++) {
    const done = yield* index
    Metrics.searchIndexed.value += done?.posts ?? 0
    if (done?.more !== true) return
  }
})

/** For a datacenter that has all posts. */
const refreshAlone: Effect.Effect<Refresh, never, TrendStore> = Effect.map(
  TrendStore,
  ({ refresh, sourceWrites }) => skipWhileIdle(refresh, sourceWrites)
)

const compute = (options: Options, refresh: Refresh) =>
  Effect.gen(function*() {
    // Trends take the ages of posts from their ids.
    yield* refresh((yield* Clock.currentTimeMillis) + (yield* leadMillis), {
      halfLifeMillis: options.trendsHalfLifeMillis,
      accountsMin: options.trendsAccountsMin,
      everyMillis: options.trendsMillis
    })
  })

export const layer = <R = never>(
  options: Options,
  refreshTrends: Effect.Effect<Refresh, never, R | TrendStore> = refreshAlone
) =>
  Layer.effectDiscard(Effect.gen(function*() {
    yield* Jobs.start(
      {
        name: "search-index",
        everyMillis: options.searchIndexMillis,
        when: PendingWork.unindexedPosts,
        failure: "Indexing posts for search failed; trying again later"
      },
      catchUp
    )
    yield* Jobs.start(
      { name: "trends", everyMillis: options.trendsMillis, failure: "Computing trends failed; trying again later" },
      compute(options, skipWhileSlow(yield* refreshTrends))
    )
  }))
