/**
 * Lets the log-ins and sign-ups of one address begin a few at a time. Each is counted before its result is known, so a
 * class that presses the button together would otherwise reach a limit with requests that are all about to be refunded.
 */
import * as Waits from "@rookery/observe/slow/Waits"
import { Deferred, Effect, Semaphore } from "effect"

/** After this time a request no longer holds up the next one. It may be waiting for another server. */
const holdMillisMax = 1_000

/** The caller bounds how many requests wait, and for how long. `atOnce` is the same in all calls with a key. */
export type Pacing = <A, E>(key: string, atOnce: number, work: Effect.Effect<A, E>) => Effect.Effect<A, E>

export const make = (): Pacing => {
  const queues = new Map<string, { readonly places: Semaphore.Semaphore; requests: number }>()
  return (key, atOnce, work) =>
    Effect.uninterruptibleMask((restore) => {
      const queue = queues.get(key) ?? { places: Semaphore.makeUnsafe(atOnce), requests: 0 }
      queues.set(key, queue)
      queue.requests++
      const hold = Effect.fnUntraced(function*() {
        const turn = yield* Deferred.make<void>()
        const holding = Effect.andThen(Deferred.succeed(turn, undefined), Effect.sleep(holdMillisMax))
        yield* Effect.forkScoped(queue.places.withPermit(holding), { startImmediately: true })
        yield* Waits.on("front")(Deferred.await(turn))
        return yield* work
      })
      return Effect.ensuring(
        restore(Effect.scoped(hold())),
        Effect.sync(() => --queue.requests === 0 && queues.delete(key))
      )
    })
}
