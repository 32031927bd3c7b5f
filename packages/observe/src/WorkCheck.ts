/**
 * Lets the jobs of a process share one query. Each names an SQL condition for pending work, and sleeps until a check
 * finds it true. Writers need not tell anybody, so it does not matter which process, command or release wrote.
 */
import { Context, Effect, type Latch, type Scope } from "effect"

export interface Condition {
  /** A cheap SQL expression. The job has work while it is true. */
  readonly sql: string
  /** The job has work when the value has changed instead. A value must not come back. */
  readonly isVersion?: boolean
}

export interface Watcher {
  readonly condition: Condition
  readonly due: Latch.Latch
  /** Only a job that waits is woken. */
  isWaiting: boolean
  /** The value that woke it last. Its round has read that state or a later one. */
  seen: string | null | undefined
}

/** The pause between two checks. */
export const everyMillis = 1_000

/** The jobs that the check of this process serves. Where no check runs, each job looks for itself. */
export const Watchers = Context.Reference<Set<Watcher> | undefined>("@rookery/observe/WorkCheck/Watchers", {
  defaultValue: () => undefined
})

/** Adds a job until the scope closes. Returns undefined if no check runs. */
export const watch = (condition: Condition, due: Latch.Latch): Effect.Effect<Watcher | undefined, never, Scope.Scope> =>
  Effect.gen(function*() {
    const watchers = yield* Watchers
    if (watchers === undefined) return undefined
    const watcher: Watcher = { condition, due, isWaiting: false, seen: undefined }
    watchers.add(watcher)
    yield* Effect.addFinalizer(() => Effect.sync(() => watchers.delete(watcher)))
    return watcher
  })

/**
 * One check. `read` returns the values of SQL expressions as texts. While it fails or is slow, all jobs run: one locked
 * table must not stop the others, and each job reports its own failures.
 */
export const round = <E>(
  watchers: ReadonlySet<Watcher>,
  read: (expressions: ReadonlyArray<string>) => Effect.Effect<ReadonlyArray<string | null>, E>
): Effect.Effect<void, E> => {
  const wakeAll = Effect.sync(() => watchers.forEach(({ due, isWaiting }) => isWaiting && due.openUnsafe()))
  const whileSlow = Effect.repeat(Effect.delay(wakeAll, everyMillis), { while: () => true })
  return Effect.suspend(() => {
    const all = [...watchers]
    return read(all.map(({ condition }) => condition.sql)).pipe(
      Effect.map((values) =>
        all.forEach((watcher, i) => {
          const hasWork = watcher.condition.isVersion === true ? values[i] !== watcher.seen : values[i] === "true"
          if (!hasWork || !watcher.isWaiting) return
          watcher.seen = values[i]
          watcher.due.openUnsafe()
        })
      ),
      Effect.onError(() => wakeAll),
      Effect.raceFirst(whileSlow)
    )
  })
}
