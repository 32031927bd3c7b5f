import { assert, describe, it } from "@effect/vitest"
import { Deferred, Effect, Exit, Fiber, Scope } from "effect"
import { TestClock } from "effect/testing"
import * as Batcher from "../src/Batcher.ts"

/** A write that waits for the test, and records its batches. */
const makeWrite = () => {
  const batches: Array<ReadonlyArray<number>> = []
  const gates: Array<Deferred.Deferred<void, string>> = []
  const write = (items: ReadonlyArray<number>) => {
    const gate = Deferred.makeUnsafe<void, string>()
    batches.push(items)
    gates.push(gate)
    return Effect.as(Deferred.await(gate), items.map((item) => item * 10))
  }
  return { batches, gates, write }
}

/** Lets a turn of the event loop end, and the next one begin. */
const endTurn = Effect.promise(() => new Promise((resolve) => setImmediate(() => setImmediate(resolve))))
const settle = TestClock.adjust("1 millis")

describe("Batcher", () => {
  it.effect("writes items that arrive during a write as the next batch, and returns each caller's own result", () =>
    Effect.gen(function*() {
      const { batches, gates, write } = makeWrite()
      const { request } = yield* Batcher.make({ batchMax: 100, send: write })
      const first = yield* Effect.forkChild(request(1))
      yield* settle
      const rest = yield* Effect.forEach([2, 3, 4], (item) => Effect.forkChild(request(item)))
      yield* settle
      assert.deepStrictEqual(batches, [[1]])
      Deferred.doneUnsafe(gates[0]!, Effect.void)
      yield* settle
      Deferred.doneUnsafe(gates[1]!, Effect.void)
      assert.deepStrictEqual(batches, [[1], [2, 3, 4]])
      assert.strictEqual(yield* Fiber.join(first), 10)
      assert.deepStrictEqual(yield* Effect.forEach(rest, Fiber.join), [20, 30, 40])
    }))

  it.effect("writes items of the same event loop turn as one batch", () =>
    Effect.gen(function*() {
      const { batches, gates, write } = makeWrite()
      const { request } = yield* Batcher.make({ batchMax: 100, send: write })
      const callers = yield* Effect.forkChild(Effect.forEach([1, 2, 3], request, { concurrency: "unbounded" }))
      yield* settle
      Deferred.doneUnsafe(gates[0]!, Effect.void)
      assert.deepStrictEqual([batches, yield* Fiber.join(callers)], [[[1, 2, 3]], [10, 20, 30]])
    }))

  it.effect("fails only the callers of a failed batch", () =>
    Effect.gen(function*() {
      const { gates, write } = makeWrite()
      const { request } = yield* Batcher.make({ batchMax: 100, send: write })
      const failing = yield* Effect.forkChild(Effect.exit(request(1)))
      yield* settle
      const next = yield* Effect.forkChild(request(2))
      yield* settle
      Deferred.doneUnsafe(gates[0]!, Effect.fail("no disk"))
      yield* settle
      Deferred.doneUnsafe(gates[1]!, Effect.void)
      assert.strictEqual((yield* Fiber.join(failing))._tag, "Failure")
      assert.strictEqual(yield* Fiber.join(next), 20)
    }))

  it.effect("continues after a `send` that throws", () =>
    Effect.gen(function*() {
      const { request } = yield* Batcher.make({
        batchMax: 1,
        send: (items: ReadonlyArray<number>) => {
          if (items[0] === 1) throw new Error("bad item")
          return Effect.succeed(items)
        }
      })
      const exits = yield* Effect.forEach([1, 2], (item) => Effect.exit(request(item)), { concurrency: "unbounded" })
      assert.deepStrictEqual(exits, [Exit.die(new Error("bad item")), Exit.succeed(2)])
    }))

  it.effect("limits the size of batches", () =>
    Effect.gen(function*() {
      const sizes: Array<number> = []
      const { request } = yield* Batcher.make({
        batchMax: 4,
        send: (items: ReadonlyArray<number>) => {
          sizes.push(items.length)
          return Effect.succeed(items)
        }
      })
      yield* Effect.forEach(Array.from({ length: 10 }, (_, n) => n), request, { concurrency: "unbounded" })
      assert.isAtMost(Math.max(...sizes), 4)
      assert.strictEqual(sizes.reduce((sum, size) => sum + size, 0), 10)
    }))

  it.effect("sends up to `inFlightMax` batches at the same time", () =>
    Effect.gen(function*() {
      const { batches, gates, write } = makeWrite()
      const { request } = yield* Batcher.make({ batchMax: 2, inFlightMax: 2, send: write })
      const callers = yield* Effect.forkChild(Effect.forEach([1, 2, 3, 4, 5], request, { concurrency: "unbounded" }))
      yield* settle
      assert.deepStrictEqual(batches, [[1, 2], [3, 4]])
      Deferred.doneUnsafe(gates[1]!, Effect.void)
      yield* settle
      assert.deepStrictEqual(batches, [[1, 2], [3, 4], [5]])
      for (const gate of [0, 2]) Deferred.doneUnsafe(gates[gate]!, Effect.void)
      assert.deepStrictEqual(yield* Fiber.join(callers), [10, 20, 30, 40, 50])
    }))

  it.effect("drops items whose callers left before the write, and writes the rest in order", () =>
    Effect.gen(function*() {
      const { batches, gates, write } = makeWrite()
      const { request } = yield* Batcher.make({ batchMax: 3, send: write })
      const first = yield* Effect.forkChild(request(0))
      yield* settle
      const callers = yield* Effect.forEach([1, 2, 3, 4, 5, 6, 7, 8], (item) => Effect.forkChild(request(item)))
      yield* settle
      // When the fifth caller leaves, the queue is rebuilt.
      yield* Effect.forEach([0, 1, 3, 4, 6], (index) => Fiber.interrupt(callers[index]!))
      yield* Fiber.interrupt(first)
      for (const gate of [0, 1]) {
        Deferred.doneUnsafe(gates[gate]!, Effect.void)
        yield* settle
      }
      assert.deepStrictEqual(batches, [[0], [3, 6, 8]])
      assert.deepStrictEqual(yield* Effect.forEach([2, 5, 7], (index) => Fiber.join(callers[index]!)), [30, 60, 80])
    }))

  it.effect("continues after all waiting callers have left", () =>
    Effect.gen(function*() {
      const { batches, gates, write } = makeWrite()
      const { request } = yield* Batcher.make({ batchMax: 3, waitMillis: 5, send: write })
      const leaver = yield* Effect.forkChild(request(1))
      yield* settle
      yield* Fiber.interrupt(leaver)
      yield* TestClock.adjust("10 millis")
      const next = yield* Effect.forkChild(request(2))
      yield* TestClock.adjust("10 millis")
      Deferred.doneUnsafe(gates[0]!, Effect.void)
      assert.deepStrictEqual([batches, yield* Fiber.join(next)], [[[2]], 20])
    }))

  it.effect("waits `waitMillis` for more items, and no longer", () =>
    Effect.gen(function*() {
      const { batches, gates, write } = makeWrite()
      const { request } = yield* Batcher.make({ batchMax: 100, waitMillis: 5, send: write })
      const callers = [yield* Effect.forkChild(request(1))]
      yield* TestClock.adjust("4 millis")
      callers.push(yield* Effect.forkChild(request(2)))
      assert.deepStrictEqual(batches, [])
      yield* TestClock.adjust("1 millis")
      assert.deepStrictEqual(batches, [[1, 2]])
      Deferred.doneUnsafe(gates[0]!, Effect.void)
      assert.deepStrictEqual(yield* Effect.forEach(callers, Fiber.join), [10, 20])
    }))

  for (const waitMillis of [0, 5]) {
    it.effect(`interrupts batches and callers when its scope closes (waitMillis: ${waitMillis})`, () =>
      Effect.gen(function*() {
        const scope = yield* Scope.make()
        let interrupted = 0
        const send = () => Effect.onInterrupt(Effect.never, () => Effect.sync(() => void interrupted++))
        const { request } = yield* Scope.provide(
          Batcher.make<number, number, never>({ batchMax: 1, waitMillis, send }),
          scope
        )
        const callers = yield* Effect.forEach([1, 2, 3], (item) => Effect.forkChild(request(item)))
        yield* TestClock.adjust("10 millis")
        yield* endTurn
        yield* Scope.close(scope, Exit.void)
        for (const caller of callers) assert.isTrue(Exit.hasInterrupts(yield* Fiber.await(caller)))
        assert.strictEqual(interrupted, 1)
      }))
  }
})

