/**
 * Works off a queue in Postgres: a job that claims due items and handles each in a fiber of its own. If handling fails
 * or the process dies, the claim expires and the item comes again. So handling it twice must do no harm.
 */
import { Effect, FiberSet, Latch, type Scope } from "effect"
import * as Jobs from "./Jobs.ts"
import * as Logs from "./Logs.ts"
import * as Metrics from "./Metrics.ts"

/** `everyMillis` is how often an idle worker looks for items that other processes have added or left. */
export interface Queue<A, E, R> extends Pick<Jobs.Job, "name" | "everyMillis" | "when" | "retryMillis" | "failure"> {
  /** Most items under way in this process. */
  readonly atOnce: number
  /** Items that take longer than `afterMillis` do not count for `atOnce`, as long as at most `totalMax` are under way. */
  readonly slow?: { readonly afterMillis: number; readonly totalMax: number }
  /** Items that arrive or end within this time share the next claim. */
  readonly gatherMillis?: number
  /** Claims at most `free` items, or says when to look again. */
  readonly claim: (free: number, underWay: ReadonlyArray<A>) => Effect.Effect<ReadonlyArray<A> | Jobs.Pause, E, R>
  /** Must finish or postpone the item in the store. */
  readonly handle: (item: A) => Effect.Effect<unknown, unknown, R>
  /** The message that a failure of `handle` is logged with. */
  readonly itemFailure?: string
}

/** Works until the scope closes. Returns a function that tells the worker of a new item. */
export const start = <A, E, R>(queue: Queue<A, E, R>): Effect.Effect<() => void, never, R | Scope.Scope> =>
  Effect.gen(function*() {
    const { atOnce, gatherMillis, name, slow } = queue
    const fibers = yield* FiberSet.make()
    const underWay = new Set<A>()
    const slowItems = new Set<A>()
    const due = Latch.makeUnsafe()
    const free = (): number => Math.min(atOnce + slowItems.size, slow?.totalMax ?? atOnce) - underWay.size

    const watched = (item: A) => {
      const work = Effect.suspend(() => queue.handle(item))
      if (slow === undefined) return work
      const makeRoom = Effect.andThen(Effect.sync(() => slowItems.add(item)), due.open)
      return Effect.raceFirst(work, Effect.andThen(Effect.delay(makeRoom, slow.afterMillis), Effect.never))
    }

    const handle = (item: A) =>
      watched(item).pipe(
        Effect.catchCause((cause) => {
          Metrics.jobFailures.at(name).value++
          return Effect.annotateLogs(Effect.logWarning(queue.itemFailure ?? Logs.names.jobFailed, cause), { job: name })
        }),
        Effect.ensuring(Effect.sync(() => {
          underWay.delete(item)
          slowItems.delete(item)
          due.openUnsafe()
        }))
      )

    const round = Effect.gen(function*() {
      // Within the round, so that the job becomes overdue if all items hang.
      while (free() <= 0) yield* Effect.andThen(due.await, due.close)
      if (gatherMillis !== undefined) yield* Effect.andThen(Effect.sleep(gatherMillis), due.close)
      const items = yield* queue.claim(free(), [...underWay])
      if (items instanceof Jobs.Pause) return items
      for (const item of items) {
        underWay.add(item)
        yield* FiberSet.run(fibers, handle(item))
      }
      return items.length > 0 ? Jobs.after(0) : undefined
    })
    if (atOnce > 0) yield* Jobs.start({ ...queue, due }, round)
    return () => void due.openUnsafe()
  })
