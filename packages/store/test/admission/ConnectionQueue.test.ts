import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import * as ConnectionQueue from "../../src/admission/ConnectionQueue.ts"

const { shedThreshold, stallMillisMax } = ConnectionQueue
const waitMillisMax = 1_000
const [normal, extra] = [1, 2].map((rank) => () => ConnectionQueue.route(rank, () => waitMillisMax))

/** Runs `use` with a pool whose statements last until the test ends them. */
const withPool = (size: number, use) => () => {
  const time = { now: 0 }
  const queue = ConnectionQueue.make(size, () => time.now)
  const all = []
  const begin = (as = (effect) => effect) => {
    const one = { state: "waiting", end: () => fiber.interruptUnsafe() }
    const running = Effect.callback(() => void (one.state = "running"))
    const fiber = Effect.runFork(as(queue.during(running), one))
    fiber.addObserver(() => void (one.state = one.state === "waiting" ? "refused" : "ended"))
    all.push(one)
    return one
  }
  const by = (caller) => (effect) => Effect.provideService(effect, ConnectionQueue.CurrentCaller, caller)
  const times = (count: number, as) => Array.from({ length: count }, () => begin(as))
  try {
    use({
      begin,
      by,
      times,
      time,
      reads: (count: number, consumer) =>
        times(count, (effect, one) => by({ consumer, abort: () => one.end() })(effect)),
      writes: (count: number, consumer) => times(count, (effect) => by({ consumer })(effect)),
      /** Time passes while Postgres answers others. */
      pass: (millis: number) => {
        for (const end = time.now + millis; time.now < end; begin().end()) time.now += 50
      }
    })
  } finally {
    for (const one of all.toReversed()) one.end()
  }
  assert.strictEqual(ConnectionQueue.waiting(), 0)
}

const count = (statements, state: string) => statements.filter((one) => one.state === state).length

describe("the queue for connections", () => {
  it.each([2, 3, 4, 10, 100])(
    "leaves room for core routes and other routes in a pool of %i",
    (size) =>
      withPool(size, ({ begin, reads }) => {
        assert.strictEqual(count(reads(200, normal()), "running"), Math.ceil(size / 2))
        const [other] = reads(1, normal())
        assert.strictEqual(other.state, "running")
        other.end()
        assert.strictEqual(begin().state, "running")
      })()
  )

  it.each([10, 20, 100])(
    "serves a quick route beside two slow ones in a pool of %i",
    (size) =>
      withPool(size, ({ begin, reads }) => {
        reads(200, normal())
        reads(200, normal())
        assert.deepStrictEqual([reads(1, normal())[0].state, begin().state], ["running", "running"])
      })()
  )

  it(
    "keeps a part of the pool from many slow routes",
    withPool(10, ({ reads, times }) => {
      times(1)
      assert.strictEqual(count(Array.from({ length: 20 }, () => reads(5, normal())).flat(), "running"), 7)
    })
  )

  it(
    "keeps a third from one operation, such as a shared load or the write of an actor",
    withPool(9, ({ times }) => {
      assert.strictEqual(count(times(50, ConnectionQueue.asOperation("slow")), "running"), 6)
      assert.strictEqual(count(times(1, ConnectionQueue.asOperation("quick")), "running"), 1)
    })
  )

  it(
    "serves by class, and within a route first those who have begun",
    withPool(1, ({ begin, by, reads }) => {
      const route = normal()
      const begun = by({ consumer: route })
      begin(begun).end()
      const first = begin()
      const waiting = { extra: reads(1, extra())[0], fresh: reads(1, route)[0], begun: begin(begun), core: begin() }
      first.end()
      const order = Object.keys(waiting).map(() => {
        const [name, one] = Object.entries(waiting).find(([, { state }]) => state === "running")
        one.end()
        return name
      })
      assert.deepStrictEqual(order, ["core", "begun", "fresh", "extra"])
    })
  )

  it(
    "refuses the oldest reads of a crowd once they are late",
    withPool(4, ({ pass, reads }) => {
      const route = normal()
      const crowd = reads(2 + shedThreshold + 30, route)
      pass(waitMillisMax)
      assert.strictEqual(count(crowd, "refused"), 0)
      pass(100)
      assert.deepStrictEqual([count(crowd, "refused"), count(crowd.slice(2, 32), "refused")], [30, 30])
      pass(5_000)
      assert.deepStrictEqual([count(crowd, "waiting"), route.isBehind], [shedThreshold, false])
    })
  )

  it(
    "still refuses late reads after the clock has gone back",
    withPool(4, ({ pass, reads, time }) => {
      const crowd = reads(2 + shedThreshold + 30, normal())
      time.now -= 3_600_000
      pass(2 * waitMillisMax)
      assert.strictEqual(count(crowd, "refused"), 30)
    })
  )

  it(
    "lets late writes wait, and marks their route until the crowd has gone",
    withPool(4, ({ pass, writes }) => {
      const route = normal()
      const crowd = writes(2 * shedThreshold, route)
      pass(2 * waitMillisMax)
      assert.deepStrictEqual([count(crowd, "refused"), route.isBehind], [0, true])
      for (const one of crowd) one.end()
      assert.deepStrictEqual([count(crowd, "ended"), route.isBehind], [crowd.length, false])
    })
  )

  it(
    "refuses nobody because of a stall",
    withPool(4, ({ pass, reads, time }) => {
      const crowd = reads(10 * shedThreshold, normal())
      time.now += 8 * waitMillisMax
      pass(waitMillisMax - stallMillisMax)
      for (const one of crowd) one.end()
      assert.strictEqual(count(crowd, "ended"), crowd.length)
    })
  )
})
