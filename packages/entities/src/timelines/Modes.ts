/** Keeps this runner's table of pulled authors in line with the authors' fan-out modes. */
import * as Jobs from "@rookery/observe/internal/Jobs"
import type { ModeRow } from "@rookery/store/internal/author/AuthorStore"
import { AuthorStore } from "@rookery/store/internal/author/AuthorStore"
import * as PendingWork from "@rookery/store/internal/PendingWork"
import { Effect } from "effect"
import type { Runtime } from "../Runtime.ts"
import * as ShardWindows from "../userTimeline/ShardWindows.ts"
import type { TimelineMemory } from "../userTimeline/TimelineMemory.ts"
import * as PulledAuthors from "./PulledAuthors.ts"

type Needs = Runtime & Pick<TimelineMemory, "pulled" | "shards">

/**
 * If the database no longer lists an author as pulled, and no message says so, pulling stops after this time.
 * Milliseconds.
 */
const absentMax = 60_000

/**
 * Stops pulling an author. It refreshes the author's feed cache, copies it into the windows of all followers, and
 * removes the author from the table in the same step. Newer posts are already pushed, since the author was in mode
 * `both` before.
 */
const stopPulling = (runner: Needs, authorNo: number, epoch: number): Effect.Effect<void, PulledAuthors.RefreshError> =>
  Effect.gen(function*() {
    const pulled = runner.pulled.byNo.get(authorNo)
    if (pulled === undefined) return PulledAuthors.leave(runner.pulled, authorNo, epoch)
    yield* PulledAuthors.refresh(runner.pulled, pulled)
    if ((runner.pulled.epochs.get(authorNo) ?? 0) > epoch || pulled.feedCache === undefined) return
    for (const shard of runner.shards.values()) ShardWindows.absorbFeedCache(shard, authorNo, pulled.feedCache)
    PulledAuthors.leave(runner.pulled, authorNo, epoch)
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

const stopPullingUnlisted = (
  runner: Needs,
  listed: ReadonlySet<number>
): Effect.Effect<void, PulledAuthors.RefreshError> => {
  const now = runner.now()
  const expired: Array<PulledAuthors.PulledAuthor> = []
  for (const pulled of runner.pulled.byNo.values()) {
    if (listed.has(pulled.authorNo)) continue
    if (pulled.absentSince === 0) pulled.absentSince = now
    else if (now - pulled.absentSince > absentMax) expired.push(pulled)
  }
  return Effect.forEach(
    expired,
    (pulled) => stopPulling(runner, pulled.authorNo, runner.pulled.epochs.get(pulled.authorNo) ?? 0),
    { discard: true }
  )
}

const readAgain = (runner: Needs) =>
  Effect.gen(function*() {
    const rows = yield* (yield* AuthorStore).notInPushMode
    yield* apply(runner, rows)
    yield* stopPullingUnlisted(runner, new Set(rows.map((row) => row.authorNo)))
    const hasUnlisted = runner.pulled.byNo.size > rows.length
    return hasUnlisted ? Jobs.after(runner.settings.modesIntervalMillis) : undefined
  })

/** Reads the modes before the runner serves anything, and again every `modesIntervalMillis`. */
export const keepFresh = (runner: Needs) =>
  Effect.gen(function*() {
    yield* readAgain(runner)
    const failure = "the authors' modes could not be read"
    yield* Jobs.start(
      {
        name: "author-modes",
        everyMillis: runner.settings.modesIntervalMillis,
        when: PendingWork.authorModes,
        failure
      },
      readAgain(runner)
    )
  })
