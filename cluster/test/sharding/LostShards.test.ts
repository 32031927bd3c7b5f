/** Uses Effect's real sharding and a simulated clock, so it fails if Effect reads the time limit only once. */
import { assert, it } from "@effect/vitest"
import { Effect, Latch, Layer } from "effect"
import { Entity, MessageStorage, RunnerHealth, Runners, RunnerStorage, Sharding, ShardingConfig } from "effect/cluster"
import { Rpc } from "effect/rpc"
import { TestClock } from "effect/testing"
import * as LostShards from "../../src/sharding/LostShards.ts"
import { clusterConfig, defaultKnobs } from "../../src/sharding/ShardingSettings.ts"

const Waiter = Entity.make("Waiter", [Rpc.make("Wait")])

const pass = (millis: number) => Effect.repeat(TestClock.adjust(100), { times: millis / 100 - 1 })

it.effect("an actor with an unfinished request ends at once when its runner has lost its locks", () => {
  const seen = { hasLocks: true, hasEnded: false }
  const began = Latch.makeUnsafe()
  const storage = Layer.effect(
    RunnerStorage.RunnerStorage,
    Effect.map(RunnerStorage.makeMemory, (memory) => ({
      ...memory,
      refresh: (_, shards) => Effect.sync(() => seen.hasLocks ? [...shards] : [])
    }))
  )
  const wait = Effect.onInterrupt(
    Effect.andThen(began.open, Effect.never),
    () => Effect.sync(() => seen.hasEnded = true)
  )
  const runner = Waiter.toLayer({ Wait: () => wait }).pipe(
    Layer.provideMerge(Sharding.layer),
    Layer.provide([Layer.provide(LostShards.layer, storage), Runners.layerNoop, RunnerHealth.layerNoop]),
    Layer.provide([
      MessageStorage.layerNoop,
      ShardingConfig.layer(clusterConfig(defaultKnobs, { host: "runner", port: 1, holdsShards: true }))
    ])
  )
  return Effect.gen(function*() {
    yield* pass(1_000)
    yield* Effect.forkChild((yield* Waiter.client)("1").Wait())
    yield* began.await
    yield* pass(defaultKnobs.lockRefreshMillis)
    assert.isFalse(seen.hasEnded)
    seen.hasLocks = false
    yield* pass(defaultKnobs.lockRefreshMillis + 200)
    assert.isTrue(seen.hasEnded)
  }).pipe(Effect.provide(runner))
})
