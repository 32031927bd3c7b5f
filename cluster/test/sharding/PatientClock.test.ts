/** Uses Effect's real sharding, so it fails if Effect times a refresh of locks differently from `limitsOf`. */
import { assert, it } from "@effect/vitest"
import { Clock, Deferred, Effect, Fiber, Latch, Layer } from "effect"
import { MessageStorage, RunnerHealth, Runners, RunnerStorage, Sharding, ShardingConfig } from "effect/cluster"
import { TestClock } from "effect/testing"
import * as PatientClock from "../../src/sharding/PatientClock.ts"
import { limitsOf } from "../../src/sharding/ReadOnlyShards.ts"
import { clusterConfig, defaultKnobs } from "../../src/sharding/ShardingSettings.ts"

const pass = (millis: number) => Effect.repeat(TestClock.adjust(50), { times: millis / 50 - 1 })

it.effect.each([
  { lockRefreshMillis: 2_000, lockExpirationMillis: 9_000 },
  { lockRefreshMillis: 3_000, lockExpirationMillis: 6_000 }
])("a refresh of locks outlasts a stall, and times out afterwards: %o", (locks) =>
  Effect.gen(function*() {
    const knobs = { ...defaultKnobs, ...locks }
    const limit = limitsOf(knobs).cluster
    const clock = yield* Clock.Clock
    /** Timers that become due during the stall fire at its end. */
    const running = Latch.makeUnsafe(true)
    const stalling = Object.assign(Object.create(clock), {
      sleep: (duration) => Effect.andThen(clock.sleep(duration), running.await)
    })
    const timedOut = yield* Deferred.make()
    let hasStalled = false
    const refresh = (_, shards) => Effect.suspend(() => {
      if (hasStalled) return Effect.succeed([...shards])
      hasStalled = true
      return Effect.onInterrupt(Effect.andThen(running.close, Effect.never), () => Deferred.succeed(timedOut, true))
    })
    const runner = yield* Effect.forkChild(Layer.launch(
      Layer.provide(Sharding.layer, [
        Layer.succeed(Clock.Clock, PatientClock.make(stalling, [limit])),
        Layer.succeed(RunnerStorage.RunnerStorage, { ...yield* RunnerStorage.makeMemory, refresh }),
        Runners.layerNoop,
        RunnerHealth.layerNoop
      ]).pipe(Layer.provide([
        MessageStorage.layerNoop,
        ShardingConfig.layer(clusterConfig(knobs, { host: "runner", port: 1, holdsShards: true }))
      ]))
    ))

    yield* pass(3 * limit)
    yield* running.open
    yield* pass(100)
    const afterStall = yield* Deferred.isDone(timedOut)
    yield* pass(limit)
    const afterLimit = yield* Deferred.isDone(timedOut)
    // The shutdown sleeps too.
    yield* Effect.all([Fiber.interrupt(runner), pass(2 * limit)], { concurrency: 2 })
    assert.deepStrictEqual({ afterStall, afterLimit }, { afterStall: false, afterLimit: true })
  }))
