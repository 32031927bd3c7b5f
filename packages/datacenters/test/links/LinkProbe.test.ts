import { assert, it } from "@effect/vitest"
import { TimeoutError } from "@nats-io/transport-node"
import * as Logs from "@rookery/observe/Logs"
import { linkPending } from "@rookery/observe/Metrics"
import { Effect, Logger } from "effect"
import { TestClock } from "effect/testing"
import * as LinkProbe from "../../src/nats/LinkProbe.ts"

it.effect.each([true, false])("a link is logged only once it was lost (up at the start: %s)", (isUpAtStart) => {
  const lines = []
  let isUp = isUpAtStart
  const request = async () => isUp ? { json: () => ({}) } : Promise.reject(new Error("no responders"))
  const connection = { request, stats: () => ({ inMsgs: 0 }) }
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

it.effect("a late answer counts as a backlog, and loses the link only if no other message arrives", () =>
  Effect.gen(function*() {
    const link = { isLate: false, isSilent: false, inMsgs: 0, timeouts: 0 }
    const request = async () => {
      if (!link.isLate) return { json: () => ({}) }
      link.timeouts++
      // As after a pause of the process, the message is read after the timeout.
      if (!link.isSilent) setImmediate(() => link.inMsgs++)
      throw new TimeoutError()
    }
    const state = yield* LinkProbe.run({ request, stats: () => link }, "west", "east")
    const before = state()
    link.isLate = true
    yield* Effect.repeat(TestClock.adjust(1_000), { until: () => link.timeouts > 10 })
    assert.deepStrictEqual(state(), { ...before, connected: true, pending: Infinity })
    assert.strictEqual(linkPending.at("west").value, 0)
    link.isSilent = true
    yield* Effect.repeat(TestClock.adjust(1_000), { until: () => !state().connected })
    link.isLate = false
    yield* Effect.repeat(TestClock.adjust(1_000), { until: () => state().connected })
    assert.strictEqual(state().pending, 0)
  }).pipe(Effect.provide(Logger.layer([]))))
