import { assert, describe, it } from "@effect/vitest"
import * as GuardedRunners from "@rookery/cluster/sharding/GuardedRunners"
import { clusterConfig, defaultKnobs } from "@rookery/cluster/sharding/ShardingSettings"
import * as ActorCalls from "@rookery/front/ActorCalls"
import * as HomeTimeline from "@rookery/front/features/timelines/HomeTimeline"
import * as Skeleton from "@rookery/front/read/Skeleton"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { eventually } from "@rookery/testkit/runner/Waiting"
import { Effect, Fiber, Latch, Layer } from "effect"
import {
  ClusterError,
  MessageStorage,
  Runner,
  RunnerAddress,
  RunnerHealth,
  Runners,
  RunnerStorage,
  Sharding,
  ShardingConfig
} from "effect/cluster"

const onlyRunner = (behaviour: Partial<Runners.Runners["Service"]>) =>
  Layer.effect(
    Runners.Runners,
    Effect.gen(function*() {
      const storage = yield* RunnerStorage.RunnerStorage
      yield* storage.register(
        Runner.make({ address: RunnerAddress.make("runner", 1), groups: ["default"], weight: 1 }),
        true
      )
      return Runners.Runners.of({ ...yield* Runners.Runners, ...behaviour })
    })
  )

const fullRunner = onlyRunner({
  send: ({ message }) => Effect.fail(new ClusterError.MailboxFull({ address: message.envelope.address }))
})
const frozenRunner = onlyRunner({
  ping: () => Effect.never,
  send: ({ message }) => message._tag === "OutgoingRequest" ? Effect.never : Effect.void
})

const hour = 3_600_000

const frontOf = (runner: typeof fullRunner) =>
  Sharding.layer.pipe(
    Layer.provide(GuardedRunners.layer(defaultKnobs)),
    Layer.provide(runner),
    Layer.provide(Runners.layerNoop),
    Layer.provide([RunnerStorage.layerMemory, RunnerHealth.layerNoop, MessageStorage.layerNoop]),
    Layer.provideMerge(
      ShardingConfig.layer(clusterConfig(defaultKnobs, { host: "front", port: 1, holdsShards: false }))
    )
  )

describe("a front whose runner refuses everything", () => {
  it.live("answers 503 instead of retrying until its time limit", () =>
    Effect.gen(function*() {
      const calls = yield* ActorCalls.make(yield* ShardDirectory.make, { readMillisMax: hour, writeMillisMax: hour })
      const first = yield* Effect.raceAll(Effect.replicate(Effect.flip(calls.online(1, new Uint8Array())), 100))
      assert.strictEqual(first.status, 503)
    }).pipe(Effect.provide(frontOf(fullRunner))))
})

describe("a front whose runner is frozen", () => {
  it.live("reads a bounded number of home timelines from the database, and refuses the rest", () =>
    Effect.gen(function*() {
      const calls = yield* ActorCalls.make(yield* ShardDirectory.make, { readMillisMax: hour, writeMillisMax: hour })
      const database = Latch.makeUnsafe()
      const seen = { statements: 0, refusals: [] }
      const { home } = HomeTimeline.withFallback({
        skeleton: yield* Skeleton.make(calls),
        blocksAndMutes: { of: () => Effect.succeed({}) },
        homePage: (id) => {
          seen.statements++
          return Effect.as(database.await, [{ id }])
        }
      })
      const read = (no) =>
        Effect.match(home({ id: BigInt(no), no, shard: 1 + no % 3 }, { sinceId: 0n, minId: 0n, limit: 20 }), {
          onSuccess: (page) => assert.deepStrictEqual(page, [{ id: BigInt(no) }]),
          onFailure: ({ status }) => seen.refusals.push(status)
        })
      // These reads are sent before the breaker opens.
      const surge = yield* Effect.forkChild(
        Effect.all(Array.from({ length: 70 }, (_, i) => read(i + 1)), { concurrency: "unbounded" })
      )
      yield* eventually(Effect.succeed(seen), ({ refusals }) => refusals.length >= 4)
      assert.strictEqual(seen.statements, 2)
      yield* database.open
      yield* Fiber.join(surge)
      yield* read(1)
      assert.deepStrictEqual(seen, { statements: 67, refusals: [503, 503, 503, 503] })
    }).pipe(Effect.scoped, Effect.provide(frontOf(frozenRunner))))
})
