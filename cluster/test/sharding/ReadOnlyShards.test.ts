import { assert, describe, it } from "@effect/vitest"
import * as ReadOnlyShards from "@rookery/cluster/sharding/ReadOnlyShards"
import { shardAccess } from "@rookery/observe/ClusterHealth"
import * as Outages from "@rookery/observe/Outages"
import { Effect, Fiber } from "effect"
import { ClusterError, RunnerAddress, ShardId } from "effect/cluster"
import { TestClock } from "effect/testing"

const address = RunnerAddress.make("runner", 1)
const shards = [ShardId.make("default", 1)]
const broken = Effect.fail(new ClusterError.PersistenceError({ cause: "broken" }))

describe("a runner that cannot refresh its locks", () => {
  it.live.each([{ how: "refuses connections", outage: broken }, { how: "hangs", outage: Effect.never }])(
    "keeps its shards for reads while Postgres $how, and loses them when it is back",
    ({ outage }) =>
      Effect.gen(function*() {
        let isAway = true
        const refresh = ReadOnlyShards.keepInOutage(
          (_, ids) => Effect.suspend(() => isAway ? outage : Effect.succeed([...ids])),
          20
        )
        yield* Effect.addFinalizer(() => Effect.ignore(ReadOnlyShards.keepInOutage(() => broken, 20)(address, [])))
        assert.deepStrictEqual(
          [yield* refresh(address, shards), yield* refresh(address, shards), shardAccess()],
          [shards, shards, "read"]
        )
        isAway = false
        Outages.answered("Postgres")
        assert.deepStrictEqual([shardAccess(), yield* refresh(address, shards)], ["none", []])
        assert.deepStrictEqual([yield* refresh(address, shards), shardAccess()], [shards, "all"])
      })
  )

  it.effect("interrupts no slow refresh when Postgres is back, since that would close the new connection", () =>
    Effect.gen(function*() {
      const answers = { begun: 0, ended: 0 }
      const slow = () =>
        Effect.suspend(() => {
          answers.begun++
          return Effect.as(Effect.delay(Effect.sync(() => answers.ended++), 500), [])
        })
      for (const refresh of [() => Effect.never, slow]) {
        const refreshing = yield* Effect.forkChild(ReadOnlyShards.keepInOutage(refresh, 2_000)(address, shards))
        yield* TestClock.adjust(2_000)
        yield* Fiber.join(refreshing)
      }
      assert.deepStrictEqual([answers.ended, shardAccess()], [answers.begun, "all"])
    }))

  it.live("loses nothing if a retry succeeds in time", () =>
    Effect.gen(function*() {
      let attempts = 0
      const refresh = ReadOnlyShards.keepInOutage(
        (_, ids) => Effect.suspend(() => ++attempts < 3 ? broken : Effect.succeed([...ids])),
        60_000
      )
      assert.deepStrictEqual([yield* refresh(address, shards), shardAccess()], [shards, "all"])
    }))
})
