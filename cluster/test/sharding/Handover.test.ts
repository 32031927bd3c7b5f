/** Tests how shards move between runners, with Effect's real sharding, a simulated clock, and locks in memory. */
import { assert, describe, it } from "@effect/vitest"
import * as BusMemory from "@rookery/bus/memory/BusMemory"
import { Context, Effect, Layer } from "effect"
import {
  MessageStorage,
  Runner,
  RunnerAddress,
  RunnerHealth,
  Runners,
  RunnerStorage,
  ShardId,
  Sharding,
  ShardingConfig
} from "effect/cluster"
import { TestClock } from "effect/testing"
import * as Handover from "../../src/sharding/Handover.ts"
import * as RunnerWeights from "../../src/sharding/RunnerWeights.ts"
import { clusterConfig, defaultKnobs } from "../../src/sharding/ShardingSettings.ts"

const handoverMillis = 1_600
const stepMillis = handoverMillis / 16
const shards = Array.from({ length: defaultKnobs.shardsPerGroup }, (_, n) => ShardId.make("default", n + 1))

/** A release takes some time, so the next owner's first attempt fails. */
const storage = Layer.effect(
  RunnerStorage.RunnerStorage,
  Effect.map(RunnerStorage.makeMemory, (memory) => {
    const owners = new Map<ShardId.ShardId, number>()
    return RunnerStorage.RunnerStorage.of({
      ...memory,
      acquire: ({ port }, wanted) =>
        Effect.sync(() => [...wanted].filter((shard) => !owners.has(shard) && owners.set(shard, port))),
      refresh: ({ port }, held) => Effect.sync(() => [...held].filter((shard) => owners.get(shard) === port)),
      release: (_, shard) => Effect.map(Effect.repeat(Effect.yieldNow, { times: 3 }), () => void owners.delete(shard))
    })
  })
)

/** Moves the clock in small steps, so that all fibers run in between. */
const pass = (millis: number) => Effect.repeat(TestClock.adjust(2), { times: millis / 2 - 1 })

const startRunner = Effect.fnUntraced(function*(port: number) {
  const context = yield* Layer.build(Sharding.layer.pipe(
    Layer.provide([Handover.layerClock, RunnerWeights.layer, Runners.layerNoop, RunnerHealth.layerNoop]),
    Layer.provideMerge(Handover.layer(handoverMillis)),
    Layer.provide([
      MessageStorage.layerNoop,
      ShardingConfig.layer(clusterConfig(defaultKnobs, { host: "runner", port, holdsShards: true }))
    ]),
    Layer.fresh
  ))
  return {
    ...Context.get(context, Handover.Handover),
    count: () => shards.filter(Context.get(context, Sharding.Sharding).hasShardId).length
  }
})

/**
 * Starts a runner with all shards, and one on standby. `countsDuring` returns how many shards the second has at the end
 * of each step.
 */
const setUp = Effect.fnUntraced(function*(frontWeight: number) {
  yield* (yield* RunnerStorage.RunnerStorage).register(
    Runner.make({ address: RunnerAddress.make("front", 1), groups: [], weight: frontWeight }),
    true
  )
  const [first, second] = [yield* startRunner(1), yield* startRunner(2)]
  yield* first.join
  yield* pass(stepMillis)
  assert.deepStrictEqual([first.count(), second.count()], [shards.length, 0])
  const countsDuring = Effect.fnUntraced(function*(change: Effect.Effect<void, unknown>) {
    yield* Effect.forkScoped(change)
    const counts: Array<number> = []
    for (let millis = 0; millis < handoverMillis; millis += stepMillis) {
      yield* pass(stepMillis - 10)
      assert.strictEqual(
        first.count() + second.count(),
        shards.length,
        "every shard has its owner before the next step"
      )
      counts.push(second.count())
      yield* pass(10)
    }
    return counts
  })
  return { second, countsDuring }
})

describe("a runner", () => {
  it.effect("takes its shards in steps, and gives them away in steps", () =>
    Effect.gen(function*() {
      const { countsDuring, second } = yield* setUp(1)
      const joining = yield* countsDuring(second.join)
      const counts = [...joining, ...(yield* countsDuring(second.leave))]
      assert.closeTo(joining.at(-1)!, shards.length / 2, 1)
      assert.strictEqual(counts.at(-1), 0)
      assert.isAtMost(Math.max(...counts.map((count, n) => Math.abs(count - (counts[n - 1] ?? 0)))), 12)
    }).pipe(Effect.scoped, Effect.provide([storage, BusMemory.layer])))

  it.effect("gives a slow release its whole time limit, also if that equals the pause between attempts to lock", () =>
    Effect.gen(function*() {
      const fast = yield* RunnerStorage.RunnerStorage
      let isSlow = true
      const release = (address, shard) =>
        Effect.timeout(
          Effect.andThen(Effect.suspend(() => isSlow ? Effect.sleep(300) : Effect.void), fast.release(address, shard)),
          1_000
        )
      const { second } = yield* Effect.provideService(setUp(0), RunnerStorage.RunnerStorage, { ...fast, release })
      yield* Effect.andThen(second.join, pass(600))
      const count = second.count()
      // The clock stands still while the runners stop.
      isSlow = false
      yield* pass(300)
      assert.closeTo(count, shards.length / 2, 1)
    }).pipe(Effect.scoped, Effect.provide([storage, BusMemory.layer])))

  it.effect("takes them all at once while no front serves clients", () =>
    Effect.gen(function*() {
      const { countsDuring, second } = yield* setUp(0)
      assert.closeTo((yield* countsDuring(second.join))[0]!, shards.length / 2, 1)
    }).pipe(Effect.scoped, Effect.provide([storage, BusMemory.layer])))
})
