/** Waits for the search index, in tests that have no runner to update it. */
import { SearchStore } from "@rookery/store/search/SearchStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { inspect, isDeepStrictEqual } from "node:util"
import { WaitExpired } from "./Waiting.ts"

/** Runs the search index until nothing is left. */
export const catchUp: Effect.Effect<void, StoreError, SearchStore> = Effect.gen(function*() {
  const { index } = yield* SearchStore
  const until = Date.now() + 20_000
  while ((yield* index)?.more !== false) {
    if (Date.now() > until) throw new WaitExpired("the search did not catch up in 20 s")
  }
})

/** Updates the index until `ask` returns `expected`. Changes wait for all earlier transactions of the server. */
export const eventuallyAnswers = <A, E, R>(
  ask: Effect.Effect<A, E, R>,
  expected: A
): Effect.Effect<void, E | StoreError, R | SearchStore> =>
  Effect.gen(function*() {
    const until = Date.now() + 20_000
    while (true) {
      yield* catchUp
      const answer = yield* ask
      if (isDeepStrictEqual(answer, expected)) return
      if (Date.now() > until) throw new WaitExpired(`expected ${inspect(expected)}; last: ${inspect(answer)}`)
    }
  })
