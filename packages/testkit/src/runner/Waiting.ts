/** Waits for conditions. The test runner tells a wait that gave up from a wrong value by the name of its error. */
import { Effect } from "effect"
import { inspect } from "node:util"
import { vi } from "vitest"

export class WaitExpired extends Error {
  override readonly name = "WaitExpired"
}

const MILLIS_MAX = 30_000
const PAUSE_MILLIS = 25
const ANSWER_LENGTH_MAX = 500

/** Asks until the answer is as wanted, and returns it. It needs the live clock. */
export const eventually = <A, E, R>(
  ask: Effect.Effect<A, E, R>,
  isThere: (answer: A) => boolean,
  millisMax: number = MILLIS_MAX
): Effect.Effect<A, E, R> =>
  Effect.gen(function*() {
    const until = Date.now() + millisMax
    while (true) {
      const answer = yield* ask
      if (isThere(answer)) return answer
      if (Date.now() > until) {
        const last = inspect(answer, { depth: 6, compact: true, breakLength: Infinity }).slice(0, ANSWER_LENGTH_MAX)
        throw new WaitExpired(`not in ${millisMax} ms; last: ${last}`)
      }
      yield* Effect.sleep(PAUSE_MILLIS)
    }
  })

/** Repeats a check until it no longer throws. The stack of a failure names the step that waited. */
export const soon = async <A>(check: () => A | Promise<A>, millisMax: number = MILLIS_MAX): Promise<A> => {
  try {
    return await vi.waitFor(check, { timeout: millisMax, interval: PAUSE_MILLIS })
  } catch (cause) {
    throw new WaitExpired(`not in ${millisMax} ms; last: ${String(cause)}`, { cause })
  }
}
