/**
 * Ends the actors of a runner at once when it has lost all its locks, as after an outage of Postgres.
 *
 * Effect lets actors finish their requests before it locks their shard again. But an author that has just committed a
 * post waits for its own shard, so the two would wait for each other until the time limit. Fronts repeat the requests.
 */
import { type Duration, Effect, Layer } from "effect"
import { RunnerStorage } from "effect/cluster"

const gracefulMillis = 5_000
/**
 * Milliseconds after the loss during which actors end at once. The first runner that returns also takes the shards of
 * the others, and must hand them back as quickly.
 */
const afterLossMillis = 10_000

let lostAt = Number.NEGATIVE_INFINITY

/** For `entityTerminationTimeout`. Effect reads it anew for each actor that ends. */
export const terminationTimeout: Duration.Input = {
  get milliseconds() {
    return performance.now() - lostAt < afterLossMillis ? 0 : gracefulMillis
  }
}

/** Records when all locks were lost. This layer must wrap `ReadOnlyShards`, which reports the loss. */
export const layer: Layer.Layer<RunnerStorage.RunnerStorage, never, RunnerStorage.RunnerStorage> = Layer.effect(
  RunnerStorage.RunnerStorage,
  Effect.map(RunnerStorage.RunnerStorage, (storage) =>
    RunnerStorage.RunnerStorage.of({
      ...storage,
      refresh: (address, shardIds) => {
        const shards = [...shardIds]
        return Effect.map(storage.refresh(address, shards), (held) => {
          if (shards.length > 0 && held.length === 0) lostAt = performance.now()
          return held
        })
      }
    }))
)
