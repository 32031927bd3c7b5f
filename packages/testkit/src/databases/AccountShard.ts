import { Hash } from "effect"

/** The same number as in production. */
export const shardsPerGroup = 127

/** Maps an id to a shard as `effect/cluster` does. A wrong result would leave loaded accounts without deliveries. */
export const shardOf = (id: bigint): number => Math.abs(Hash.string(String(id)) % shardsPerGroup) + 1
