/**
 * Keeps this runner's table of pulled authors. An author tells the shards of their followers about each change, so a
 * runner misses a change only while it has no such shard. Timelines stay right then: a pulled post of an unknown author
 * is written to the windows, and so is a pushed post of an author who still counts as pulled.
 */
import * as Slices from "@rookery/domain/structures/Slices"
import type { TimelineWindow } from "@rookery/domain/timelines/TimelineWindow"
import * as Jobs from "@rookery/observe/Jobs"
import type { ModeRow } from "@rookery/store/author/AuthorStore"
import { AuthorStore } from "@rookery/store/author/AuthorStore"
import { Deferred, Effect } from "effect"
import type { Runtime } from "../Runtime.ts"
import * as ShardWindows from "../userTimeline/ShardWindows.ts"
import type { ReadonlyTimelineMemory } from "../userTimeline/TimelineMemory.ts"
import * as PulledAuthors from "./PulledAuthors.ts"

type Needs = Runtime & Pick<ReadonlyTimelineMemory, "pulled" | "shards">

/**
 * Copies the feed cache into the windows of all followers, and then removes the author from the table. Reads merge the
 * feed cache until then. The copy continues if its caller leaves, since the messages to other shards wait for it too.
 */
const startCopy = (runner: Needs, pulled: PulledAuthors.PulledAuthor, feedCache: TimelineWindow, epoch: number) => {
  const { authorNo } = pulled
  const copying = pulled.copying = Deferred.makeUnsafe<void>()
  const copy = Effect.gen(function*() {
    for (const shard of runner.shards.values()) {
      yield* Slices.forEach(shard.byNo.values(), ShardWindows.absorberOf(shard, authorNo, feedCache))
      yield* Effect.yieldNow
    }
    if ((runner.pulled.epochs.get(authorNo) ?? 0) <= epoch) PulledAuthors.leave(runner.pulled, authorNo, epoch)
  })
  const end = Effect.suspend(() => {
    pulled.copying = undefined
    return Deferred.succeed(copying, undefined)
  })
  runner.runFork(Effect.ensuring(copy, end))
  return copying
}

/**
 * Stops pulling an author, after a refresh of their feed cache. Newer posts are already pushed, since the author was in
 * mode `both` before.
 */
const stopPulling = (runner: Needs, authorNo: number, epoch: number): Effect.Effect<void, PulledAuthors.RefreshError> =>
  Effect.gen(function*() {
    const pulled = runner.pulled.byNo.get(authorNo)
    if (pulled === undefined) return PulledAuthors.leave(runner.pulled, authorNo, epoch)
    if (pulled.copying === undefined) yield* PulledAuthors.refresh(runner.pulled, pulled)
    if ((runner.pulled.epochs.get(authorNo) ?? 0) > epoch) return
    if (pulled.copying !== undefined) {
      // That copy may be for an earlier epoch, and then the author stays in the table.
      yield* Deferred.await(pulled.copying)
      return yield* stopPulling(runner, authorNo, epoch)
    }
    // Another shard's message came first, or the feed cache was evicted again.
    if (pulled.feedCache === undefined || pulled.readAt === 0) return
    yield* Deferred.await(startCopy(runner, pulled, pulled.feedCache, epoch))
  })

/** Applies fan-out modes to this runner. Rows with an older epoch than the known one are ignored. */
export const apply = (runner: Needs, rows: ReadonlyArray<ModeRow>): Effect.Effect<void, PulledAuthors.RefreshError> =>
  Effect.forEach(
    rows,
    (row) => {
      if (row.epoch < (runner.pulled.epochs.get(row.authorNo) ?? 0)) return Effect.void
      if (row.mode === "push") return stopPulling(runner, row.authorNo, row.epoch)
      return Effect.sync(() => PulledAuthors.enter(runner.pulled, row))
    },
    { discard: true }
  )

/** Reads all modes before the runner serves anything, and later those that it turns out to have missed. */
export const keepFresh = (runner: Needs) =>
  Effect.gen(function*() {
    const authors = yield* AuthorStore
    yield* apply(runner, yield* authors.notInPushMode)
    const readUnknown = Effect.gen(function*() {
      const numbers = [...runner.pulled.unknown]
      runner.pulled.unknown.clear()
      if (numbers.length > 0) yield* apply(runner, yield* authors.modesOf(numbers))
    })
    const failure = "the authors' modes could not be read"
    yield* Jobs.start({ name: "author-modes", everyMillis: runner.settings.modesIntervalMillis, failure }, readUnknown)
  })
