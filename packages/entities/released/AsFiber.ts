/** Up to 0.3, functions that start background work returned its fiber. */
import { Effect, type Fiber, Scope } from "effect"

/** Returns the function in a form whose result is a fiber. Interrupting it ends the work. */
export const asFiber =
  <Arguments extends Array<unknown>, E, R>(
    start: (...given: Arguments) => Effect.Effect<void, E, R>
  ) =>
  (...given: Arguments): Effect.Effect<Fiber.Fiber<never>, E, Exclude<R, Scope.Scope> | Scope.Scope> =>
    Effect.gen(function*() {
      const scope = yield* Scope.fork(yield* Effect.scope)
      yield* Scope.provide(start(...given), scope)
      const waiting = Effect.onExit(Effect.never, (exit) => Scope.close(scope, exit))
      return yield* Effect.forkScoped(waiting, { startImmediately: true })
    })
