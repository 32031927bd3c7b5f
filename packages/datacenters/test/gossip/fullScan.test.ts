import { assert, describe, it } from "@effect/vitest"
import { Effect, Fiber } from "effect"
import { Sharding } from "effect/cluster"
import { TestClock } from "effect/testing"
import type { GossipRange } from "../../src/gossip/GossipStore.ts"
import * as OwnerAnswers from "../../src/gossip/OwnerAnswers.ts"
import * as RepairLoop from "../../src/gossip/RepairLoop.ts"
import * as LinksMemory from "../../src/memory/LinksMemory.ts"
import * as GossipFixture from "./GossipFixture.ts"

/** Records singletons, so that a test can start them as a runner does that gets their shard. */
const registry = () => {
  const runs: Array<Effect.Effect<void>> = []
  const sharding = Sharding.Sharding.of({
    registerSingleton: (_: string, run: Effect.Effect<void>) => Effect.sync(() => void runs.push(run))
  } as never)
  return { runs, sharding }
}

const same = { count: 0, hash: 0n, isWhole: true }

describe("the full scan", () => {
  it.effect("runs one fast round whenever a runner takes over, and then continues slowly", () =>
    Effect.scoped(Effect.gen(function*() {
      const links = LinksMemory.make(GossipFixture.names)
      const compared: Array<GossipRange> = []
      const west = yield* GossipFixture.make(links, 1, {
        digest: (range) => Effect.sync(() => {
          if (range.kind === "blocks") compared.push(range)
          return same
        }),
        placeholders: () => Effect.succeed([])
      })
      yield* OwnerAnswers.start(yield* GossipFixture.make(links, 0, { digest: () => Effect.succeed(same) }))
      const { runs, sharding } = registry()
      yield* Effect.provideService(RepairLoop.start(west, GossipFixture.noListener), Sharding.Sharding, sharding)
      const seconds = (count: number) =>
        Effect.repeat(TestClock.adjust(west.settings.fastFullScanMillis), {
          times: count * 1_000 / west.settings.fastFullScanMillis - 1
        })
      for (let time = 0; time < 2; time++) {
        compared.length = 0
        const fiber = yield* Effect.forkScoped(Effect.all(runs, { concurrency: "unbounded" }))
        yield* seconds(5)
        assert.strictEqual(
          new Set(compared.map(({ from }) => from)).size,
          64,
          `every part of the buckets, time ${time}`
        )
        // A round has one step for each day, and there are more days than parts of buckets.
        yield* seconds(120)
        compared.length = 0
        yield* TestClock.adjust(west.settings.fullScanMillis * 10)
        assert.strictEqual(compared.length, 10)
        yield* Fiber.interrupt(fiber)
      }
    })))
})
