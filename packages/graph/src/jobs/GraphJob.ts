/**
 * Computes influence and communities of all accounts, every night and when an operator asks for it. One runner at a
 * time does it. If it dies, another one starts again from the beginning.
 *
 * It reads all follows in one transaction into two arrays, and computes in a thread with low priority. The algorithms
 * are our own: `graphology` needs an object per follow and has only Louvain, whose communities can be disconnected, and
 * `igraph` would be a second runtime on every runner.
 */
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import { reasonOf } from "@rookery/observe/ReasonOf"
import { type GraphPhase, GraphRunStore, type GraphScores } from "@rookery/store/graph/GraphRunStore"
import * as PendingWork from "@rookery/store/PendingWork"
import { Clock, Data, Deferred, Effect, Schedule } from "effect"
import * as GraphThread from "./GraphThread.ts"
import { latestStart, minuteOf } from "./Schedule.ts"

export interface Settings {
  /** Daily start in UTC, such as `03:00`, or `off`. */
  readonly runAt: string
  /** Larger graphs are refused, since they might not fit into memory. */
  readonly followsMax: number
}

/** How often the runner looks for requests. */
const pollMillis = 1_000
/** The job polls from this long before the daily start. This exceeds the longest pause of a job with `when`. */
const nearMillis = 180_000
/** How often a run shows its progress. It does so in long steps too, so that nobody takes it for dead. */
const reportMillis = 2_000
/** Accounts in one statement. Encoding them takes a few milliseconds, and nobody else is served meanwhile. */
const savedTogether = 5_000

class TooManyFollows extends Data.TaggedError("TooManyFollows")<{ readonly followsMax: number }> {
  override get message(): string {
    return `there are more than ${
      this.followsMax.toLocaleString("en-US")
    } follows (GRAPH_FOLLOWS_MAX): raise the limit if runners have 80 bytes of free memory ` +
      `for each follow, or compute the scores elsewhere with "rookery graph export" and "rookery graph import-scores"`
  }
}

/** Another process has started the same run again. */
class Replaced extends Data.TaggedError("Replaced") {}

interface Progress {
  phase: GraphPhase
  share: number
}

/** Passes all follows to the thread. */
const read = (thread: GraphThread.GraphThread, { followsMax }: Settings, progress: Progress) =>
  Effect.gen(function*() {
    const { readEdges } = yield* GraphRunStore
    const tooMany = yield* Deferred.make<never, TooManyFollows>()
    let count = 0
    const discard = Effect.sync(() => {
      count = 0
      thread.discard()
    })
    const suspended = readEdges((edges, share) => {
      count += edges.length / 2
      if (count > followsMax) return Effect.asVoid(Deferred.fail(tooMany, new TooManyFollows({ followsMax })))
      progress.share = share
      return Effect.sync(() => thread.add(edges))
    }, discard)
    return yield* Effect.raceFirst(suspended, Deferred.await(tooMany))
  })

const save = (id: bigint, { accounts, community, influence }: GraphScores, progress: Progress) =>
  Effect.gen(function*() {
    const store = yield* GraphRunStore
    for (let from = 0; from < accounts.length; from += savedTogether) {
      const to = from + savedTogether
      const part = {
        accounts: accounts.subarray(from, to),
        influence: influence.subarray(from, to),
        community: community.subarray(from, to)
      }
      if (!(yield* store.save(id, part))) return yield* new Replaced()
      progress.share = Math.min(1, to / accounts.length)
    }
  })

/**
 * Shows the progress until the run is replaced. Goes on while the database is unavailable: the run itself decides
 * whether it can continue.
 */
const keepReporting = (id: bigint, progress: Progress) =>
  Effect.gen(function*() {
    const { report } = yield* GraphRunStore
    const isCurrent = Effect.suspend(() => report(id, progress.phase, progress.share)).pipe(
      Effect.tap(Jobs.progress),
      Effect.orElseSucceed(() => true)
    )
    yield* Effect.repeat(isCurrent, { while: (is) => is, schedule: Schedule.spaced(reportMillis) })
    return yield* new Replaced()
  })

const attempt = (id: bigint, settings: Settings) =>
  Effect.gen(function*() {
    const begun = yield* Clock.currentTimeMillis
    const progress: Progress = { phase: "reading", share: 0 }
    const prepare = Effect.scoped(Effect.gen(function*() {
      const thread = yield* GraphThread.make((phase, share) => Object.assign(progress, { phase, share }))
      const { result, scores } = yield* Effect.flatMap(read(thread, settings, progress), thread.finish)
      Object.assign(progress, { phase: "saving", share: 0 })
      yield* save(id, scores, progress)
      return result
    }))
    // No report may come after the result, so they end before it is published.
    const computed = yield* Effect.raceFirst(prepare, keepReporting(id, progress))
    const result = { ...computed, seconds: ((yield* Clock.currentTimeMillis) - begun) / 1_000 }
    const store = yield* GraphRunStore
    if (!(yield* store.publish(id, result))) return yield* new Replaced()
    yield* Effect.logInfo(Logs.names.graphComputed).pipe(Effect.annotateLogs({ ...result }))
  }).pipe(
    Effect.catchTag("Replaced", () => Effect.logInfo(Logs.names.graphReplaced)),
    Effect.catch((error) =>
      Effect.flatMap(GraphRunStore, ({ fail }) => fail(id, reasonOf(error))).pipe(
        Effect.andThen(Effect.logWarning(Logs.names.graphFailed).pipe(Effect.annotateLogs({ reason: reasonOf(error) })))
      )
    )
  )

/** Works on the open run, if there is one and it is time for the next attempt. Returns whether it did. */
export const work = (settings: Settings) =>
  Effect.gen(function*() {
    const { claim, removeOld } = yield* GraphRunStore
    const id = yield* claim
    if (id === undefined) return false
    yield* attempt(id, settings)
    yield* Effect.repeat(removeOld, { while: (more) => more })
    return true
  })

/** Registers the job with the cluster, which runs it on one runner. */
export const start = (settings: Settings) =>
  Effect.gen(function*() {
    const store = yield* GraphRunStore
    const minute = minuteOf(settings.runAt)
    let asked = 0
    const askDaily = Effect.gen(function*() {
      if (minute === undefined) return
      const since = latestStart(yield* Clock.currentTimeMillis, minute)
      if (since === asked) return
      yield* store.requestUnlessSince(since)
      asked = since
    })
    // The job's `when` does not cover the daily start, so poll while that is near.
    const pause = Effect.map(
      Clock.currentTimeMillis,
      (now) =>
        minute !== undefined && latestStart(now + nearMillis, minute) !== asked ? Jobs.after(pollMillis) : undefined
    )
    const failure = "looking for work on the follow graph failed; trying again"
    yield* Jobs.singleton(
      { name: "graph-job", everyMillis: pollMillis, when: PendingWork.graphRuns, failure },
      Effect.provideService(askDaily.pipe(Effect.andThen(work(settings)), Effect.andThen(pause)), GraphRunStore, store)
    )
  })
