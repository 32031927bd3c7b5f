/** Runs checks with time limits. A server that hangs delays only its own checks. */
import { reasonOf } from "@rookery/observe/ReasonOf"
import { Cause, Deferred, Effect, Exit, Fiber, Option, type Scope } from "effect"
import { type Check, failure, type Finding, type Group, skipped } from "./Check.ts"

export interface Result extends Finding {
  readonly name: string
}

/** The check runs in a fiber of its own, so that its result does not wait for its clean-up. The scope does. */
const attempt = Effect.fnUntraced(function*({ advise, patience = 1, run }: Check, millisMax: number) {
  const millis = patience * millisMax
  const fiber = yield* Effect.forkScoped(Effect.scoped(run))
  const exit = Option.getOrUndefined(yield* Effect.timeoutOption(Fiber.await(fiber), millis))
  if (exit !== undefined && Exit.isSuccess(exit)) return exit.value
  yield* Effect.forkScoped(Fiber.interrupt(fiber))
  const reason = exit === undefined ? `no answer within ${millis / 1_000} s` : reasonOf(Cause.squash(exit.cause))
  return failure(reason, advise(reason))
})

/**
 * Starts all groups at once. Returns an effect for each check, in order, that waits for its result. A check may need
 * only checks that come before it.
 */
export const start = (
  groups: ReadonlyArray<Group>,
  millisMax: number
): Effect.Effect<ReadonlyArray<Effect.Effect<Result>>, never, Scope.Scope> =>
  Effect.gen(function*() {
    const results = new Map(groups.flat().map(({ name }) => [name, Deferred.makeUnsafe<Result>()]))
    const findingOf = Effect.fnUntraced(function*(check: Check) {
      for (const name of check.needs ?? []) {
        const { message, status } = yield* Deferred.await(results.get(name)!)
        if (status === "failure") return skipped(`needs "${name}"`)
        if (status === "skipped") return skipped(message)
      }
      return yield* attempt(check, millisMax)
    })
    const settle = (check: Check) =>
      Effect.flatMap(
        findingOf(check),
        (found) => Deferred.succeed(results.get(check.name)!, { ...found, name: check.name })
      )
    for (const group of groups) yield* Effect.forkScoped(Effect.forEach(group, settle, { discard: true }))
    return [...results.values()].map((result) => Deferred.await(result))
  })
