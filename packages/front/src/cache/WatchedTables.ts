/**
 * Keeps small replicated tables in memory (docs/development/replicated-tables.md). One query a second finds the tables
 * that have changed, on any front or in any datacenter, so no message can get lost.
 */
import * as Jobs from "@rookery/observe/Jobs"
import type { InstanceStore } from "@rookery/store/instance/InstanceStore"
import * as PendingWork from "@rookery/store/PendingWork"
import type { StoreError } from "@rookery/store/StoreError"
import { Cause, Effect, Schedule, type Scope, Semaphore } from "effect"

const checkMillis = 1_000

/** A front must not serve without these values: the default of an option may be more open than the owner's choice. */
export const atStart = <A>(load: Effect.Effect<A, StoreError>): Effect.Effect<A> =>
  Effect.orDie(Effect.retry(load, { times: 30, schedule: Schedule.spaced(checkMillis) }))

export interface Watched<A> {
  /** The last value stays in use while Postgres is unavailable. */
  readonly current: () => A
  /** Loads the value now. Call it after a write, so that this front shows the change at once. */
  readonly reload: Effect.Effect<void, StoreError>
}

export interface WatchedTables {
  /** Loads a value now, and again whenever one of the tables has changed. `onChange` runs after each later load. */
  readonly watch: <A>(
    tables: ReadonlyArray<string>,
    load: Effect.Effect<A, StoreError>,
    onChange?: (now: A, before: A) => void
  ) => Effect.Effect<Watched<A>>
}

export interface Checking {
  /** Loads the values of all tables that have changed, without waiting for the next second. */
  readonly check: Effect.Effect<void, StoreError>
}

interface Watcher {
  readonly tables: ReadonlyArray<string>
  readonly reload: Effect.Effect<void, StoreError>
  /** The positions of the tables before the last load that the check asked for. */
  loadedAt: string
}

/** Follows changes until the scope closes. */
export const start = (
  store: Pick<InstanceStore["Service"], "tablePositions">
): Effect.Effect<WatchedTables & Checking, never, Scope.Scope> =>
  Effect.gen(function*() {
    const watchers: Array<Watcher> = []
    let latest = yield* atStart(store.tablePositions)
    const positionsOf = (tables: ReadonlyArray<string>, positions: typeof latest): string =>
      tables.map((name) => positions.get(name)).join()

    const check = Effect.gen(function*() {
      // Two checks may overlap, and the slower one may have read older positions.
      const positions = latest = yield* store.tablePositions
      const follow = (watcher: Watcher): Effect.Effect<void, StoreError> => {
        const now = positionsOf(watcher.tables, positions)
        return now === watcher.loadedAt ? Effect.void : Effect.map(watcher.reload, () => void (watcher.loadedAt = now))
      }
      // A watcher that fails does not hold up the others.
      const exits = yield* Effect.forEach(watchers, (watcher) => Effect.exit(follow(watcher)))
      const reasons = exits.flatMap((exit) => exit._tag === "Failure" ? exit.cause.reasons : [])
      if (reasons.length > 0) yield* Effect.failCause(Cause.fromReasons(reasons))
    })
    const failure = "changes of the staff could not be loaded"
    yield* Jobs.start({
      name: "watched-tables",
      everyMillis: checkMillis,
      when: PendingWork.replicatedTables,
      isDelayed: true,
      failure
    }, check)

    return {
      check,
      watch: (tables, load, onChange) =>
        Effect.gen(function*() {
          const unknown = tables.find((name) => !latest.has(name))
          if (unknown !== undefined) return yield* Effect.die(new Error(`${unknown} is not a replicated table`))
          const loadedAt = positionsOf(tables, latest)
          let value = yield* atStart(load)
          // One at a time, so that a slow load cannot undo a later one.
          const reload = Semaphore.makeUnsafe(1).withPermit(Effect.map(load, (now) => {
            const before = value
            value = now
            onChange?.(now, before)
          }))
          watchers.push({ tables, reload, loadedAt })
          return { current: () => value, reload }
        })
    }
  })
