import { assert, describe, it } from "@effect/vitest"
import { Deferred, Effect, Exit, Fiber } from "effect"
import * as FairQueue from "../../src/admission/FairQueue.ts"

/** Makes a queue whose tasks run until `endOne` ends them, and records the keys of started tasks. */
const makeQueue = (bounds: FairQueue.Bounds) => {
  const queue = FairQueue.make(bounds)
  const started: Array<string> = []
  const ends: Array<Deferred.Deferred<void>> = []
  const add = (key: string, name = key) =>
    Effect.gen(function*() {
      const end = yield* Deferred.make<void>()
      const fiber = yield* Effect.forkDetach(queue(
        key,
        Effect.suspend(() => {
          started.push(name)
          ends.push(end)
          return Deferred.await(end)
        })
      ))
      yield* Effect.yieldNow
      return fiber
    })
  const endOne = Effect.suspend(() => Effect.andThen(Deferred.succeed(ends.shift()!, undefined), Effect.sleep(0)))
  return { started, add, endOne }
}

const isRefused = (fiber: Fiber.Fiber<unknown, unknown>) => Effect.map(Fiber.await(fiber), Exit.isFailure)

describe("a fair queue", () => {
  it.live("alternates between keys, even if one has many tasks", () =>
    Effect.gen(function*() {
      const { add, started, endOne } = makeQueue({ atOnce: 1, waitingMax: 100, waitingPerKey: 50 })
      for (let n = 0; n < 10; n++) yield* add("flood")
      yield* add("ann")
      yield* add("bob")
      yield* add("ann")
      for (let n = 0; n < 6; n++) yield* endOne
      assert.deepStrictEqual(started, ["flood", "flood", "ann", "bob", "flood", "ann", "flood"])
    }))

  it.live("keeps places free for others, if one key may use only some", () =>
    Effect.gen(function*() {
      const { add, started, endOne } = makeQueue({ atOnce: 2, atOncePerKey: 1, waitingMax: 100, waitingPerKey: 50 })
      for (const key of ["ann", "flood", "flood", "flood", "bob"]) yield* add(key)
      yield* endOne
      assert.deepStrictEqual(started, ["ann", "flood", "bob"])
      yield* endOne
      yield* endOne
      yield* add("flood")
      assert.deepStrictEqual(started, ["ann", "flood", "bob", "flood"])
    }))

  it.live("fails with 503 over the limit of one key, and over the limit of all", () =>
    Effect.gen(function*() {
      const { add, started } = makeQueue({ atOnce: 1, waitingMax: 3, waitingPerKey: 2 })
      yield* add("running")
      yield* add("flood")
      yield* add("flood")
      assert.isTrue(yield* isRefused(yield* add("flood")))
      yield* add("ann")
      const refused = yield* Fiber.await(yield* add("bob"))
      const error = Exit.findErrorOption(refused)
      assert.deepInclude(error._tag === "Some" ? error.value : undefined, { status: 503, retryAfter: 1 })
      assert.deepStrictEqual(started, ["running"])
    }))

  it.live("frees the place of an interrupted waiting task, but not of a running one", () =>
    Effect.gen(function*() {
      const { add, started, endOne } = makeQueue({ atOnce: 1, waitingMax: 1, waitingPerKey: 1 })
      const running = yield* add("running")
      yield* Fiber.interrupt(yield* add("gone"))
      yield* add("ann")
      yield* Effect.forkDetach(Fiber.interrupt(running))
      yield* Effect.sleep(0)
      assert.deepStrictEqual(started, ["running"])
      yield* endOne
      assert.deepStrictEqual(started, ["running", "ann"])
      yield* endOne
      yield* add("bob")
      assert.deepStrictEqual(started, ["running", "ann", "bob"])
    }))

  it.live("skips the work of a client that disconnected before its turn", () =>
    Effect.gen(function*() {
      const queue = FairQueue.make({ atOnce: 1, waitingMax: 1, waitingPerKey: 1 })
      const gone = yield* Effect.exit(queue("gone", Effect.die("the work ran without a client"), () => true))
      assert.isTrue(Exit.hasInterrupts(gone) && !Exit.hasDies(gone))
      assert.strictEqual(yield* queue("ann", Effect.succeed("worked"), () => false), "worked")
    }))

  it.live("starts the next task if a task is interrupted at the moment of its turn", () =>
    Effect.gen(function*() {
      const { add, started, endOne } = makeQueue({ atOnce: 1, waitingMax: 9, waitingPerKey: 9 })
      yield* add("running")
      const next = yield* add("next")
      yield* Effect.forkDetach(endOne)
      yield* Effect.forkDetach(Fiber.interrupt(next))
      yield* Effect.sleep(0)
      if (started.includes("next")) yield* endOne
      yield* add("ann")
      assert.include(started, "ann")
    }))
})
