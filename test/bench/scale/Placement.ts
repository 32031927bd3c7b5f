/** Places shards on runners as the cluster does, and people on shards. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { ShardDirectory } from "@rookery/protocol/ShardDirectory"
import { HashRing } from "effect"
import { RunnerAddress } from "effect/cluster"

export interface Placement {
  /** The runner of each shard, by its index. Shards count from 1, as in the directory. */
  readonly runnerOf: Uint16Array
  /** People on the busiest runner, beside the mean. */
  readonly imbalance: number
  /** Share of shards that change their runner if one runner ends. At least `1 / runners`. */
  readonly moved: number
}

/** Two addresses of internal machines never share a number, so their position in the ring differs. */
const address = (n: number) => new RunnerAddress.RunnerAddress({ host: `10.0.${n >> 8}.${n & 255}`, port: 4_431 })

const assign = (runners: ReadonlyArray<number>, shardCount: number): Uint16Array => {
  const ring = HashRing.addMany(HashRing.make<RunnerAddress.RunnerAddress>(), runners.map(address))
  const numbers = new Map(runners.map((n) => [address(n).toString(), n]))
  // The cluster counts shards from 1, and its ring from 0.
  return Uint16Array.from([
    0,
    ...HashRing.getShards(ring, shardCount)!.map((runner) => numbers.get(runner.toString())!)
  ])
}

/** `people` are the shards of a sample of accounts. */
export const place = (runners: number, shardCount: number, people: Uint16Array): Placement => {
  const all = Array.from({ length: runners }, (_, n) => n)
  const runnerOf = assign(all, shardCount)
  const load = new Uint32Array(runners)
  for (const shard of people) load[runnerOf[shard]!]!++
  const without = assign(all.slice(1), shardCount)
  return {
    runnerOf,
    imbalance: Math.max(...load) / (people.length / runners),
    moved: runnerOf.subarray(1).filter((runner, i) => runner !== without[i + 1]).length / shardCount
  }
}

/** Returns the shards of `count` accounts that signed up a minute apart. */
export const shardsOfPeople = ({ shardOf }: ShardDirectory, count: number): Uint16Array =>
  Uint16Array.from(
    { length: count },
    (_, i) => shardOf(String(Snowflake.make(Snowflake.epochMillis + 1_000_000 + i * 60_000, i % 1_024, i % 7)))
  )
