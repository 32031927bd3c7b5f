/** Sharding for a single process: it owns every shard, without sockets and without stored messages. */
import { Layer } from "effect"
import { MessageStorage, RunnerHealth, Runners, RunnerStorage, type Sharding, ShardingConfig } from "effect/cluster"
import * as FairScheduler from "./FairScheduler.ts"
import { type Knobs, singleProcessConfig } from "./ShardingSettings.ts"

export const layer = (
  knobs: Knobs
): Layer.Layer<Sharding.Sharding | ShardingConfig.ShardingConfig> =>
  FairScheduler.sharding.pipe(
    Layer.provide([Runners.layerNoop, RunnerStorage.layerMemory, RunnerHealth.layerNoop]),
    Layer.provide(MessageStorage.layerNoop),
    Layer.provideMerge(ShardingConfig.layer(singleProcessConfig(knobs)))
  )
