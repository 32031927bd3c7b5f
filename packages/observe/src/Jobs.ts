/**
 * Runs all background work. A job repeats a round until its scope closes. Whatever goes wrong in a round is logged and
 * counted, and the next round runs. `JobCatalog.ts` lists the jobs.
 */
import { Cause, Clock, Context, Effect, Latch, type Scope } from "effect"
import { Sharding } from "effect/cluster"
import * as JobStates from "./JobStates.ts"
import * as Logs from "./Logs.ts"
import * as Metrics from "./Metrics.ts"
import * as Outages from "./Outages.ts"
import { reasonOf } from "./ReasonOf.ts"
import * as WorkCheck from "./WorkCheck.ts"

export interface Job {
  /** In kebab-case. Several jobs of one kind add what they work on after a colon: `gossip-apply:eu`. */
  readonly name: string
  /** The pause between two rounds. With `Infinity`, only `due` starts one. */
  readonly everyMillis: number
  /** Begins with a pause instead of a round. */
  readonly isDelayed?: boolean
  /** Varies each pause by a fifth, so that processes that start together drift apart. */
  readonly hasJitter?: boolean
  /** Open it to end the pause. If that happens during a round, another one follows. */
  readonly due?: Latch.Latch
  /**
   * Leaves out rounds while the database shows no work. A round that fails or returns a `Pause` is followed by another
   * in any case. It has no effect on a job that runs more often than the check.
   */
  readonly when?: WorkCheck.Condition
  /** A pause after a failure that `due` does not end. `backoff` is 200, 400 … ms, at most 5 s. */
  readonly retryMillis?: number | "backoff"
  /** The message that a failure is logged with. */
  readonly failure?: string
  /** Failures are normal, or reported elsewhere. Only defects are warnings. */
  readonly isQuiet?: boolean
}

/** A round that returns this chooses the next pause. Other results are ignored. */
export class Pause {
  readonly millis: number
  constructor(millis: number) {
    this.millis = millis
  }
}

export const after = (millis: number): Pause => new Pause(millis)

/** Wraps each round. Tests provide it to make jobs fail. */
export const AroundRounds = Context.Reference<
  <E, R>(name: string, round: Effect.Effect<unknown, E, R>) => Effect.Effect<unknown, E, R>
>("@rookery/observe/Jobs/AroundRounds", { defaultValue: () => (_, round) => round })

const Current = Context.Reference<JobStates.State | undefined>("@rookery/observe/Jobs/Current", {
  defaultValue: () => undefined
})

const withState = <A, E, R>(use: (state: JobStates.State | undefined) => Effect.Effect<A, E, R>) =>
  Effect.withFiber((fiber) => use(fiber.getRef(Current)))

const succeeded = (state: JobStates.State): Effect.Effect<void> => {
  const { warning } = state
  state.succeededAt = state.dueAt = state.now()
  state.failures = 0
  state.warning = undefined
  // The end of an outage has its own line.
  return warning === undefined || warning.isOutage
    ? Effect.void
    : Effect.annotateLogs(Effect.logInfo(Logs.names.jobBack), { job: state.name })
}

/** Counts as a success of the job. A round that may take many minutes calls it after each step. */
export const progress: Effect.Effect<void> = withState((state) => state ? succeeded(state) : Effect.void)

