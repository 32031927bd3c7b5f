import { assert, it } from "@effect/vitest"
import * as Logs from "@rookery/observe/Logs"
import { Effect, Logger } from "effect"
import { TestClock } from "effect/testing"
import * as LinkProbe from "../../src/nats/LinkProbe.ts"

it.effect.each([true, false])("a link is logged only once it was lost (up at the start: %s)", (isUpAtStart) => {
  const lines = []
  let isUp = isUpAtStart
  const connection = { request: async () => isUp ? { json: () => ({}) } : Promise.reject(new Error("no responders")) }
  return Effect.gen(function*() {
    const state = yield* LinkProbe.run(connection, "west", "east")
    const become = (next) => {
      isUp = next
      return Effect.repeat(TestClock.adjust(1_000), { until: () => state().connected === next })
    }
    yield* become(true)
    assert.isEmpty(lines)
    yield* become(false)
    yield* become(true)
    assert.deepStrictEqual(lines, [Logs.names.linkLost, Logs.names.linkBack])
  }).pipe(Effect.provide(Logger.layer([Logger.make(({ message }) => lines.push(String(message)))])))
})
