import { assert, describe, it } from "@effect/vitest"
import * as Barrier from "@rookery/bus/Barrier"
import { Bus } from "@rookery/bus/Bus"
import * as BusNats from "@rookery/bus/nats/BusNats"
import * as NatsServer from "@rookery/cluster/servers/NatsServer"
import { Context, Deferred, Effect, Fiber, Layer, Schedule } from "effect"
import { randomBytes } from "node:crypto"
import { mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { inject } from "vitest"

const open = (url: string, prefix: string) =>
  Effect.map(Layer.build(BusNats.layer({ url, name: "test", prefix })), (context) => Context.get(context, Bus))

/** On a busy machine a round trip may be too slow. */
const pass = (barrier: Barrier.Barrier) =>
  Effect.repeat(barrier, { until: (passed) => passed, schedule: Schedule.spaced(5) })

describe("a barrier", () => {
  it.live("gives a reader every message that a writer sent before its own barrier", () =>
    Effect.gen(function*() {
      const prefix = `test-${randomBytes(6).toString("hex")}`
      const [writer, reader] = [yield* open(inject("natsUrl"), prefix), yield* open(inject("natsUrl"), prefix)]
      const [written, read] = [Barrier.make(writer), Barrier.make(reader)]
      let received = 0
      yield* reader.subscribe("s", { onDelivery: () => void received++ })
      for (let sent = 1; sent <= 200; sent++) {
        yield* writer.publish("s", new Uint8Array(1))
        yield* Effect.andThen(pass(written), pass(read))
        assert.strictEqual(received, sent)
      }
    }).pipe(Effect.scoped))

  it.live("does not let a caller share a round trip that began before the call", () =>
    Effect.gen(function*() {
      const [began, answer] = [yield* Deferred.make<void>(), yield* Deferred.make<void>()]
      let pings = 0
      const barrier = Barrier.make({
        ping: Effect.suspend(() => {
          pings++
          return Effect.andThen(Deferred.succeed(began, undefined), Deferred.await(answer))
        })
      })
      const first = yield* Effect.forkChild(barrier)
      yield* Deferred.await(began)
      const later = yield* Effect.forkChild(Effect.all([barrier, barrier], { concurrency: 2 }), {
        startImmediately: true
      })
      yield* Deferred.succeed(answer, undefined)
      yield* Effect.andThen(Fiber.join(first), Fiber.join(later))
      assert.strictEqual(pings, 2)
    }))

  it.live("fails without waiting once the bus has been silent, and passes when it answers again", () =>
    Effect.gen(function*() {
      const folder = yield* Effect.acquireRelease(
        Effect.promise(() => mkdtemp(join(tmpdir(), "rookery-bus-"))),
        (path) => Effect.promise(() => rm(path, { recursive: true, force: true }))
      )
      const server = yield* NatsServer.start({ folder })
      const barrier = Barrier.make(yield* open(server.url, "x"))
      yield* pass(barrier)
      process.kill(server.pid, "SIGSTOP")
      yield* Effect.repeat(barrier, { while: (passed) => passed })
      const wasPassed = Effect.runSync(barrier)
      process.kill(server.pid, "SIGCONT")
      assert.isFalse(wasPassed)
      yield* pass(barrier)
    }).pipe(Effect.scoped))
})
