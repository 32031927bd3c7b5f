import { assert, describe, it } from "@effect/vitest"
import { Effect, Latch } from "effect"
import { TestClock } from "effect/testing"
import * as EventRetries from "../../../src/features/streaming/EventRetries.ts"

const { limits } = EventRetries

const makeClient = () => {
  const socket = {
    OPEN: 1,
    readyState: 1,
    ping: () => {},
    close: (code) => Object.assign(socket, { code, readyState: 2 })
  }
  return { socket }
}
const closed = (clients) => clients.filter(({ socket }) => socket.code === 1013).length
const unavailable = () => Effect.succeed("unavailable")

describe("an event that waits for a retry (I9)", () => {
  it.effect("closes only the streams that lack it when its time is over, a few at a time", () =>
    Effect.gen(function*() {
      const retries = yield* EventRetries.make
      const clients = Array.from({ length: 1_001 }, makeClient)
      let sent = 0
      yield* retries.send(clients, ({ claim }) => {
        if (claim(clients[0])) sent++
        return unavailable()
      })
      yield* TestClock.adjust(limits.waitMillis - 1_000)
      assert.strictEqual(closed(clients), 0)
      yield* TestClock.adjust(2_000)
      assert.closeTo(closed(clients), 400, 200)
      yield* TestClock.adjust(3_000)
      assert.deepStrictEqual([closed(clients), closed([clients[0]]), sent], [1_000, 0, 1])
    }))

  it.effect.each([1, 1_024])(
    "closes its streams if too many events wait, with %i clients each (I12)",
    (length) =>
      Effect.gen(function*() {
        const retries = yield* EventRetries.make
        const clients = Array.from({ length }, makeClient)
        const last = [makeClient()]
        for (let n = 0; n < Math.min(limits.events, limits.clients / length); n++) {
          retries.keep(`${n}`, clients, unavailable)
        }
        retries.keep("last", last, unavailable)
        yield* TestClock.adjust(300)
        assert.deepStrictEqual([closed(clients), closed(last)], [0, 1])
      })
  )

  it.effect("gets its turn behind events that fail or hang", () =>
    Effect.gen(function*() {
      const retries = yield* EventRetries.make
      const clients = [makeClient()]
      let attempts = 0
      retries.keep("hangs", clients, () => Effect.never)
      for (let n = 0; n < 300; n++) retries.keep(`${n}`, clients, () => Effect.fail("down"))
      retries.keep("last", clients, () => Effect.as(Effect.sync(() => attempts++), "done"))
      yield* TestClock.adjust(30_000)
      assert.strictEqual(attempts, 1)
    }))

  it.effect("is loaded again if its post changes during the retry (I3)", () =>
    Effect.gen(function*() {
      const retries = yield* EventRetries.make
      const loaded = yield* Latch.make()
      const claims = []
      retries.keep(
        "post",
        [makeClient()],
        ({ claim, clients }) => Effect.as(Effect.map(loaded.await, () => claims.push(claim(clients[0], 7n))), "done")
      )
      yield* TestClock.adjust(1_000)
      retries.postChanged(7n)
      yield* loaded.open
      yield* TestClock.adjust(2_000)
      assert.deepStrictEqual(claims, [false, true])
    }))
})