/** Collects messages. Each waits until the test completes `go`, and then answers its items doubled. */
const makeReceiver = () => {
  const messages: Array<
    { readonly key: string; readonly items: ReadonlyArray<number>; readonly go: Deferred.Deferred<void, string> }
  > = []
  const send = (key: string, items: ReadonlyArray<number>) =>
    Effect.suspend(() => {
      const go = Deferred.makeUnsafe<void, string>()
      messages.push({ key, items, go })
      return Effect.as(Deferred.await(go), items.map((item) => item * 2))
    })
  return { messages, send }
}

const makeKeyed = (receiver: ReturnType<typeof makeReceiver>, { batchMax = 100, waitingMax = 10 } = {}) =>
  Batcher.makeKeyed<string, number, number, string>({
    batchMax,
    limit: { waitingMax, full: (key) => `${key} is full` },
    send: receiver.send
  })

const sent = (receiver: ReturnType<typeof makeReceiver>) =>
  receiver.messages.map(({ items, key }) => `${key}: ${items.join(" ")}`)

describe("Batcher with keys", () => {
  it.effect("sends a single request without delay, and waiting ones together, in order, in batches of limited size", () =>
    Effect.gen(function*() {
      const receiver = makeReceiver()
      const batcher = yield* makeKeyed(receiver, { batchMax: 3 })
      const first = yield* Effect.forkChild(batcher.request("a", 1))
      const other = yield* Effect.forkChild(batcher.request("b", 9))
      yield* endTurn
      const requests = yield* Effect.forkChild(
        Effect.forEach([2, 3, 4, 5], (n) => batcher.request("a", n), { concurrency: "unbounded" })
      )
      yield* endTurn
      assert.deepStrictEqual(sent(receiver), ["a: 1", "b: 9"], "keys do not wait for each other")
      for (const n of [0, 1, 2, 3]) {
        yield* Deferred.succeed(receiver.messages[n]!.go, undefined)
        yield* endTurn
      }
      assert.deepStrictEqual([yield* Fiber.join(first), ...(yield* Fiber.join(requests))], [2, 4, 6, 8, 10])
      assert.strictEqual(yield* Fiber.join(other), 18)
      assert.deepStrictEqual(sent(receiver), ["a: 1", "b: 9", "a: 2 3 4", "a: 5"])
      assert.strictEqual(batcher.pending(), 0)
    }))

  it.effect("sends the requests of one turn of the event loop together", () =>
    Effect.gen(function*() {
      const receiver = makeReceiver()
      const batcher = yield* makeKeyed(receiver)
      const requests = yield* Effect.forkChild(
        Effect.forEach([1, 2, 3], (n) => batcher.request("a", n), { concurrency: "unbounded" })
      )
      yield* endTurn
      assert.deepStrictEqual(sent(receiver), ["a: 1 2 3"])
      yield* Deferred.succeed(receiver.messages[0]!.go, undefined)
      assert.deepStrictEqual(yield* Fiber.join(requests), [2, 4, 6])
    }))

  it.effect("refuses requests when full, fails those of a failed message, and allows interruption", () =>
    Effect.gen(function*() {
      const receiver = makeReceiver()
      const batcher = yield* makeKeyed(receiver, { waitingMax: 2 })
      const first = yield* Effect.forkChild(Effect.flip(batcher.request("a", 1)))
      yield* endTurn
      const interrupted = yield* Effect.forkChild(batcher.request("a", 2))
      const third = yield* Effect.forkChild(batcher.request("a", 3))
      yield* endTurn
      assert.strictEqual(yield* Effect.flip(batcher.request("a", 4)), "a is full")
      yield* Fiber.interrupt(interrupted)
      assert.strictEqual(batcher.pending(), 2, "a caller that left makes room")
      yield* Deferred.fail(receiver.messages[0]!.go, "broken")
      assert.strictEqual(yield* Fiber.join(first), "broken")
      yield* endTurn
      yield* Deferred.succeed(receiver.messages[1]!.go, undefined)
      assert.strictEqual(yield* Fiber.join(third), 6)
      assert.deepStrictEqual(sent(receiver), ["a: 1", "a: 3"])
      assert.strictEqual(batcher.pending(), 0)
    }))
})
