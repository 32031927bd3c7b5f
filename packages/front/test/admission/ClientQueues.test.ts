import { afterEach, assert, beforeEach, describe, it, vi } from "@effect/vitest"
import { Effect } from "effect"
import * as ClientQueues from "../../src/admission/ClientQueues.ts"

const { bytesPerMilli, largeBytes, readsAtOnce } = ClientQueues

const setUp = () => {
  const queues = ClientQueues.make((bytes: number) => bytes)
  /** Ends each read that has started, with an answer of this size. */
  const started: Array<(bytes: number) => void> = []
  const work = Effect.callback<number>((resume) => void started.push((bytes) => resume(Effect.succeed(bytes))))
  const read = (client: string, count = 1) => Array.from({ length: count }, () => Effect.runFork(queues(client, work)))
  const startedAfter = (millis: number): number => {
    vi.advanceTimersByTime(millis)
    return started.length
  }
  return { read, started, startedAfter }
}

describe("the reads of one client", () => {
  beforeEach(() => void vi.useFakeTimers())
  afterEach(() => void vi.useRealTimers())

  it("run a few at a time, beside those of others", () => {
    const { read, started, startedAfter } = setUp()
    const before = ClientQueues.waiting()
    const reads = read("ann", 20)
    read("bob")
    assert.strictEqual(startedAfter(1_000), readsAtOnce + 1)
    started[0]!(largeBytes)
    assert.strictEqual(startedAfter(1), readsAtOnce + 2)
    assert.strictEqual(ClientQueues.waiting() - before, 20 - readsAtOnce - 1)
    for (const fiber of reads) fiber.interruptUnsafe()
    assert.strictEqual(ClientQueues.waiting(), before)
  })

  it("pause after a large answer, and then run one by one", () => {
    const { read, started, startedAfter } = setUp()
    read("ann")
    started[0]!(largeBytes + 500 * bytesPerMilli)
    read("ann", 3)
    assert.deepStrictEqual([startedAfter(499), startedAfter(2), startedAfter(1_000)], [1, 2, 2])
    for (const at of [1, 2, 3]) {
      started[at]!(10)
      startedAfter(1)
    }
    read("ann", readsAtOnce)
    assert.strictEqual(startedAfter(0), 4 + readsAtOnce)
  })

  it("leave their places when they are interrupted, running or waiting", () => {
    const { read, startedAfter } = setUp()
    for (const fiber of read("ann", 2 * readsAtOnce)) fiber.interruptUnsafe()
    assert.strictEqual(startedAfter(1), readsAtOnce)
    read("ann", readsAtOnce)
    assert.strictEqual(startedAfter(1), 2 * readsAtOnce)
  })

  it("pause only for some seconds, however large the answer was", () => {
    const { read, started, startedAfter } = setUp()
    read("ann")
    started[0]!(1e9)
    read("ann")
    assert.strictEqual(startedAfter(ClientQueues.pauseMillisMax + 1), 2)
  })
})
