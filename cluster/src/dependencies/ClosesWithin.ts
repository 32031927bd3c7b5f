/** Limits how long a layer may take to close. */
import { Effect, type Exit, Fiber, Layer, Scope } from "effect"

/**
 * Returns `layer` with a limit of `millis` for closing. A part that needs longer continues to close in the background,
 * or ends with the process. Use it for parts that wait for other processes, which may be paused. Whatever closes after
 * them, such as the shard locks, must not wait.
 */
export const closesWithin = <A, E, R>(layer: Layer.Layer<A, E, R>, millis: number): Layer.Layer<A, E, R> =>
  Layer.effectContext(
    Effect.acquireRelease(Scope.make(), (scope, exit) => close(scope, exit, millis)).pipe(
      Effect.flatMap((scope) => Layer.buildWithScope(layer, scope))
    )
  )

const close = (scope: Scope.Closeable, exit: Exit.Exit<unknown, unknown>, millis: number): Effect.Effect<void> =>
  Effect.gen(function*() {
    const closing = yield* Effect.forkDetach(Scope.close(scope, exit))
    yield* Effect.timeoutOption(Effect.interruptible(Fiber.await(closing)), millis)
  })
