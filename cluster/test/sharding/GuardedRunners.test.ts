import { assert, describe, it } from "@effect/vitest"
import * as GuardedRunners from "@rookery/cluster/internal/sharding/GuardedRunners"
import { clusterConfig, defaultKnobs } from "@rookery/cluster/internal/sharding/ShardingSettings"
import * as ActorCalls from "@rookery/front/internal/ActorCalls"
import * as ShardDirectory from "@rookery/protocol/internal/ShardDirectory"
import { Effect, Layer } from "effect"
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

/** The only runner of the cluster. It refuses every message. */
const fullRunner = Layer.effect(
  Runners.Runners,
  Effect.gen(function*() {
    const storage = yield* RunnerStorage.RunnerStorage
    yield* storage.register(
      Runner.make({ address: RunnerAddress.make("runner", 1), groups: ["default"], weight: 1 }),
      true
    )
    return Runners.Runners.of({
      ...yield* Runners.Runners,
      send: ({ message }) => Effect.fail(new ClusterError.MailboxFull({ address: message.envelope.address }))
    })
  })
)

const front = Sharding.layer.pipe(
  Layer.provide(GuardedRunners.layer(defaultKnobs)),
  Layer.provide(fullRunner),
  Layer.provide(Runners.layerNoop),
  Layer.provide([RunnerStorage.layerMemory, RunnerHealth.layerNoop, MessageStorage.layerNoop]),
  Layer.provideMerge(ShardingConfig.layer(clusterConfig(defaultKnobs, { host: "front", port: 1, holdsShards: false })))
)

describe("a front whose runner refuses everything", () => {
  it.live("answers 503 instead of retrying until its time limit", () =>
    Effect.gen(function*() {
      const hour = 3_600_000
      const calls = yield* ActorCalls.make(yield* ShardDirectory.make, { readMillisMax: hour, writeMillisMax: hour })
      const first = yield* Effect.raceAll(Effect.replicate(Effect.flip(calls.online(1, new Uint8Array())), 100))
      assert.strictEqual(first.status, 503)
    }).pipe(Effect.provide(front)))
})