/** Marks the part of a round that waits for input. The job is not overdue meanwhile, however long that takes. */
export const idle = <A, E, R>(wait: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  withState((state) => {
    if (state === undefined) return wait
    const began = state.now()
    state.isIdle = true
    return Effect.onExit(wait, () => {
      state.isIdle = false
      state.dueAt += state.now() - began
      return Effect.void
    })
  })

/** Marks the part of a round that receives messages, after it has subscribed. */
export const listening = <A, E, R>(receive: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.andThen(progress, idle(receive))

/** A failure for the same reason as the last one is a warning only this often. */
const warnMillis = 60_000

const failed = (job: Job, state: JobStates.State, cause: Cause.Cause<unknown>): Effect.Effect<void> => {
  state.failures++
  Metrics.jobFailures.at(job.name).value++
  const error = Cause.squash(cause)
  const reason = reasonOf(error)
  const isOutage = Outages.isCausedByOutage(error)
  const isRepeat = state.warning?.reason === reason && state.now() - state.warning.at < warnMillis
  const isWarning = !isRepeat && (job.isQuiet !== true || (Cause.hasDies(cause) && !isOutage))
  if (isWarning) state.warning = { reason, isOutage, at: state.now() }
  const log = isWarning ? Effect.logWarning : Effect.logDebug
  return Effect.annotateLogs(log(job.failure ?? Logs.names.jobFailed, cause), { job: job.name })
}

const jittered = (millis: number): number => millis * (0.8 + 0.4 * Math.random())

/** A job with a condition also runs about this often while it is false, for work that it does not show. */
const safetyMillis = 120_000

/** Ends like a pause of `everyMillis` if there is work, and otherwise when a check finds some. */
const awaitWork = (watcher: WorkCheck.Watcher, state: JobStates.State): Effect.Effect<unknown> => {
  const { due, everyMillis } = state
  const wait = Effect.suspend(() => {
    watcher.isWaiting = state.isIdle = true
    return Effect.map(Effect.timeoutOption(due.await, jittered(safetyMillis)), () => void (watcher.isWaiting = false))
  })
  state.dueAt = Infinity
  if (everyMillis === WorkCheck.everyMillis) return wait
  // Until the check that is nearest to the end of the usual pause.
  return Effect.andThen(Effect.timeoutOption(due.await, everyMillis - WorkCheck.everyMillis / 2), wait)
}

/** Runs the job in this fiber, until it is interrupted. */
export const run = <E, R>(job: Job, round: Effect.Effect<unknown, E, R>): Effect.Effect<never, never, R> =>
  Effect.gen(function*() {
    const { due = Latch.makeUnsafe(), everyMillis, name, retryMillis, when } = job
    const watcher = when && everyMillis >= WorkCheck.everyMillis ? yield* WorkCheck.watch(when, due) : undefined
    const state = JobStates.make(name, everyMillis, due, yield* Clock.Clock)

    const pause = (wanted: number): Effect.Effect<unknown> => {
      const millis = job.hasJitter === true ? jittered(wanted) : wanted
      if (state.failures === 0) state.dueAt = Infinity
      if (millis <= 0 || due.isOpen()) return Effect.void
      state.isIdle = millis === Infinity
      return state.isIdle ? due.await : Effect.timeoutOption(due.await, millis)
    }
    const usualPause = () => watcher === undefined ? pause(everyMillis) : awaitWork(watcher, state)
    const pauseAfterFailure = (): Effect.Effect<unknown> =>
      retryMillis === undefined ? pause(everyMillis) : Effect.sleep(
        retryMillis === "backoff" ? jittered(Math.min(5_000, 100 * 2 ** state.failures)) : retryMillis
      )

    const wrapped = (yield* AroundRounds)(name, round)
    const once = Effect.suspend(() => {
      due.closeUnsafe()
      state.isIdle = false
      if (state.failures === 0) state.dueAt = state.now()
      return wrapped
    }).pipe(Effect.matchCauseEffect({
      onSuccess: (next) =>
        Effect.flatMap(succeeded(state), () => next instanceof Pause ? pause(next.millis) : usualPause()),
      onFailure: (cause) => Effect.flatMap(failed(job, state, cause), pauseAfterFailure)
    }))
    const rounds = Effect.andThen(job.isDelayed === true ? pause(everyMillis) : Effect.void, Effect.forever(once))
    return yield* JobStates.during(state, Effect.provideService(rounds, Current, state))
  }).pipe(Effect.scoped)

/** Runs the job in the background, until the scope closes. */
export const start = <E, R>(
  job: Job,
  round: Effect.Effect<unknown, E, R>
): Effect.Effect<void, never, R | Scope.Scope> => Effect.asVoid(Effect.forkScoped(run(job, round)))

/**
 * The jobs of `onOneRunner` wait for it. A runner of a cluster needs none, since it gets its shards at the end of its
 * start. A single process has all shards from the beginning.
 */
export const AwaitStart = Context.Reference<Effect.Effect<void>>("@rookery/observe/Jobs/AwaitStart", {
  defaultValue: () => Effect.void
})

/**
 * Runs `startJobs` on one runner of the datacenter at a time, as far as shard locks can ensure that: the jobs must
 * tolerate a second runner for a moment. `key` chooses the runner, so it must not change between releases.
 */
export const onOneRunner = <R>(key: string, startJobs: Effect.Effect<unknown, never, R>) =>
  Effect.gen(function*() {
    const sharding = yield* Sharding.Sharding
    yield* sharding.registerSingleton(key, Effect.andThen(yield* AwaitStart, Effect.asVoid(startJobs)))
  })

/** Runs the job on one runner at a time. Its name is the key. */
export const singleton = <E, R>(job: Job, round: Effect.Effect<unknown, E, R>) => onOneRunner(job.name, run(job, round))
