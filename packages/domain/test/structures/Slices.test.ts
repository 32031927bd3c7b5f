import { assert, it } from "@effect/vitest"
import { largestStep } from "@rookery/testkit/runner/Steps"
import { Effect } from "effect"
import * as Slices from "../../src/structures/Slices.ts"

const numbers = Array.from({ length: 10_000 }, (_, n) => n)

it.live("a loop visits all items in order, and at most a slice in one turn", () =>
  Effect.gen(function*() {
    const visited: Array<number> = []
    const largest = yield* largestStep(() => visited.length, Slices.forEach(numbers, (n) => void visited.push(n)))
    assert.deepStrictEqual(visited, numbers)
    assert.isAtMost(largest, Slices.itemsMax)
  }))

it.live("slow visits end a slice early", () =>
  Effect.gen(function*() {
    let visits = 0
    const visit = () => void (visits++, Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 3))
    assert.strictEqual(yield* largestStep(() => visits, Slices.forEach([1, 2, 3], visit)), 1)
  }))

it.live("effects that never wait still leave turns to other work", () =>
  Effect.gen(function*() {
    let runs = 0
    const all = Slices.forEachEffect(numbers, (n) => Effect.sync(() => (runs++, n)), 64)
    const checked = Effect.map(all, (results) => assert.deepStrictEqual(results, numbers))
    assert.isAtMost(yield* largestStep(() => runs, checked), 64)
  }))

it.live("a queue spreads a burst over turns, keeps its order, and starts again after it was empty", () =>
  Effect.gen(function*() {
    const visited: Array<number> = []
    const add = Slices.makeQueue((n: number) => void visited.push(n))
    const burst = Effect.gen(function*() {
      numbers.forEach((n) => add(n))
      while (visited.length < numbers.length) yield* Effect.yieldNow
      assert.deepStrictEqual(visited, numbers)
    })
    for (let round = 0; round < 2; round++) {
      visited.length = 0
      assert.isAtMost(yield* largestStep(() => visited.length, burst), Slices.itemsMax)
    }
  }))
